package io.slotkeeper.cli.setup.host;

import static io.slotkeeper.cli.setup.host.HostSettings.ETC;

import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Node;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps from a host's current state to that of its bundle. Making the plan changes nothing, and the plan of a host that is up to
 * date is empty. The order is: secrets and settings, servers, coordinator, agents, and the copy of the bundle.
 */
public final class InstallPlan {
    /** The copy of the bundle, which shows that an installation has completed. */
    public static final String INSTALLED_BUNDLE = ETC + "host.bundle";

    /** The CA certificates on an installed host. */
    public static final String CA_FILE = ETC + Bundle.CA;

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
        this.installed = installedBundle(machine);
        List<ServerProbe> servers = servers(bundle);
        HostSettings settings = new HostSettings(machine, bundle, servers);
        InstalledFiles record = new InstalledFiles(machine, this::installedFiles);
        List<Service> starting = new ArrayList<>();
        for (Service service : Stream.concat(settings.coordinator.stream(), settings.agents.stream())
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
        for (Service agent : settings.agents) {
            changes.addAll(agent.changes(machine));
        }
        record.obsolete(settings.files)
                .forEach(path -> finalChanges.add(new Change("delete " + path, List.of(), () -> record.delete(path))));
        changes.addAll(finalChanges);
        HostFile.secret(INSTALLED_BUNDLE, bundle.toJson(), "root")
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
    public static Optional<Bundle> installedBundle(Machine machine) {
        return Optional.of(machine.path(INSTALLED_BUNDLE)).filter(Files::exists).map(Bundle::read);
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
        for (Node node : of.nodes()) {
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
            Optional<Change> change = file.change(machine);
            units |= change.isPresent() && file.path().startsWith("/etc/systemd/");
            change.ifPresent(write -> changes.add(new Change(write.summary(), write.details(), () -> {
                for (Service service : starting) {
                    service.markOutdated(machine);
                }
                write.action().run();
                record.record(List.of(file));
            })));
        }
        for (Service service : starting) {
            changes.add(
                    new Change("check the settings of " + service, List.of(), () -> service.checkSettings(machine)));
        }
        if (units || !starting.isEmpty()) {
            changes.add(Change.daemonReload(machine));
        }
    }

    private void planServer(ServerProbe server) throws IOException {
        Node node = server.node();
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
