package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.node.TextNode;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.Node;
import io.slotkeeper.cli.setup.inventory.Port;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the files and the services of a host. */
public final class HostSettings {
    static final String ETC = "/etc/slotkeeper/";

    private static final String HEADER = "# `slotkeeper install` replaces this file. Change the inventory instead.\n";
    private static final String READABLE = "rw-r--r--";
    private static final String PRIVATE = "rw-------";
    private static final String COORDINATOR_YAML = ETC + "coordinator.yaml";
    private static final String BESIDE_SENTINEL = "topology-port: \"" + Port.TOPOLOGY_BESIDE_SENTINEL + "\"";

    final Set<HostFile> files = new LinkedHashSet<>();
    final List<Service> agents = new ArrayList<>();
    final Optional<Service> coordinator;

    private final Machine machine;
    private final Bundle bundle;
    private final Inventory inventory;

    HostSettings(Machine machine, Bundle bundle, List<ServerProbe> servers) throws IOException {
        this.machine = machine;
        this.bundle = bundle;
        this.inventory = bundle.inventory();
        files.add(HostFile.certificate(InstallPlan.CA_FILE, bundle.secret(Bundle.CA)));
        coordinator = bundle.hasCoordinator() ? Optional.of(addCoordinator()) : Optional.empty();
        servers.forEach(this::addAgent);
        if (inventory.drain() && !servers.isEmpty()) {
            addDrain(servers);
        }
    }

    /** Returns whether a Sentinel has the default topology port, or had it at the first installation, after which clients use the other. */
    public static boolean isBesideSentinel(Machine machine, Bundle bundle) throws IOException {
        Path yaml = machine.path(COORDINATOR_YAML);
        return bundle.hasCoordinator()
                && bundle.inventory().topology().port().isEmpty()
                && ((Files.exists(yaml) && Files.readAllLines(yaml).contains(BESIDE_SENTINEL))
                        || (!machine.isRunning(Port.COORDINATOR_UNIT)
                                && machine.isListening(bundle.host().address(), Port.TOPOLOGY)));
    }

    private Service addCoordinator() throws IOException {
        String name = bundle.host().coordinatorCertificate();
        Inventory.Topology topology = inventory.topology();
        Map<String, String> settings = common();
        settings.put("id", bundle.host().name());
        settings.put("peers", coordinators(host -> host.name() + "=" + host.endpoint(Port.RAFT)));
        settings.put("data-dir", CoordinatorPlan.DATA_DIRECTORY);
        settings.put("api-tokens-file", addSecret("tokens", tokens(inventory.tokens().stream()), "slotkeeper"));
        String passwords = inventory.topologyPasswordFiles().stream()
                .flatMap(file -> bundle.accepted(file).stream())
                .collect(Collectors.joining("\n"));
        settings.put(
                "topology-passwords",
                topology.anonymous() || passwords.isEmpty()
                        ? "none"
                        : addSecret("topology-passwords", passwords, "slotkeeper"));
        settings.putAll(addCertificate(name, "slotkeeper"));
        (isBesideSentinel(machine, bundle) ? OptionalInt.of(Port.TOPOLOGY_BESIDE_SENTINEL) : topology.port())
                .ifPresent(port -> settings.put("topology-port", Integer.toString(port)));
        topology.tlsPort().ifPresent(port -> {
            settings.put("topology-outside-port", Integer.toString(port));
            settings.put("topology-plaintext", "true");
            settings.put("topology-cert-file", ETC + name + ".crt");
            settings.put("topology-key-file", ETC + name + ".key");
        });
        settings.putAll(inventory.coordinatorSettings());
        return service(
                Port.COORDINATOR_UNIT,
                "coordinator",
                List.of(HostFile.settings(COORDINATOR_YAML, yaml(settings), READABLE)),
                Map.of());
    }

