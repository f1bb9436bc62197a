package io.slotkeeper.cli.setup.host;

import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps from a host's current state to that of its bundle. Making the plan changes nothing, and the plan of a host that is up to
 * date is empty. The order is: secrets and settings, servers, coordinator, agents, and the copy of the bundle.
 */
public final class InstallPlan {
    private final Machine machine;
    private final Bundle bundle;
    private final Optional<Bundle> installed;

    /** The digests of the files as {@code install} has left them, by path. They tell a change on the host from a change of the bundle. */
    private final Map<String, String> digests = new TreeMap<>();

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
        readDigests();
        List<Service> starting = new ArrayList<>();
        for (Service service : settings.services) {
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
        findConflicts(settings);

        changes.addAll(coordinator.beforeStart);
        planFiles(settings, starting);
        for (ServerProbe server : servers) {
            planServer(server);
        }
        if (settings.coordinator.isPresent()) {
            changes.addAll(settings.coordinator.get().changes(machine));
        }
        changes.addAll(coordinator.afterStart);
        planAgents(settings);
        changes.addAll(BackupSchedule.changes(machine, bundle));
        obsolete(settings.files).stream()
                .filter(path -> !isServerFile(path))
                .forEach(path -> finalChanges.add(deletion(path)));
        changes.addAll(finalChanges);
        HostFile.secret(bundle.namespace().installedBundle(), bundle.toJson(), "root")
                .change(machine)
                .ifPresent(write -> changes.add(write.between(() -> record(settings.files), () -> {})));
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

    private String digestFile() {
        return bundle.namespace().file("installed.sha256");
    }

    private void readDigests() throws IOException {
        Path file = machine.path(digestFile());
        if (Files.exists(file)) {
            Files.readAllLines(file).stream()
                    .map(line -> line.split(" +", 2))
                    .filter(words -> words.length == 2)
                    .forEach(words -> digests.put(words[1], words[0]));
        } else if (installed.isPresent()) {
            // Release 0.4.0 has installed the host without digests.
            new HostSettings(machine, installed.get(), servers(installed.get()))
                    .files.forEach(each -> digests.put(each.path(), TextFiles.digest(each.content())));
        }
    }

    /** Returns whether writing the file would undo an edit or a deletion on the host. */
    private boolean isChangedOnHost(HostFile wanted) throws IOException {
        return digests.containsKey(wanted.path())
                && !wanted.hasContent(machine)
                && !wanted.current(machine).map(TextFiles::digest).equals(Optional.of(digests.get(wanted.path())));
    }

    /** Returns the files that are no longer needed. A server may still use a certificate, and two YAML files are the package's. */
    private List<String> obsolete(Collection<HostFile> wanted) {
        return digests.keySet().stream()
                .filter(path -> !path.matches(".*\\.(crt|key)|" + Namespace.ROOT + "(agent|coordinator)\\.yaml")
                        && wanted.stream().noneMatch(file -> file.path().equals(path)))
                .toList();
    }

    /** Records files that have their wanted content now. */
    private void record(Collection<HostFile> files) throws IOException {
        files.forEach(file -> digests.put(file.path(), TextFiles.digest(file.content())));
        String text = digests.entrySet().stream()
                .map(entry -> entry.getValue() + "  " + entry.getKey())
                .collect(Collectors.joining("\n"));
        HostFile.secret(digestFile(), text, "root").write(machine);
    }

    private void findConflicts(HostSettings settings) throws IOException {
        if (installed.filter(other -> !bundle.descendsFrom(other)).isPresent()) {
            conflicts.add(
                    "The installed bundle has changes that this one lacks: this one is older, or comes from an outdated copy"
                            + " of the setup directory.");
        }
        for (HostFile file : settings.files) {
            if (isChangedOnHost(file)) {
                conflicts.add(file.path() + " was changed on this host.");
            }
        }
    }

    private void planFiles(HostSettings settings, List<Service> starting) throws IOException {
        Change.Action markOutdated = () -> {
            for (Service service : starting) {
                service.markOutdated(machine);
            }
        };
        boolean units = false;
        for (HostFile file : settings.files) {
            Optional<Change> change = isServerFile(file.path()) ? Optional.empty() : file.change(machine);
            units |= change.isPresent() && file.path().startsWith("/etc/systemd/");
            change.ifPresent(write -> changes.add(write.between(markOutdated, () -> record(List.of(file)))));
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

    private Change deletion(String path) {
        return new Change("delete " + path, List.of(), () -> {
            Files.deleteIfExists(machine.path(path));
            digests.remove(path);
            record(List.of());
        });
    }

    private void planAgents(HostSettings settings) throws IOException {
        obsolete(settings.files).stream().filter(this::isServerFile).forEach(path -> changes.add(deletion(path)));
        if (settings.hostAgent.isPresent()) {
            Service hostAgent = settings.hostAgent.get();
            changes.addAll(hostAgent.changes(machine));
            int before = changes.size();
            for (Map.Entry<InventoryNode, HostFile> server : settings.serverFiles.entrySet()) {
                planHostedAgent(server.getKey(), server.getValue());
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
    private void planHostedAgent(InventoryNode node, HostFile file) throws IOException {
        boolean replacesSidecar = machine.isRunning(node.agentUnit());
        if (replacesSidecar) {
            changes.add(awaitPort("the host agent", bundle.namespace().port(Port.HOST_AGENT)));
        }
        if (replacesSidecar || machine.isEnabled(node.agentUnit())) {
            changes.add(Change.systemctl(machine, "disable", node.agentUnit()));
            changes.add(Change.systemctl(machine, "stop", node.agentUnit()));
        }
        file.change(machine).ifPresent(write -> changes.add(write.between(() -> {}, () -> record(List.of(file)))));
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
        ServerPlan plan = new ServerPlan(server, former);
        LiveSettings live = new LiveSettings(server, plan.hasLogin ? former : List.of());
        changes.addAll(plan.changes);
        changes.addAll(live.changes());
        finalChanges.addAll(live.finalChanges());
        obstacles.addAll(plan.obstacles);
        plan.consent.ifPresent(why -> serversInUse.add(server.layout().unit() + " " + why));
        if (!plan.hasLogin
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
