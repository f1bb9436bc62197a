package io.slotkeeper.cli.setup.inventory;

import io.slotkeeper.core.protocol.GroupReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and validates an inventory. docs/setup.md describes the format. */
public final class InventoryReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,49}");
    private static final String NAME_RULE = "1 to 50 letters, digits, dots, dashes and underscores";
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final String LABEL_END = "([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern ADDRESS = Pattern.compile(
            "(" + OCTET + "\\.){3}" + OCTET + "|([A-Za-z0-9]" + LABEL_END + "\\.){0,9}[A-Za-z]" + LABEL_END);
    private static final int MAX_REPLICAS = 5;

    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private String server = "redis";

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
                "server",
                "hosts",
                "coordinators",
                "groups",
                "cluster",
                "drain",
                "coordinator-settings",
                "agent-settings");
        if (root.get("name").isSet()) {
            settings.put("cluster-name", root.get("name").text(NAME, NAME_RULE));
        }
        if (root.get("server").isSet()) {
            server = root.get("server").text(Pattern.compile("redis|valkey"), "redis or valkey");
        }
        root.get("hosts")
                .entries("a line per host, such as db1: {address: 10.0.0.1, zone: a}")
                .forEach(this::addHost);
        List<Host> coordinators = hostsIn(root.get("coordinators"));
        if (!List.of(1, 3, 5).contains(coordinators.size())) {
            throw root.get("coordinators").error("lists " + coordinators.size() + " hosts. A quorum needs 1, 3 or 5.");
        }
        if (root.get("groups").isSet() == root.get("cluster").isSet()) {
            throw root.error("must have either \"groups\" or \"cluster\". One set of coordinators cannot manage both.");
        }
        if (root.get("groups").isSet()) {
            addGroups(root.get("groups"));
        } else {
            addCluster(root.get("cluster").withKeys("shards", "replicas", "hosts", "ports"));
        }
        settings.putAll(ExtraSettings.ofCoordinator(root.get("coordinator-settings")));
        boolean drain = !root.get("drain").isSet()
                || root.get("drain")
                        .text(Pattern.compile("true|false|yes|no"), "true or false")
                        .matches("true|yes");
        Inventory inventory = new Inventory(
                text,
                List.copyOf(hosts.values()),
                coordinators,
                List.copyOf(nodes),
                drain,
                settings,
                ExtraSettings.ofAgent(root.get("agent-settings")));
        hosts.values().forEach(host -> checkPorts(root.get("hosts").get(host.name()), Port.of(inventory, host)));
        return inventory;
    }

    private void addHost(String name, Field field) {
        if (!NAME.matcher(name).matches()) {
            throw field.error("has an invalid name. Use " + NAME_RULE + ".");
        }
        field.withKeys("address", "zone");
        String address = field.get("address").text(ADDRESS, "an IPv4 address or a DNS name, without a port");
        if (address.matches("(?i)localhost|127\\.[0-9.]+|0\\.0\\.0\\.0")) {
            throw field.get("address").error("is " + address + ", at which other hosts cannot reach this one.");
        }
        for (Host other : hosts.values()) {
            if (other.address().equalsIgnoreCase(address) || other.name().equalsIgnoreCase(name)) {
                throw field.error("has the same address or name as " + other.name() + ". List each host once.");
            }
        }
        hosts.put(
                name,
                new Host(
                        name,
                        address,
                        field.get("zone").isSet() ? field.get("zone").text(NAME, NAME_RULE) : ""));
    }

    private List<Host> hostsIn(Field list) {
        List<Host> found = new ArrayList<>();
        for (Field element : list.elements("host names, such as [db1, db2, db3]")) {
            String name = element.text(NAME, "a list of host names, such as [db1, db2, db3]");
            Host host = hosts.get(name);
            if (host == null) {
                throw list.error("names the unknown host \"" + name + "\". " + Field.suggestion(name, hosts.keySet()));
            }
            if (found.contains(host)) {
                throw list.error("names " + name + " twice.");
            }
            found.add(host);
        }
        return found;
    }

    private void addGroups(Field groups) {
        int replicas = MAX_REPLICAS;
        for (Map.Entry<String, Field> entry : groups.entries("a line per group, such as mymaster: {hosts: [db1, db2]}")
                .entrySet()) {
            Field group = entry.getValue().withKeys("hosts", "port");
            if (!GroupReport.NAME.matcher(entry.getKey()).matches()) {
                throw group.error("has an invalid name. Use up to 64 letters, digits, dots, dashes and underscores.");
            }
            int port = group.get("port").isSet() ? port(group.get("port")) : Node.DEFAULT_PORT;
            List<Host> members = hostsIn(group.get("hosts"));
            members.forEach(host -> nodes.add(new Node(host, port, server, Optional.of(entry.getKey()))));
            replicas = Math.min(replicas, members.size() - 1);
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
                : List.of(Node.DEFAULT_PORT);
        for (Host host : hostsIn(cluster.get("hosts"))) {
            ports.forEach(port -> nodes.add(new Node(host, port, server, Optional.empty())));
        }
        if (nodes.size() < shards * (1 + replicas)) {
            throw cluster.error("has " + nodes.size() + " servers, but shards: " + shards + " with replicas: "
                    + replicas + " needs " + shards * (1 + replicas)
                    + ". Add hosts, or run several servers on each with ports: [6379, 6380].");
        }
        settings.put("shards", Integer.toString(shards));
        settings.put("replicas", Integer.toString(replicas));
    }

    /** The limit keeps all derived ports below Linux's ephemeral range, in which an outgoing connection could take one. */
    private static int port(Field field) {
        return field.number(1024, 22767);
    }

    private static void checkPorts(Field host, List<Port> ports) {
        if (ports.isEmpty()) {
            throw host.error("runs nothing. Add it to the coordinators, a group or the cluster, or remove it.");
        }
        Map<Integer, Port> taken = new HashMap<>();
        for (Port port : ports) {
            Port other = taken.put(port.number(), port);
            if (other != null) {
                throw host.error("needs port " + port.number() + " twice: " + other.purpose() + ", and "
                        + port.purpose() + ". Give each server of a host a port of its own, such as 6380.");
            }
        }
    }
}