    private void addAgent(ServerProbe server) {
        Node node = server.node();
        ServerLayout layout = server.layout();
        String suffix = layout.user().equals(inventory.server()) ? "" : "." + layout.user();
        String readers =
                tokens(inventory.tokens().stream().filter(token -> token.file().equals(Bundle.READ_TOKEN)));
        Map<String, String> shared = sharedAgentSettings();
        Map<String, String> own = agentSettings(server);
        own.put("api-tokens-file", addSecret("agent-tokens" + suffix, readers, layout.user()));
        node.access()
                .passwordFile()
                .ifPresent(name ->
                        own.put("redis-password-file", addSecret(name + suffix, bundle.secret(name), layout.user())));
        own.entrySet().removeAll(shared.entrySet());
        Map<String, String> environment = new LinkedHashMap<>();
        own.forEach((key, value) ->
                environment.put("SLOTKEEPER_" + key.replace('-', '_').toUpperCase(Locale.ROOT), value));
        List<HostFile> settings = new ArrayList<>(List.of(
                HostFile.settings(ETC + "agent.yaml", yaml(shared), READABLE),
                HostFile.settings(ETC + "agent-" + node.name() + ".env", environmentFile(environment), PRIVATE)));
        String unit = agentUnit(layout, suffix);
        if (!unit.isEmpty()) {
            settings.add(HostFile.settings(
                    "/etc/systemd/system/" + node.agentUnit() + ".d/user.conf",
                    HEADER + "[Service]\n" + unit,
                    READABLE));
        }
        if (layout.inPlace()) {
            files.add(layout.toFile(node));
        }
        agents.add(service(node.agentUnit(), "agent", settings, environment));
    }

    private Map<String, String> sharedAgentSettings() {
        Map<String, String> settings = common();
        if (!bundle.host().zone().isEmpty()) {
            settings.put("zone", bundle.host().zone());
        }
        if (bundle.nodes().stream()
                .allMatch(node -> node.access().passwordFile().equals(Optional.of(Bundle.PASSWORD)))) {
            settings.put("redis-password-file", ETC + Bundle.PASSWORD);
        }
        settings.put("api-tokens-file", ETC + "agent-tokens");
        settings.putAll(inventory.agentSettings());
        return settings;
    }

