package io.slotkeeper.cli.setup.inventory;

import io.netty.util.NetUtil;
import io.slotkeeper.cli.setup.inventory.Inventory.Backups;
import io.slotkeeper.cli.setup.inventory.Inventory.Sentinels;
import io.slotkeeper.cli.setup.inventory.Inventory.Token;
import io.slotkeeper.cli.setup.inventory.Inventory.Topology;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.procedures.sentinel.Addresses;
import io.slotkeeper.procedures.sentinel.SentinelSet;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and validates an inventory. docs/setup.md describes the format. */
public final class InventoryReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,49}");
    private static final String NAME_RULE = "1 to 50 letters, digits, dots, dashes and underscores";
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final String LABEL_END = "([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern ADDRESS = Pattern.compile(
            "(" + OCTET + "\\.){3}" + OCTET + "|([A-Za-z0-9]" + LABEL_END + "\\.){0,9}[A-Za-z]" + LABEL_END);
    private static final Pattern SECRET = Pattern.compile("none|" + NAME + "-password");
    private static final Pattern PATH = Pattern.compile("/[\\w./@+-]+");
    private static final List<String> SERVER_KEYS =
            List.of("hosts", "user", "password-file", "tls", "existing", "config");
    private static final int MAX_REPLICAS = 5;

    /** How long a round of backups may take before one counts as overdue. */
    private static final int BACKUP_GRACE_HOURS = 2;

    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final List<InventoryNode> nodes = new ArrayList<>();
    private final Map<String, Sentinels> sentinels = new LinkedHashMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();

    private Optional<String> standbyZone = Optional.empty();

    private InventoryReader() {}

    /**
     * Parses the text of an inventory.
     *
     * @param file the name for error messages
     * @throws io.slotkeeper.commandline.CommandFailure for the first mistake
     */
    public static Inventory read(String file, String text) {
        return new InventoryReader().read(YamlText.parse(file, text), text);
    }

    private Inventory read(Field root, String text) {
        root.withKeys(
                "name",
                "port-offset",
                "server",
                "hosts",
                "coordinators",
                "standby",
                "groups",
                "cluster",
                "drain",
                "tokens",
                "topology",
                "backups",
                "coordinator-settings",
                "agent-settings");
        Optional<String> name = root.get("name").optionalText(NAME, NAME_RULE);
        name.ifPresent(given -> settings.put("cluster-name", given));
        Field standby = root.get("standby");
        standbyZone = standby.isSet()
                ? Optional.of(
                        standby.withKeys("zone", "coordinators").get("zone").text(NAME, NAME_RULE))
                : Optional.empty();
        root.get("hosts")
                .entries("a line per host, such as db1: {address: 10.0.0.1, zone: a}")
                .forEach(this::addHost);
        List<Host> coordinators = new ArrayList<>(coordinatorGroup(root.get("coordinators"), false));
        if (standby.isSet()) {
            coordinators.addAll(coordinatorGroup(standby.get("coordinators"), true));
        }
        if (root.get("groups").isSet() == root.get("cluster").isSet()) {
            throw root.error("must have either \"groups\" or \"cluster\". One set of coordinators cannot manage both.");
        }
        if (root.get("groups").isSet()) {
            addGroups(root.get("groups"));
        } else {
            addCluster(root.get("cluster").withKeys(serverKeys("shards", "replicas", "ports")));
        }
        settings.putAll(ExtraSettings.ofCoordinator(root.get("coordinator-settings")));
        checkCaches(root.get("coordinator-settings").get("allow-data-loss"));
        Optional<Backups> backups =
                Optional.of(root.get("backups")).filter(Field::isSet).map(field -> backups(field, coordinators));
        backups.ifPresent(
                schedule -> settings.putIfAbsent("backup-max-age", schedule.everyHours() + BACKUP_GRACE_HOURS + "h"));
        boolean drain = root.get("drain").flag(true);
        Inventory inventory = new Inventory(
                text,
                name,
                namespace(root.get("port-offset"), name),
                root.get("server")
                        .optionalText(Pattern.compile("redis|valkey"), "redis or valkey")
                        .orElse("redis"),
                List.copyOf(hosts.values()),
                List.copyOf(coordinators),
                standbyZone,
                List.copyOf(nodes),
                drain,
                tokens(root.get("tokens"), drain),
                topology(root.get("topology")),
                sentinels,
                backups,
                settings,
                ExtraSettings.ofAgent(root.get("agent-settings")));
        hosts.values().forEach(host -> checkPorts(root.get("hosts").get(host.name()), inventory, host));
        return inventory;
    }

    private List<Host> coordinatorGroup(Field list, boolean standby) {
        List<Host> group = hostsIn(list);
        if (!List.of(1, 3, 5).contains(group.size())) {
            throw list.error("lists " + group.size() + " hosts. A quorum needs 1, 3 or 5.");
        }
        for (Host host : group) {
            if (standbyZone.filter(host.zone()::equals).isPresent() != standby) {
                throw list.error(
                        "names " + host.name() + ", which is " + (standby ? "not " : "") + "in the standby zone.");
            }
        }
        return group;
    }

    private static Namespace namespace(Field offset, Optional<String> name) {
        if (!offset.isSet()) {
            return Namespace.DEFAULT;
        }
        int ports = Integer.parseInt(offset.text(Pattern.compile("[1-9]00"), "100, 200 and so on, up to 900"));
        return new Namespace(name.orElseThrow(() -> offset.error("needs a \"name\" for the installation.")), ports);
    }

    private Backups backups(Field field, List<Host> coordinators) {
        field.withKeys("to", "host", "every", "at", "keep", "keep-daily", "keep-weekly", "settings");
        Host host = field.get("host").isSet() ? host(field.get("host")) : coordinators.getFirst();
        if (!coordinators.contains(host)) {
            throw field.get("host")
                    .error("must be one of the coordinators, because only their hosts have all passwords.");
        }
        Map<String, String> flags = new LinkedHashMap<>(Map.of("keep", "7"));
        for (String rule : List.of("keep", "keep-daily", "keep-weekly")) {
            field.get(rule).optionalNumber(1, 10_000).ifPresent(count -> flags.put(rule, Integer.toString(count)));
        }
        flags.putAll(ExtraSettings.ofBackup(field.get("settings")));
        String every = field.get("every")
                .optionalText(Pattern.compile("([1-468]|12|24)h"), "1h, 2h, 3h, 4h, 6h, 8h, 12h or 24h")
                .orElse("24h");
        return new Backups(
                host,
                field.get("to")
                        .text(Pattern.compile("(s3:/)?" + PATH), "an absolute path or s3://BUCKET/PREFIX")
                        .replaceFirst("/+$", ""),
                Integer.parseInt(every.replace("h", "")),
                LocalTime.parse(field.get("at")
                        .optionalText(Pattern.compile("([01][0-9]|2[0-3]):[0-5][0-9]"), "a time such as \"02:30\"")
                        .orElse("02:00")),
                flags);
    }

    private static String[] serverKeys(String... further) {
        return Stream.concat(Stream.of(further), SERVER_KEYS.stream()).toArray(String[]::new);
    }

    private void addHost(String name, Field field) {
        if (!NAME.matcher(name).matches()) {
            throw field.error("has an invalid name. Use " + NAME_RULE + ".");
        }
        field.withKeys("address", "zone", "priority");
        String address = address(field.get("address"));
        if (isLocal(address)) {
            throw field.get("address").error("is " + address + ", at which other hosts cannot reach this one.");
        }
        for (Host other : hosts.values()) {
            if (other.address().equalsIgnoreCase(address) || other.name().equalsIgnoreCase(name)) {
                throw field.error("has the same address or name as " + other.name() + ". List each host once.");
            }
        }
        String zone = field.get("zone").optionalText(NAME, NAME_RULE).orElse("");
        if (standbyZone.equals(Optional.of(zone))
                && field.get("priority").optionalNumber(0, 999_999_999).orElse(0) != 0) {
            throw field.get("priority").error("must be 0 in the standby zone.");
        }
        hosts.put(
                name,
                new Host(
                        name,
                        address,
                        zone,
                        standbyZone.equals(Optional.of(zone))
                                ? OptionalInt.of(0)
                                : field.get("priority").optionalNumber(0, 999_999_999)));
    }

    static boolean isLocal(String address) {
        return address.matches("(?i)localhost|127\\.[0-9.]+|0\\.0\\.0\\.0|::1?");
    }

    private static String address(Field field) {
        String text = field.value().asText();
        return NetUtil.isValidIpV6Address(text)
                ? canonical(text)
                : field.text(ADDRESS, "an IP address or a DNS name, without a port");
    }

    /** Writes an IPv6 address as servers report it. */
    static String canonical(String address) {
        return NetUtil.isValidIpV6Address(address)
                ? NetUtil.toAddressString(NetUtil.createInetAddressFromIpAddressString(address))
                : address;
    }

    private Host host(Field field) {
        String name = field.text(NAME, "a list of host names, such as [db1, db2, db3]");
        if (!hosts.containsKey(name)) {
            throw field.error("names the unknown host \"" + name + "\". " + Field.suggestion(name, hosts.keySet()));
        }
        return hosts.get(name);
    }

    private List<Host> hostsIn(Field list) {
        List<Host> found = new ArrayList<>();
        for (Field element : list.elements("host names, such as [db1, db2, db3]")) {
            Host host = host(element);
            if (found.contains(host)) {
                throw list.error("names " + host.name() + " twice.");
            }
            found.add(host);
        }
        return found;
    }

    private void addGroups(Field groups) {
        int replicas = MAX_REPLICAS;
        for (Map.Entry<String, Field> entry : groups.entries("a line per group, such as mymaster: {hosts: [db1, db2]}")
                .entrySet()) {
            Field group = entry.getValue().withKeys(serverKeys("port", "tls-port", "sentinels"));
            if (!GroupReport.NAME.matcher(entry.getKey()).matches()) {
                throw group.error("has an invalid name. Use up to 64 letters, digits, dots, dashes and underscores.");
            }
            int port = group.get("port").isSet() ? port(group.get("port")) : InventoryNode.DEFAULT_PORT;
            replicas = Math.min(replicas, addNodes(group, Optional.of(entry.getKey()), List.of(port)) - 1);
            if (group.get("sentinels").isSet()) {
                sentinels.put(entry.getKey(), sentinels(group.get("sentinels")));
            }
        }
        // The setting applies to all groups. A larger group forms with this many replicas, and the others join it.
        settings.put("replicas", Integer.toString(replicas));
    }

    private void addCluster(Field cluster) {
        int shards = cluster.get("shards").number(1, 500);
        int replicas = cluster.get("replicas").isSet() ? cluster.get("replicas").number(0, MAX_REPLICAS) : 1;
        List<Integer> ports = cluster.get("ports").isSet()
                ? cluster.get("ports").elements("ports").stream()
                        .map(InventoryReader::port)
                        .toList()
                : List.of(InventoryNode.DEFAULT_PORT);
        addNodes(cluster, Optional.empty(), ports);
        if (nodes.size() < shards * (1 + replicas)) {
            throw cluster.error("has " + nodes.size() + " servers, but shards: " + shards + " with replicas: "
                    + replicas + " needs " + shards * (1 + replicas)
                    + ". Add hosts, or run several servers on each with ports: [6379, 6380].");
        }
        settings.put("shards", Integer.toString(shards));
        settings.put("replicas", Integer.toString(replicas));
        if (cluster.get("existing").flag(false)) {
            settings.put("adopt", "true");
        }
    }

    /** Adds the servers of a group or the cluster, and returns their number. */
    private int addNodes(Field set, Optional<String> group, List<Integer> ports) {
        InventoryNode.Access access = new InventoryNode.Access(
                set.get("user").optionalText(NAME, NAME_RULE).filter(user -> !user.equals("default")),
                passwordFile(set, Bundle.PASSWORD),
                set.get("tls").flag(false),
                set.get("tls-port").optionalNumber(1, 65535));
        boolean existing = set.get("existing").flag(false);
        if (access.passwordFile().isEmpty() && (!existing || access.user().isPresent())) {
            throw set.get("password-file").error("is none, but a new server and an ACL user need a password.");
        }
        int before = nodes.size();
        for (Field member : set.get("hosts").elements("host names, such as [db1, db2, db3]")) {
            boolean detailed = member.value().isObject();
            Host host = host(
                    detailed
                            ? member.withKeys("host", "port", "config", "agent-ports")
                                    .get("host")
                            : member);
            Optional<String> config =
                    (member.get("config").isSet() ? member : set).get("config").optionalText(PATH, "an absolute path");
            OptionalInt agentPorts = member.get("agent-ports").optionalNumber(1024, 32764);
            for (int port : member.get("port").isSet() ? List.of(port(member.get("port"))) : ports) {
                if (port > InventoryNode.MAX_DERIVING_PORT && agentPorts.isEmpty()) {
                    throw member.error(
                            "has a server on port " + port + ", from which no agent ports can be derived. Write {host: "
                                    + host.name() + ", port: " + port + ", agent-ports: 20000}.");
                }
                nodes.add(new InventoryNode(host, port, group, access, existing, config, agentPorts));
            }
        }
        return nodes.size() - before;
    }

    private static Optional<String> passwordFile(Field parent, String byDefault) {
        Field field = parent.get("password-file");
        if (field.isSet() && !SECRET.matcher(field.value().asText()).matches()) {
            // The value is not quoted, because it may be the password itself.
            throw field.error(
                    "must be none, or the name of a file in the directory \"secrets\" that ends with -password.");
        }
        return Optional.of(field.value().asText(byDefault)).filter(name -> !name.equals("none"));
    }

    private static Sentinels sentinels(Field field) {
        field.withKeys("addresses", "user", "password-file", "settings");
        Map<String, String> values = new LinkedHashMap<>();
        if (field.get("settings").isSet()) {
            field.get("settings")
                    .withKeys(SentinelSet.SETTINGS.toArray(String[]::new))
                    .entries("settings")
                    .forEach((name, value) -> values.put(name, Integer.toString(value.number(1, 999_999_999))));
        }
        return new Sentinels(
                field.get("addresses").elements("HOST:PORT").stream()
                        .map(each -> Addresses.parse(each.value().asText())
                                .orElseThrow(() -> each.error("must be a list of HOST:PORT.")))
                        .toList(),
                field.get("user").optionalText(NAME, NAME_RULE),
                passwordFile(field, "none"),
                values);
    }

    private List<Token> tokens(Field field, boolean drain) {
        List<Token> tokens = new ArrayList<>(List.of(new Token("admin", "admin", Optional.empty())));
        if (drain) {
            tokens.add(new Token("drain", "admin", Optional.empty()));
        }
        tokens.add(new Token("read", "read", Optional.empty()));
        if (field.isSet()) {
            field.entries("a line per token, such as alice: {role: admin}").forEach((name, token) -> {
                if (!NAME.matcher(name).matches() || name.matches("admin|drain|read")) {
                    throw token.error("has an invalid name. Use " + NAME_RULE + ", other than admin, drain and read.");
                }
                String role = token.withKeys("role", "group")
                        .get("role")
                        .text(Pattern.compile("admin|read"), "admin or read");
                Optional<String> group = token.get("group").optionalText(GroupReport.NAME, "the name of a group");
                group.ifPresent(each -> requireGroup(token.get("group"), each));
                tokens.add(new Token(name, role, group));
            });
        }
        return tokens;
    }

    private Topology topology(Field field) {
        if (field.isSet()) {
            field.withKeys("port", "tls-port", "anonymous");
        }
        return new Topology(
                field.get("port").optionalNumber(1024, 65535),
                field.get("tls-port").optionalNumber(1024, 65535),
                field.get("anonymous")
                        .flag(nodes.stream()
                                .anyMatch(node -> node.access().passwordFile().isEmpty())));
    }

    private void checkCaches(Field field) {
        boolean cluster = nodes.get(0).group().isEmpty();
        Stream.of(settings.getOrDefault("allow-data-loss", "all").split(","))
                .map(String::strip)
                .filter(name -> !name.equals("all") && !(cluster && name.matches("s[0-9]+")))
                .forEach(name -> requireGroup(field, name));
    }

    private void requireGroup(Field field, String name) {
        List<String> groups =
                nodes.stream().flatMap(node -> node.group().stream()).distinct().toList();
        if (!groups.contains(name)) {
            throw field.error("names the unknown group \"" + name + "\". "
                    + (groups.isEmpty() ? "A cluster has shards, such as s1." : Field.suggestion(name, groups)));
        }
    }

    private static int port(Field field) {
        return field.number(1024, 55535);
    }

    private static void checkPorts(Field field, Inventory inventory, Host host) {
        List<Port> ports = Port.of(inventory, host, false);
        if (ports.isEmpty()) {
            throw field.error("runs nothing. Add it to the coordinators, a group or the cluster, or remove it.");
        }
        Map<Integer, String> taken = new HashMap<>();
        if (inventory.hasCoordinator(host) && inventory.topology().port().isEmpty()) {
            taken.put(inventory.namespace().port(Port.TOPOLOGY), "topology port");
        }
        for (Port port : ports) {
            String other = taken.put(port.number(), port.purpose());
            if (other != null) {
                throw field.error("needs port " + port.number() + " twice: " + other + ", and " + port.purpose()
                        + ". Give each server of a host a port of its own, such as 6380, or choose its agent-ports.");
            }
        }
    }
}
