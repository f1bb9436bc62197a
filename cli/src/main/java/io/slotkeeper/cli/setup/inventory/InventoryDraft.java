package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.sentinel.Addresses;
import io.slotkeeper.procedures.sentinel.CommandEndpoint;
import io.slotkeeper.procedures.sentinel.SentinelLogins;
import io.slotkeeper.procedures.sentinel.SentinelSet;
import io.slotkeeper.procedures.sentinel.SentinelSet.Monitored;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes an inventory from running Sentinels or a running cluster, without changing them. Methods throw {@link CommandFailure}. */
public final class InventoryDraft {
    private static final int FIRST_FREE_AGENT_PORT = 20000;

    private final Path file;
    private final Secrets secrets;
    private final ObjectNode root;

    /** The passwords by the name of their file. */
    private final Map<String, String> passwords = new LinkedHashMap<>();

    private final Set<String> usedPorts = new HashSet<>();

    /** The nodes that the file already has. */
    private final List<InventoryNode> listed = new ArrayList<>();

    /** Starts with the groups that the file already has, so that several sets of Sentinels can share the coordinators. */
    public InventoryDraft(Path file, Secrets secrets) throws IOException {
        this.file = file;
        this.secrets = secrets;
        secrets.endingWith("-password").forEach(name -> passwords.put(name, secrets.read(name)));
        if (Files.notExists(file)) {
            root = new ObjectMapper().createObjectNode();
            root.putObject("hosts");
            root.putArray("coordinators");
            return;
        }
        String text = TextFiles.read("inventory", file);
        Inventory inventory = InventoryReader.read(file.toString(), text);
        if (text.contains("#") || inventory.nodes().get(0).group().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    file + " exists, and has comments or a cluster, which would be lost. Name another file.");
        }
        listed.addAll(inventory.nodes());
        root = (ObjectNode) YamlText.parse(file.toString(), text).value();
        inventory
                .hosts()
                .forEach(host -> Port.of(inventory, host, false)
                        .forEach(port -> usedPorts.add(host.name() + ":" + port.number())));
    }

    /**
     * Adds the groups of a Sentinel that the inventory lacks.
     *
     * @param logins the login of each group's servers, where it differs from that in {@code access}
     */
    public void addSentinel(NodeAddress address, SentinelLogins access, Map<String, RedisAccess> logins) {
        List<Monitored> groups = SentinelSet.read(address, access.sentinels());
        if (groups.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "Sentinel " + address + " monitors no group.");
        }
        RedisAccess sentinelLogin = required(address, access.sentinels());
        ObjectNode topology = root.withObjectProperty("topology");
        if (!topology.has("port")) {
            topology.put("port", Integer.toString(Port.TOPOLOGY_BESIDE_SENTINEL));
        }
        if (access.sentinels().tls().isPresent() && !topology.has("tls-port")) {
            topology.put("tls-port", Integer.toString(Port.TOPOLOGY_BESIDE_SENTINEL + 1));
        }
        if (sentinelLogin.password().isEmpty()) {
            topology.put("anonymous", "true");
        }
        for (Monitored group : groups) {
            RedisAccess given =
                    logins.getOrDefault(group.name(), access.servers().login());
            Optional<String> own = Optional.ofNullable(passwords.get(group.name() + "-password"));
            RedisAccess login = new RedisAccess(given.user(), own.or(given::password), Optional.empty());
            if (root.path("groups").has(group.name())) {
                requireSameServers(group);
            } else {
                ObjectNode entry = root.withObjectProperty("groups").putObject(group.name());
                addServers(
                        entry,
                        group.name(),
                        group.servers(),
                        new NodeAccess(login, access.servers().tls(), false));
                ObjectNode sentinels = entry.putObject("sentinels");
                group.sentinels().stream().map(NodeAddress::toString).forEach(sentinels.putArray("addresses")::add);
                sentinelLogin.user().ifPresent(user -> sentinels.put("user", user));
                sentinelLogin
                        .password()
                        .ifPresent(password -> sentinels.put("password-file", fileOf(password, "sentinel")));
                group.settings().forEach(sentinels.putObject("settings")::put);
            }
        }
        chooseCoordinators(groups.stream()
                .flatMap(group -> group.sentinels().stream())
                .filter(each -> !InventoryReader.isLocal(each.host())));
    }

    /** Clients look a group up by its name, so one set of coordinators cannot serve two groups with the same name. */
    private void requireSameServers(Monitored group) {
        if (listed.stream()
                .filter(node -> node.group().equals(Optional.of(group.name())))
                .noneMatch(node -> Addresses.areSame(
                        group.servers().get(0), new NodeAddress(node.host().address(), node.port())))) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    file + " already has a group " + group.name()
                            + " with other servers. Name another inventory for these.");
        }
    }

    /** Adds the cluster of a node. */
    public void addCluster(NodeAddress address, NodeAccess access) {
        if (root.has("groups")) {
            throw new CommandFailure(
                    ExitCode.USAGE, file + " has groups, and a cluster needs its own coordinators. Name another file.");
        }
        // The fields are the ID, HOST:PORT@BUSPORT, the flags, the primary's ID, four about the link, and the slots.
        List<String[]> nodes = ask(address, access, "redis", "CLUSTER", "NODES")
                .text()
                .lines()
                .map(line -> line.split(" ", -1))
                .toList();
        List<String> primaries = nodes.stream()
                .filter(node -> node.length > 8)
                .map(node -> node[0])
                .toList();
        ObjectNode cluster = root.putObject("cluster").put("shards", Integer.toString(primaries.size()));
        long replicas = primaries.stream()
                .mapToLong(
                        id -> nodes.stream().filter(node -> node[3].equals(id)).count())
                .min()
                .orElseThrow(() ->
                        new CommandFailure(ExitCode.FAILED, "No node of the cluster at " + address + " has slots."));
        cluster.put("replicas", Long.toString(Math.min(5, replicas)));
        List<NodeAddress> servers = nodes.stream()
                .map(node -> NodeAddress.parse(node[1].replaceFirst("@.*", "")))
                .map(node -> node.host().isEmpty() ? address : node)
                .toList();
        addServers(cluster, "redis", servers, access);
        chooseCoordinators(Stream.empty());
    }

    /** Checks the inventory, and writes it with its passwords. */
    public void save() throws IOException {
        String text = YamlText.format(root);
        for (String name : InventoryReader.read(file.toString(), text).topologyPasswordFiles()) {
            if (passwords.containsKey(name)) {
                secrets.write(name, passwords.get(name));
            }
        }
        TextFiles.writePrivate(file.toAbsolutePath(), text);
    }

    private void addServers(ObjectNode entry, String name, List<NodeAddress> servers, NodeAccess access) {
        List<ObjectNode> members = new ArrayList<>();
        for (NodeAddress server : servers.stream()
                .sorted(Comparator.comparing(NodeAddress::toString))
                .toList()) {
            ServerReply info = ask(server, access, name, "INFO", "server");
            if (info.infoField("server_name").equals("valkey")) {
                root.put("server", "valkey");
            }
            String host = hostOf(server);
            ObjectNode member = root.objectNode().put("host", host).put("port", Integer.toString(server.port()));
            if (access.tls().isPresent()) {
                // Without TLS, the host asks the server for this file.
                member.put("config", info.infoField("config_file"));
            }
            chooseAgentPorts(host, server.port())
                    .ifPresent(first -> member.put("agent-ports", Integer.toString(first)));
            members.add(member);
        }
        String port = Integer.toString(servers.get(0).port());
        ArrayNode hosts = entry.putArray("hosts");
        members.forEach(member -> hosts.add(
                member.size() == 2 && member.path("port").asText().equals(port) ? member.get("host") : member));
        entry.put(root.has("cluster") ? "ports" : "port", port).put("existing", "true");
        RedisAccess login = required(servers.get(0), access);
        login.user().ifPresent(user -> entry.put("user", user));
        entry.put(
                "password-file",
                login.password().map(password -> fileOf(password, name)).orElse("none"));
        if (access.tls().isPresent()) {
            entry.put("tls", "true");
        }
    }

    /** Returns the login, or none if the server needs none. */
    private static RedisAccess required(NodeAddress address, NodeAccess access) {
        boolean open = !send(address, new NodeAccess(RedisAccess.none(), access.tls(), false), "PING")
                .isError();
        return open && access.login().user().isEmpty() ? RedisAccess.none() : access.login();
    }

    private ServerReply ask(NodeAddress address, NodeAccess access, String name, String... command) {
        ServerReply reply = send(address, access, command);
        if (CommandEndpoint.refusesLogin(reply)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The server " + address + " refuses the login (" + reply.errorCode()
                            + "). Give its password with --redis-password-file"
                            + (root.has("groups")
                                    ? ", with --sentinel-config, or in "
                                            + secrets.directory().resolve(name + "-password")
                                    : "")
                            + ".");
        }
        if (reply.isError()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The server " + address + " refuses " + String.join(" ", command) + ": " + reply.text());
        }
        return reply;
    }

    private static ServerReply send(NodeAddress address, NodeAccess access, String... command) {
        try {
            return new CommandEndpoint(address, access).ask(command);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The server " + address + " cannot be reached (" + e
                            + "). Add --redis-tls if it uses TLS. If it is gone for good,"
                            + " remove it first, with SENTINEL RESET or CLUSTER FORGET.",
                    e);
        }
    }

    /** Returns the file with this password. Groups that share a password share the file, and so keep sharing it after a rotation. */
    private String fileOf(String password, String owner) {
        boolean sentinel = owner.equals("sentinel");
        Optional<String> known = passwords.keySet().stream()
                .filter(name -> passwords.get(name).equals(password) && name.startsWith("sentinel") == sentinel)
                .findFirst();
        String name = known.orElseGet(() -> IntStream.iterate(1, count -> count + 1)
                .mapToObj(count -> owner + (count == 1 ? "" : count) + "-password")
                .filter(free -> !passwords.containsKey(free))
                .findFirst()
                .orElseThrow());
        passwords.put(name, password);
        return name;
    }

    private String hostOf(NodeAddress address) {
        ObjectNode hosts = root.withObjectProperty("hosts");
        for (Map.Entry<String, JsonNode> host : hosts.properties()) {
            if (Addresses.areSame(
                    address, new NodeAddress(host.getValue().path("address").asText(), address.port()))) {
                return host.getKey();
            }
        }
        int number = hosts.size() + 1;
        while (hosts.has("db" + number)) {
            number++;
        }
        hosts.putObject("db" + number).put("address", address.host());
        return "db" + number;
    }

    /** Returns the first agent port, if the derived ones are out of range or may collide. */
    private OptionalInt chooseAgentPorts(String host, int port) {
        IntStream.of(
                        Port.API,
                        Port.MEMBERSHIP,
                        Port.MEMBERSHIP + 10000,
                        Port.RAFT,
                        Port.HOST_AGENT,
                        Port.TOPOLOGY,
                        Port.TOPOLOGY_BESIDE_SENTINEL,
                        port,
                        port + 10000)
                .forEach(taken -> usedPorts.add(host + ":" + taken));
        OptionalInt first =
                port > InventoryNode.MAX_DERIVING_PORT ? OptionalInt.of(FIRST_FREE_AGENT_PORT) : OptionalInt.empty();
        while (true) {
            List<String> wanted = InventoryNode.agentPorts(port, first).stream()
                    .map(each -> host + ":" + each)
                    .toList();
            if (Collections.disjoint(wanted, usedPorts)) {
                usedPorts.addAll(wanted);
                return first;
            }
            first = OptionalInt.of(first.isEmpty() ? FIRST_FREE_AGENT_PORT : first.getAsInt() + wanted.size());
        }
    }

    /** The hosts of the Sentinels come first, because they were chosen to form a quorum. */
    private void chooseCoordinators(Stream<NodeAddress> sentinels) {
        ArrayNode coordinators = root.withArrayProperty("coordinators");
        if (coordinators.isEmpty()) {
            Set<String> servers = new LinkedHashSet<>();
            root.path("hosts").fieldNames().forEachRemaining(servers::add);
            List<String> candidates = Stream.concat(sentinels.map(this::hostOf), servers.stream())
                    .distinct()
                    .toList();
            List<String> chosen = candidates.subList(0, candidates.size() < 3 ? 1 : 3);
            chosen.stream().sorted().forEach(coordinators::add);
            servers.addAll(chosen);
            root.withObjectProperty("hosts").retain(servers);
        }
    }
}
