package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps from a host's current state to that of its bundle. Making the plan changes nothing, and the plan of a host that is up to
 * date is empty. The order is: secrets and settings, servers, coordinator, agents, and the copy of the bundle.
 */
public final class InstallPlan {
    private final Machine machine;
    private final Bundle bundle;
    private final Optional<Bundle> installed;
    private final List<Change> changes = new ArrayList<>();
    private final List<Change> finalChanges = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();
    private final List<String> serversInUse = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Inspects the host. */
    public InstallPlan(Machine machine, Bundle bundle) throws IOException {
        this.machine = machine;
        this.bundle = bundle;
        this.installed = installedBundle(machine, bundle.namespace());
        List<ServerProbe> servers = servers(bundle);
        HostSettings settings = new HostSettings(machine, bundle, servers);
        InstalledFiles record = new InstalledFiles(machine, bundle.namespace(), this::installedFiles);
        List<Service> starting = new ArrayList<>();
        for (Service service : Stream.of(
                        settings.coordinator.stream(), settings.hostAgent.stream(), settings.sidecars.stream())
                .flatMap(services -> services)
                .toList()) {
            if (service.needsStart(machine)) {
                starting.add(service);
            }
        }
        CoordinatorPlan coordinator = new CoordinatorPlan(
                machine,
                bundle,
                installed,
                settings.coordinator.filter(starting::contains).isPresent());
        obstacles.addAll(coordinator.obstacles);
        findConflicts(settings, record);

        changes.addAll(coordinator.beforeStart);
        planFiles(settings, record, starting);
        for (ServerProbe server : servers) {
            planServer(server);
        }
        if (settings.coordinator.isPresent()) {
            changes.addAll(settings.coordinator.get().changes(machine));
        }
        changes.addAll(coordinator.afterStart);
        planAgents(settings, record);
        changes.addAll(BackupSchedule.changes(machine, bundle));
        record.obsolete(settings.files).stream()
                .filter(path -> !isServerFile(path))
                .forEach(path -> finalChanges.add(deletion(path, record)));
        changes.addAll(finalChanges);
        HostFile.secret(bundle.namespace().installedBundle(), bundle.toJson(), "root")
                .change(machine)
                .ifPresent(write -> changes.add(new Change(write.summary(), write.details(), () -> {
                    record.record(settings.files);
                    write.action().run();
                })));
        if (HostSettings.isBesideSentinel(machine, bundle)) {
            notes.add("Its topology port is " + Port.TOPOLOGY_BESIDE_SENTINEL + ", because " + Port.TOPOLOGY
                    + " was in use.");
        }
    }

    /** Returns the bundle of the last complete installation. */
    public static Optional<Bundle> installedBundle(Machine machine, Namespace namespace) {
        return Optional.of(machine.path(namespace.installedBundle()))
                .filter(Files::exists)
                .map(Bundle::read);
    }

    /** Returns the bundles of all installations on the host. */
    public static List<Bundle> installedBundles(Machine machine) throws IOException {
        List<Namespace> namespaces = new ArrayList<>(List.of(Namespace.DEFAULT));
        Path named = machine.path(Namespace.NAMED);
        if (Files.isDirectory(named)) {
            try (Stream<Path> directories = Files.list(named)) {
                directories
                        .sorted()
                        .forEach(directory -> namespaces.add(
                                new Namespace(directory.getFileName().toString(), 0)));
            }
        }
        return namespaces.stream()
                .flatMap(namespace -> installedBundle(machine, namespace).stream())
                .toList();
    }

    public List<Change> changes() {
        return changes;
    }

    /** Returns what prevents the installation, as sentences with their remedies. */
    public List<String> obstacles() {
        return obstacles;
    }

    /** Returns a sentence for each change on the host, or of a later bundle, that the plan would undo. */
    public List<String> conflicts() {
        return conflicts;
    }

    /** Returns a clause for each server that is in use, and that the plan would reconfigure and restart. */
    public List<String> serversInUse() {
        return serversInUse;
    }

    /** Returns what the operator should know afterwards. */
    public List<String> notes() {
        return notes;
    }

    private List<ServerProbe> servers(Bundle of) throws IOException {
        List<ServerProbe> servers = new ArrayList<>();
        for (InventoryNode node : of.nodes()) {
            servers.add(ServerProbe.of(machine, of, node));
        }
        return servers;
    }

    private Set<HostFile> installedFiles() throws IOException {
        return installed.isEmpty()
                ? Set.of()
                : new HostSettings(machine, installed.get(), servers(installed.get())).files;
    }

    private void findConflicts(HostSettings settings, InstalledFiles record) throws IOException {
        if (installed.filter(other -> !bundle.descendsFrom(other)).isPresent()) {
            conflicts.add(
                    "The installed bundle has changes that this one lacks: this one is older, or comes from an outdated copy"
                            + " of the setup directory.");
        }
        for (HostFile file : settings.files) {
            if (record.isChangedOnHost(file)) {
                conflicts.add(file.path() + " was changed on this host.");
            }
        }
    }