    private Map<String, String> agentSettings(ServerProbe server) {
        Node node = server.node();
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("name", node.name());
        settings.put("redis", node.host().endpoint(node.activePort()));
        node.group()
                .ifPresentOrElse(
                        group -> settings.put("group", group),
                        () -> settings.put("migration-port", Integer.toString(node.migrationPort())));
        settings.put("cluster-port", Integer.toString(node.membershipPort()));
        settings.put("peer-lease-port", Integer.toString(node.peerLeasePort()));
        settings.put("http-port", Integer.toString(node.httpPort()));
        settings.putAll(addCertificate(node.name(), server.layout().user()));
        String renamed = server.config().renamedCommands().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(","));
        if (!renamed.isEmpty()) {
            settings.put("rename-command", renamed);
        }
        node.host().priority().ifPresent(priority -> settings.put("priority", Integer.toString(priority)));
        node.access().user().ifPresent(user -> settings.put("redis-user", user));
        node.access()
                .tlsPort()
                .ifPresent(port -> settings.put("outside", node.host().endpoint(port)));
        if (node.access().tls()) {
            Map<String, String> tls = ServerTls.clientFiles(node, server.config());
            settings.put("redis-tls", "true");
            settings.put("redis-ca-file", tls.get(ServerTls.CA));
            settings.put("redis-cert-file", tls.get(ServerTls.CERTIFICATE));
            settings.put("redis-key-file", tls.get(ServerTls.KEY));
        }
        return settings;
    }

    /** Returns the lines that let the agent kill its server, and keep the boot guard in the server's config file. */
    private static String agentUnit(ServerLayout layout, String suffix) {
        String user = layout.user();
        String lines =
                user.equals("redis") ? "" : "User=" + user + "\nGroup=" + (user.equals("valkey") ? user : "") + "\n";
        if (!suffix.isEmpty()) {
            lines += "StateDirectory=\nStateDirectory=slotkeeper-agent" + suffix
                    + "\nCacheDirectory=\nCacheDirectory=slotkeeper-agent" + suffix + "\n";
        }
        if (!layout.configFile().matches("|/etc/(redis|valkey)/.*")) {
            lines += "ProtectHome=read-only\nReadWritePaths=-"
                    + Path.of(layout.configFile()).getParent() + "\n";
        }
        return lines;
    }

    /** Every unit but the package's default one passes its node's name to the script. */
    private void addDrain(List<ServerProbe> servers) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (ServerProbe server : servers) {
            if (!server.node().isInstance()) {
                variables.put("NODE", server.node().name());
            }
            if (server.layout().inPlace() && !server.layout().unit().isEmpty()) {
                files.add(HostFile.settings(
                        server.layout().dropIn("slotkeeper-drain.conf"),
                        HEADER + "[Unit]\nAfter=slotkeeper-agents.target " + Port.COORDINATOR_UNIT
                                + "\n[Service]\nExecStop=-+/usr/share/slotkeeper/systemd/drain-before-stop "
                                + server.node().name(),
                        READABLE));
            }
        }
        variables.put(
                "SLOTKEEPER_COORDINATOR",
                inventory.coordinatorUrls().stream().map(URI::toString).collect(Collectors.joining(",")));
        variables.put("SLOTKEEPER_API_CA_FILE", InstallPlan.CA_FILE);
        variables.put(
                "SLOTKEEPER_API_TOKEN_FILE", addSecret(Bundle.DRAIN_TOKEN, bundle.secret(Bundle.DRAIN_TOKEN), "root"));
        files.add(HostFile.settings(ETC + "drain.env", environmentFile(variables), PRIVATE));
    }

    private Service service(String unit, String command, List<HostFile> settings, Map<String, String> environment) {
        files.addAll(settings);
        return new Service(unit, command, settings, environment);
    }

    private String addSecret(String name, String text, String user) {
        files.add(HostFile.secret(ETC + name, text, user));
        return ETC + name;
    }

    private Map<String, String> addCertificate(String name, String user) {
        files.add(HostFile.certificate(ETC + name + ".crt", bundle.secret(name + ".crt")));
        String key = addSecret(name + ".key", bundle.secret(name + ".key"), user);
        Map<String, String> settings = new LinkedHashMap<>();
        for (String use : new String[] {"cluster", "api"}) {
            settings.put(use + "-cert-file", ETC + name + ".crt");
            settings.put(use + "-key-file", key);
        }
        return settings;
    }

    private String tokens(Stream<Inventory.Token> tokens) {
        return tokens.flatMap(token -> bundle.accepted(token.file()).stream()
                        .map(value -> token.role() + " " + value + " name=" + token.name()
                                + token.group().map(group -> " group=" + group).orElse("")))
                .collect(Collectors.joining("\n"));
    }

    private Map<String, String> common() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("host", bundle.host().address());
        settings.put("seeds", coordinators(host -> host.endpoint(Port.MEMBERSHIP)));
        settings.put("cluster-ca-file", InstallPlan.CA_FILE);
        return settings;
    }

    private String coordinators(Function<Host, String> format) {
        return inventory.coordinators().stream().map(format).sorted().collect(Collectors.joining(","));
    }

    /** Returns a file that both systemd and a shell can read. */
    private static String environmentFile(Map<String, String> variables) {
        return lines(variables, "=", value -> value.matches("[\\w./:,=-]+") ? value : "'" + value + "'");
    }

    private static String yaml(Map<String, String> settings) {
        return lines(settings, ": ", value -> new TextNode(value).toString());
    }

    private static String lines(Map<String, String> settings, String separator, Function<String, String> quote) {
        return settings.entrySet().stream()
                .map(entry -> entry.getKey() + separator + quote.apply(entry.getValue()) + "\n")
                .collect(Collectors.joining("", HEADER, ""));
    }
}
