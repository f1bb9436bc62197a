package io.slotkeeper.cli.setup.host;

import static io.slotkeeper.cli.setup.host.HostSettings.ETC;

import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Node;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The steps from a host's current state to that of its bundle. Making the plan changes nothing, and the plan of a host that is up to
 * date is empty. The order is: secrets and settings, servers, coordinator, agents, and the copy of the bundle.
 */
public final class InstallPlan {
    /** The copy of the bundle, which shows that an installation has completed. */
    public static final String INSTALLED_BUNDLE = ETC + "host.bundle";

    /** The CA certificate on an installed host. */
    public static final String CA_FILE = ETC + Bundle.CA;

    private static final String READABLE = "rw-r--r--";
    private static final String PRIVATE = "rw-------";

    private final Machine machine;
    private final Bundle bundle;
    private final HostSettings settings;
    private final Set<HostFile> files = new LinkedHashSet<>();
    private final List<Service> services = new ArrayList<>();
    private final List<Change> serverChanges = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> serversInUse = new ArrayList<>();

    /** Inspects the host. */
    public InstallPlan(Machine machine, Bundle bundle) throws IOException {
        this.machine = machine;
        this.bundle = bundle;
        this.settings = new HostSettings(bundle);
        files.add(HostFile.certificate(CA_FILE, bundle.secret(Bundle.CA)));
        if (bundle.hasCoordinator()) {
            addCoordinator();
        }
        for (Node node : bundle.nodes()) {
            addNode(node);
        }
        planFiles();
        changes.addAll(serverChanges);
        for (Service service : services) {
            changes.addAll(service.changes(machine));
        }
        HostFile.secret(INSTALLED_BUNDLE, bundle.toJson(), "root")
                .change(machine)
                .ifPresent(changes::add);
    }

    public List<Change> changes() {
        return changes;
    }

    /** Returns what prevents the installation, as sentences with their remedies. */
    public List<String> obstacles() {
        return obstacles;
    }

    /** Returns a clause for each server that is in use, and that the plan would reconfigure and restart. */
    public List<String> serversInUse() {
        return serversInUse;
    }

    private void addCoordinator() {
        addCertificate(bundle.host().coordinatorCertificate(), "slotkeeper");
        files.add(HostFile.secret(ETC + "tokens", settings.coordinatorTokens(), "slotkeeper"));
        files.add(HostFile.secret(ETC + "topology-passwords", bundle.secret(Bundle.PASSWORD), "slotkeeper"));
        HostFile yaml = HostFile.settings(ETC + "coordinator.yaml", settings.coordinatorYaml(), READABLE);
        services.add(new Service(Port.COORDINATOR_UNIT, "coordinator", List.of(yaml), Map.of()));
    }

    private void addNode(Node node) throws IOException {
        String user = node.server();
        addCertificate(node.name(), user);
        files.add(HostFile.secret(ETC + "agent-tokens", settings.agentTokens(), user));
        files.add(HostFile.secret(ETC + Bundle.PASSWORD, bundle.secret(Bundle.PASSWORD), user));
        if (bundle.inventory().drain()) {
            files.add(HostFile.secret(ETC + Bundle.DRAIN_TOKEN, bundle.secret(Bundle.DRAIN_TOKEN), "root"));
            files.add(HostFile.settings(
                    ETC + "drain.env", HostSettings.environmentFile(settings.drainEnvironment()), PRIVATE));
        }
        ServerConfig config = ServerConfig.read(machine, node);
        Map<String, String> environment = settings.agentEnvironment(node, config);
        List<HostFile> own = new ArrayList<>(List.of(
                HostFile.settings(ETC + "agent.yaml", settings.agentYaml(), READABLE),
                HostFile.settings(
                        ETC + "agent-" + node.name() + ".env", HostSettings.environmentFile(environment), PRIVATE)));
        if (!user.equals("redis")) {
            own.add(HostFile.settings(
                    "/etc/systemd/system/" + node.agentUnit() + ".d/user.conf",
                    HostSettings.HEADER + "[Service]\nUser=" + user + "\nGroup=" + user,
                    READABLE));
        }
        services.add(new Service(node.agentUnit(), "agent", own, environment));

        ServerPlan server = ServerPlan.of(machine, node, config, bundle.secret(Bundle.PASSWORD));
        serverChanges.addAll(server.changes());
        obstacles.addAll(server.obstacles());
        server.usage().ifPresent(why -> serversInUse.add(node.serverUnit() + " " + why));
    }

    private void addCertificate(String name, String user) {
        files.add(HostFile.certificate(ETC + name + ".crt", bundle.secret(name + ".crt")));
        files.add(HostFile.secret(ETC + name + ".key", bundle.secret(name + ".key"), user));
    }

    private void planFiles() throws IOException {
        List<Service> starting = new ArrayList<>();
        for (Service service : services) {
            files.addAll(service.settings());
            if (service.needsStart(machine)) {
                starting.add(service);
            }
        }
        for (HostFile file : files) {
            file.change(machine)
                    .ifPresent(write -> changes.add(new Change(write.summary(), write.details(), () -> {
                        for (Service service : starting) {
                            service.markOutdated(machine);
                        }
                        write.action().run();
                    })));
        }
        if (!bundle.inventory().drain() && Files.exists(machine.path(ETC + Bundle.DRAIN_TOKEN))) {
            for (String name : List.of(ETC + "drain.env", ETC + Bundle.DRAIN_TOKEN)) {
                changes.add(new Change("delete " + name, List.of(), () -> Files.deleteIfExists(machine.path(name))));
            }
        }
        for (Service service : starting) {
            changes.add(
                    new Change("check the settings of " + service, List.of(), () -> service.checkSettings(machine)));
        }
        if (!starting.isEmpty()) {
            changes.add(Change.daemonReload(machine));
        }
    }
}