    private void planFiles(HostSettings settings, InstalledFiles record, List<Service> starting) throws IOException {
        boolean units = false;
        for (HostFile file : settings.files) {
            Optional<Change> change = isServerFile(file.path()) ? Optional.empty() : file.change(machine);
            units |= change.isPresent() && file.path().startsWith("/etc/systemd/");
            change.ifPresent(write -> changes.add(new Change(write.summary(), write.details(), () -> {
                for (Service service : starting) {
                    service.markOutdated(machine);
                }
                write.action().run();
                record.record(List.of(file));
            })));
        }
        String servers = bundle.namespace().serverDirectory();
        if (settings.hostAgent.isPresent() && Files.notExists(machine.path(servers))) {
            changes.add(new Change(
                    "create the directory " + servers,
                    List.of(),
                    () -> HostFile.createDirectory(machine.path(servers))));
        }
        for (Service service : starting) {
            changes.add(
                    new Change("check the settings of " + service, List.of(), () -> service.checkSettings(machine)));
        }
        if (units || !starting.isEmpty()) {
            changes.add(Change.daemonReload(machine));
        }
    }

    private boolean isServerFile(String path) {
        return path.startsWith(bundle.namespace().serverDirectory() + "/");
    }

    private static Change deletion(String path, InstalledFiles record) {
        return new Change("delete " + path, List.of(), () -> record.delete(path));
    }

    private void planAgents(HostSettings settings, InstalledFiles record) throws IOException {
        record.obsolete(settings.files).stream()
                .filter(this::isServerFile)
                .forEach(path -> changes.add(deletion(path, record)));
        if (settings.hostAgent.isPresent()) {
            Service hostAgent = settings.hostAgent.get();
            changes.addAll(hostAgent.changes(machine));
            int before = changes.size();
            for (Map.Entry<InventoryNode, HostFile> server : settings.serverFiles.entrySet()) {
                planHostedAgent(server.getKey(), server.getValue(), record);
            }
            if (changes.size() > before) {
                changes.add(new Change(
                        "check the files of the servers", List.of(), () -> hostAgent.checkSettings(machine)));
            }
        }
        for (Service sidecar : settings.sidecars) {
            changes.addAll(sidecar.changes(machine));
        }
    }

    /** A sidecar is replaced only by a host agent that has joined, and one at a time, so that each node lacks an agent for about a second. */
    private void planHostedAgent(InventoryNode node, HostFile file, InstalledFiles record) throws IOException {
        boolean replacesSidecar = machine.isRunning(node.agentUnit());
        if (replacesSidecar) {
            changes.add(awaitPort("the host agent", bundle.namespace().port(Port.HOST_AGENT)));
        }
        if (replacesSidecar
                || machine.property(node.agentUnit(), "UnitFileState").equals("enabled")) {
            changes.add(Change.systemctl(machine, "disable", node.agentUnit()));
            changes.add(Change.systemctl(machine, "stop", node.agentUnit()));
        }
        file.change(machine)
                .ifPresent(write -> changes.add(new Change(write.summary(), write.details(), () -> {
                    write.action().run();
                    record.record(List.of(file));
                })));
        if (replacesSidecar) {
            changes.add(awaitPort("agent " + node.name(), node.httpPort()));
        }
    }

    private Change awaitPort(String owner, int port) {
        return Change.repeated("wait for " + owner, () -> {
            if (!machine.isListening(bundle.host().address(), port)) {
                throw new IOException("it does not open port " + port + ". See `journalctl -u "
                        + bundle.namespace().hostAgentUnit() + "`.");
            }
        });
    }

    private void planServer(ServerProbe server) throws IOException {
        InventoryNode node = server.node();
        List<String> former = installed.stream()
                .flatMap(before -> before.nodes().stream()
                        .filter(same -> same.name().equals(node.name())
                                && same.access().user().equals(node.access().user()))
                        .flatMap(same -> before.passwordsOf(same).stream()))
                .toList();
        ServerPlan plan = ServerPlan.of(server, former);
        LiveSettings live = new LiveSettings(server, plan.replacesLogin() ? List.of() : former);
        changes.addAll(plan.changes());
        changes.addAll(live.changes());
        finalChanges.addAll(live.finalChanges());
        obstacles.addAll(plan.obstacles());
        plan.usage().ifPresent(why -> serversInUse.add(server.layout().unit() + " " + why));
        if (plan.replacesLogin()
                && !server.config().text().isEmpty()
                && !Collections.disjoint(former, bundle.passwordsOf(node))) {
            conflicts.add("The password of " + node.name() + " was changed on this host.");
        }
        if (server.layout().inPlace() && ServerLayout.saved(machine, node).isEmpty()) {
            notes.add("Server " + node.name()
                    + " runs on unchanged, and is only observed until you run `slotkeeper adopt`.");
        }
    }
}
