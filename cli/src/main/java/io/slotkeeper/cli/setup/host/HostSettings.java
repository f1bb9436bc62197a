package io.slotkeeper.cli.setup.host;

import com.fasterxml.jackson.databind.node.TextNode;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.Namespace;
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

    static final String HEADER = "# `slotkeeper install` replaces this file. Change the inventory instead.\n";
    static final String READABLE = "rw-r--r--";
    static final String UNITS = "/etc/systemd/system/";
    private static final String USER_DROP_IN = "user.conf";
    static final String PRIVATE = "rw-------";
    private static final String COORDINATOR_YAML = "coordinator.yaml";
    private static final String BESIDE_SENTINEL = "topology-port: \"" + Port.TOPOLOGY_BESIDE_SENTINEL + "\"";

    final Set<HostFile> files = new LinkedHashSet<>();

    /** The coordinator, the host agent and the sidecars, in this order. */
    final List<Service> services = new ArrayList<>();

    final List<Service> sidecars = new ArrayList<>();
    final Optional<Service> hostAgent;

    /** The files that make the host agent run a node's agent. They are among the {@link #files}. */
    final Map<InventoryNode, HostFile> serverFiles = new LinkedHashMap<>();

    final Optional<Service> coordinator;

    private final Machine machine;
    private final Bundle bundle;
    private final Inventory inventory;
    private final Namespace namespace;

    HostSettings(Machine machine, Bundle bundle, List<ServerProbe> servers) throws IOException {
        this.machine = machine;
        this.bundle = bundle;
        this.inventory = bundle.inventory();
        this.namespace = bundle.namespace();
        files.add(HostFile.certificate(namespace.caFile(), bundle.secret(Bundle.CA)));
        coordinator = bundle.hasCoordinator() ? Optional.of(addCoordinator()) : Optional.empty();
        hostAgent =
                bundle.hasHostAgents() && !servers.isEmpty() ? Optional.of(addHostAgent(servers)) : Optional.empty();
        for (ServerProbe server : servers) {
            if (!serverFiles.containsKey(server.node())) {
                addSidecar(server);
            }
            if (server.layout().inPlace()) {
                files.add(server.layout().toFile(server.node()));
            }
        }
        inventory.name().filter(name -> bundle.hasHostAgents()).ifPresent(this::addClient);
        BackupSchedule.of(bundle).ifPresent(schedule -> files.addAll(schedule.files()));
        if (inventory.drain() && !servers.isEmpty()) {
            addDrain(servers);
        }
    }

    /** Returns whether a Sentinel has the default topology port, or had it at the first installation, after which clients use the other. */
    public static boolean isBesideSentinel(Machine machine, Bundle bundle) throws IOException {
        Path yaml = machine.path(Namespace.DEFAULT.file(COORDINATOR_YAML));
        return bundle.hasCoordinator()
                && bundle.namespace().isDefault()
                && bundle.inventory().topology().port().isEmpty()
                && ((Files.exists(yaml) && Files.readAllLines(yaml).contains(BESIDE_SENTINEL))
                        || (!machine.isRunning(bundle.namespace().coordinatorUnit())
                                && machine.isListening(bundle.host().address(), Port.TOPOLOGY)));
    }

    private Service addCoordinator() throws IOException {
        String name = bundle.host().coordinatorCertificate();
        Inventory.Topology topology = inventory.topology();
        Map<String, String> settings = common();
        settings.put("id", bundle.host().name());
        if (inventory.isStandby(bundle.host())) {
            settings.put("standby-site", bundle.host().zone());
        }
        settings.put(
                "peers",
                joined(
                        inventory.coordinatorsBeside(bundle.host()),
                        host -> host.name() + "=" + host.endpoint(namespace.port(Port.RAFT))));
        settings.put("data-dir", namespace.dataDirectory());
        if (!namespace.isDefault()) {
            settings.put("http-port", Integer.toString(namespace.port(Port.API)));
            settings.put("cluster-port", Integer.toString(namespace.port(Port.MEMBERSHIP)));
            settings.put("topology-port", Integer.toString(namespace.port(Port.TOPOLOGY)));
        }
        settings.put("api-tokens-file", addSecret("tokens", tokens(inventory.tokens().stream()), "slotkeeper"));
        String passwords = inventory.topologyPasswordFiles().stream()
                .flatMap(file -> bundle.accepted(file).stream())
                .collect(Collectors.joining("\n"));
        settings.put(
                "topology-passwords",
                topology.anonymous() || passwords.isEmpty()
                        ? "none"
                        : addSecret("topology-passwords", passwords, "slotkeeper"));
        settings.putAll(addCertificate(name, "slotkeeper", "cluster", "api"));
        (isBesideSentinel(machine, bundle) ? OptionalInt.of(Port.TOPOLOGY_BESIDE_SENTINEL) : topology.port())
                .ifPresent(port -> settings.put("topology-port", Integer.toString(port)));
        topology.tlsPort().ifPresent(port -> {
            settings.put("topology-outside-port", Integer.toString(port));
            settings.put("topology-plaintext", "true");
            settings.put("topology-cert-file", namespace.file(name + ".crt"));
            settings.put("topology-key-file", namespace.file(name + ".key"));
        });
        settings.putAll(inventory.coordinatorSettings());
        return service(
                namespace.coordinatorUnit(),
                "coordinator",
                List.of(HostFile.settings(namespace.file(COORDINATOR_YAML), yaml(settings), READABLE)),
                Map.of());
    }

    /** The host agent runs as one user, so a server of another user gets a sidecar. So does one whose sidecar the operator has customized. */
    private Service addHostAgent(List<ServerProbe> servers) throws IOException {
        List<String> users =
                servers.stream().map(server -> server.layout().user()).toList();
        String user = users.contains(inventory.server()) ? inventory.server() : users.getFirst();
        List<ServerLayout> hosted = new ArrayList<>();
        for (ServerProbe server : servers) {
            if (server.layout().user().equals(user) && !isCustomized(server.node())) {
                Map<String, String> own = new LinkedHashMap<>(inventory.agentSettings());
                own.putAll(agentSettings(server));
                own.keySet().removeIf(key -> key.equals("name") || key.startsWith("cluster-"));
                serverFiles.put(
                        server.node(),
                        HostFile.settings(namespace.serverFile(server.node()), yaml(own), PRIVATE)
                                .ownedBy(user));
                hosted.add(server.layout());
            }
        }
        files.addAll(serverFiles.values());
        Map<String, String> settings = common();
        settings.put("name", bundle.host().name() + (namespace.isDefault() ? "" : "." + namespace.name()));
        settings.putAll(zone());
        settings.put("cluster-port", Integer.toString(namespace.port(Port.HOST_AGENT)));
        settings.putAll(addCertificate(bundle.host().agentCertificate(), user, "cluster"));
        settings.put("servers", namespace.serverDirectory());
        List<HostFile> own = new ArrayList<>(
                List.of(HostFile.settings(namespace.file("host-agent.yaml"), yaml(settings), READABLE)));
        userDropIn(namespace.hostAgentUnit(), unitLines(user, hosted)).ifPresent(own::add);
        return service(namespace.hostAgentUnit(), "host-agent", own, Map.of());
    }

    private boolean isCustomized(InventoryNode node) throws IOException {
        for (String unit : List.of(node.agentUnit(), "slotkeeper-agent@.service")) {
            Path dropIns = machine.path(UNITS + unit + ".d");
            if (Files.isDirectory(dropIns)) {
                try (Stream<Path> all = Files.list(dropIns)) {
                    if (all.anyMatch(file -> file.toString().endsWith(".conf") && !file.endsWith(USER_DROP_IN))) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private void addSidecar(ServerProbe server) {
        InventoryNode node = server.node();
        Map<String, String> shared = sharedAgentSettings();
        Map<String, String> own = agentSettings(server);
        own.entrySet().removeAll(shared.entrySet());
        Map<String, String> environment = new LinkedHashMap<>();
        own.forEach((key, value) ->
                environment.put("SLOTKEEPER_" + key.replace('-', '_').toUpperCase(Locale.ROOT), value));
        List<HostFile> settings = new ArrayList<>(List.of(
                HostFile.settings(namespace.file("agent.yaml"), yaml(shared), READABLE),
                HostFile.settings(
                        Namespace.ROOT + "agent-" + node.name() + ".env", environmentFile(environment), PRIVATE)));
        String start = namespace.isDefault()
                ? ""
                : "ExecStart=\nExecStart=/usr/bin/slotkeeper agent --config " + namespace.file("agent.yaml")
                        + " --name %i\n";
        userDropIn(node.agentUnit(), unitLines(server.layout().user(), List.of(server.layout())) + start)
                .ifPresent(settings::add);
        sidecars.add(service(node.agentUnit(), "agent", settings, environment));
    }

    private static Optional<HostFile> userDropIn(String unit, String lines) {
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(HostFile.settings(
                        UNITS + unit + ".d/" + USER_DROP_IN, HEADER + "[Service]\n" + lines, READABLE));
    }

    /** Returns the end of the names of files and directories for a user other than the server's usual one. */
    private String suffixOf(String user) {
        return user.equals(inventory.server()) ? "" : "." + user;
    }

    private Map<String, String> zone() {
        return bundle.host().zone().isEmpty()
                ? Map.of()
                : Map.of("zone", bundle.host().zone());
    }

    private Map<String, String> sharedAgentSettings() {
        Map<String, String> settings = common();
        settings.putAll(zone());
        if (bundle.nodes().stream()
                .allMatch(node -> node.access().passwordFile().equals(Optional.of(Bundle.PASSWORD)))) {
            settings.put("redis-password-file", namespace.file(Bundle.PASSWORD));
        }
        settings.put("api-tokens-file", namespace.file("agent-tokens"));
        settings.putAll(inventory.agentSettings());
        return settings;
    }

    private Map<String, String> agentSettings(ServerProbe server) {
        InventoryNode node = server.node();
        String user = server.layout().user();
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
        settings.putAll(addCertificate(node.name(), user, "cluster", "api"));
        String renamed = server.config().renamedCommands().entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(","));
        if (!renamed.isEmpty()) {
            settings.put("rename-command", renamed);
        }
        node.host().priority().ifPresent(priority -> settings.put("priority", Integer.toString(priority)));
        node.access().user().ifPresent(login -> settings.put("redis-user", login));
        node.access()
                .tlsPort()
                .ifPresent(port -> settings.put("outside", node.host().endpoint(port)));
        if (node.access().tls()) {
            Map<String, String> tls = ServerTls.clientFiles(node, server.config(), namespace);
            settings.put("redis-tls", "true");
            settings.put("redis-ca-file", tls.get(ServerTls.CA));
            settings.put("redis-cert-file", tls.get(ServerTls.CERTIFICATE));
            settings.put("redis-key-file", tls.get(ServerTls.KEY));
        }
        settings.put("api-tokens-file", addSecret("agent-tokens" + suffixOf(user), readTokens(), user));
        node.access()
                .passwordFile()
                .ifPresent(name -> settings.put(
                        "redis-password-file", addSecret(name + suffixOf(user), bundle.secret(name), user)));
        return settings;
    }

    /** Returns the lines that let the agent kill its server, and keep the boot guard in the server's config file. */
    private String unitLines(String user, List<ServerLayout> layouts) {
        String suffix = suffixOf(user);
        String lines =
                user.equals("redis") ? "" : "User=" + user + "\nGroup=" + (user.equals("valkey") ? user : "") + "\n";
        if (!suffix.isEmpty()) {
            lines += "StateDirectory=\nStateDirectory=slotkeeper-agent" + suffix
                    + "\nCacheDirectory=\nCacheDirectory=slotkeeper-agent" + suffix + "\n";
        }
        String directories = layouts.stream()
                .map(ServerLayout::configFile)
                .filter(file -> !file.matches("|/etc/(redis|valkey)/.*"))
                .map(file -> "ReadWritePaths=-" + Path.of(file).getParent() + "\n")
                .distinct()
                .collect(Collectors.joining());
        return lines + (directories.isEmpty() ? "" : "ProtectHome=read-only\n" + directories);
    }

    /** Every unit but the package's default one passes its node's name to the script. */
    private void addDrain(List<ServerProbe> servers) {
        Map<String, String> variables = new LinkedHashMap<>();
        for (ServerProbe server : servers) {
            InventoryNode node = server.node();
            if (!namespace.isDefault()) {
                files.add(HostFile.settings(
                        Namespace.ROOT + "drain-"
                                + (node.isInstance() || server.layout().inPlace() ? node.name() : "default") + ".env",
                        HEADER + ". " + namespace.file("drain.env") + "\nNODE=" + node.name(),
                        PRIVATE));
            } else if (!node.isInstance()) {
                variables.put("NODE", node.name());
            }
            if (server.layout().inPlace() && !server.layout().unit().isEmpty()) {
                files.add(HostFile.settings(
                        server.layout().dropIn("slotkeeper-drain.conf"),
                        HEADER + "[Unit]\nAfter=slotkeeper-agents.target " + namespace.coordinatorUnit()
                                + "\n[Service]\nExecStop=-+/usr/share/slotkeeper/systemd/drain-before-stop "
                                + server.node().name(),
                        READABLE));
            }
        }
        variables.put("SLOTKEEPER_COORDINATOR", urls(inventory));
        variables.put("SLOTKEEPER_API_CA_FILE", namespace.caFile());
        variables.put(
                "SLOTKEEPER_API_TOKEN_FILE", addSecret(Bundle.DRAIN_TOKEN, bundle.secret(Bundle.DRAIN_TOKEN), "root"));
        files.add(HostFile.settings(namespace.file("drain.env"), environmentFile(variables), PRIVATE));
    }

    /** Lets root on this host select the installation by its name. A host that does not drain holds only a read token. */
    private void addClient(String name) {
        String token = inventory.drain() ? Bundle.DRAIN_TOKEN : Bundle.READ_TOKEN;
        files.add(HostFile.settings(
                Namespace.NAMED + name + "/client.yaml",
                yaml(clientSettings(inventory, addSecret(token, bundle.secret(token), "root"))),
                READABLE));
    }

    /** Returns the settings with which a command on this host reaches the coordinators. */
    static Map<String, String> clientSettings(Inventory inventory, String tokenFile) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("coordinator", urls(inventory));
        settings.put("api-ca-file", inventory.namespace().caFile());
        settings.put("api-token-file", tokenFile);
        return settings;
    }

    private static String urls(Inventory inventory) {
        return inventory.coordinatorUrls().stream().map(URI::toString).collect(Collectors.joining(","));
    }

    private Service service(String unit, String command, List<HostFile> settings, Map<String, String> environment) {
        files.addAll(settings);
        services.add(new Service(unit, command, settings, environment));
        return services.getLast();
    }

    private String addSecret(String name, String text, String user) {
        files.add(HostFile.secret(namespace.file(name), text, user));
        return namespace.file(name);
    }

    private Map<String, String> addCertificate(String name, String user, String... uses) {
        files.add(HostFile.certificate(namespace.file(name + ".crt"), bundle.secret(name + ".crt")));
        String key = addSecret(name + ".key", bundle.secret(name + ".key"), user);
        Map<String, String> settings = new LinkedHashMap<>();
        for (String use : uses) {
            settings.put(use + "-cert-file", namespace.file(name + ".crt"));
            settings.put(use + "-key-file", key);
        }
        return settings;
    }

    private String readTokens() {
        return tokens(inventory.tokens().stream().filter(token -> token.file().equals(Bundle.READ_TOKEN)));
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
        settings.put("seeds", joined(inventory.coordinators(), host -> host.endpoint(namespace.port(Port.MEMBERSHIP))));
        settings.put("cluster-ca-file", namespace.caFile());
        return settings;
    }

    private static String joined(List<Host> hosts, Function<Host, String> format) {
        return hosts.stream().map(format).sorted().collect(Collectors.joining(","));
    }

    /** Returns a file that both systemd and a shell can read. */
    private static String environmentFile(Map<String, String> variables) {
        return lines(variables, "=", value -> value.matches("[\\w./:,=-]+") ? value : "'" + value + "'");
    }

    static String yaml(Map<String, String> settings) {
        return lines(settings, ": ", value -> new TextNode(value).toString());
    }

    private static String lines(Map<String, String> settings, String separator, Function<String, String> quote) {
        return settings.entrySet().stream()
                .map(entry -> entry.getKey() + separator + quote.apply(entry.getValue()) + "\n")
                .collect(Collectors.joining("", HEADER, ""));
    }
}
