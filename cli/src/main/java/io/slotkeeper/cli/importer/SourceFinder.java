package io.slotkeeper.cli.importer;

import io.slotkeeper.cli.node.NodeAccess;
import io.slotkeeper.cli.node.NodeLink;
import io.slotkeeper.cli.node.ShardNode;
import io.slotkeeper.cli.process.RedisAccess;
import io.slotkeeper.core.resp.Answer;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the servers behind an address that take writes: a single one, the primary of a Sentinel group, or all primaries of a cluster. */
record SourceFinder(ImportOptions options) {
    /**
     * Asks the address for them.
     *
     * @throws IOException if it cannot be reached, or says of itself what no source can be
     */
    List<SourceNode> find() throws IOException {
        ShardNode named = node(options.address().host(), options.address().port());
        try (NodeLink link = NodeLink.open(named, options.access())) {
            return switch (mode(link.require("INFO", "server"))) {
                case "sentinel" -> List.of(single(group(link)));
                case "cluster" -> cluster(link);
                default -> List.of(single(named));
            };
        } catch (IOException e) {
            if (options.access().login().password().isEmpty()) {
                throw e;
            }
            return List.of(single(byOpenSentinel(named, e)));
        }
    }

    /** Valkey has a name of its own for it. */
    private static String mode(Answer server) {
        String mode = server.info("server_mode");
        return mode.isEmpty() ? server.info("redis_mode") : mode;
    }

    /** Sentinels mostly have no password where their servers have one, and refuse any. */
    private ShardNode byOpenSentinel(ShardNode named, IOException refusal) throws IOException {
        NodeAccess open = new NodeAccess(
                RedisAccess.none(), options.access().tls(), options.access().namesCompared());
        try (NodeLink link = NodeLink.open(named, open)) {
            if (mode(link.ask("INFO", "server")).equals("sentinel")) {
                return group(link);
            }
        } catch (IOException e) {
            refusal.addSuppressed(e);
        }
        throw refusal;
    }

    private static ShardNode node(String host, int port) {
        return new ShardNode("", host, port);
    }

    private SourceNode single(ShardNode address) throws IOException {
        try (NodeLink link = NodeLink.open(address, options.access())) {
            Answer replication = link.require("INFO", "replication");
            if (replication.info("role").equals("slave")) {
                throw new IOException(address + " is a replica: name its primary, " + replication.info("master_host")
                        + ":" + replication.info("master_port"));
            }
            checkDatabases(link);
        }
        return new SourceNode(address, SlotSet.all(), false);
    }

    /** Complains of keys in a database that nobody has thought of. Valkey 9 has several in a cluster too. */
    private void checkDatabases(NodeLink link) throws IOException {
        for (String line : link.require("INFO", "keyspace").text().lines().toList()) {
            if (line.matches("db[0-9]+:.*")) {
                options.databases().takes(Integer.parseInt(line.replaceAll("db([0-9]+):.*", "$1")));
            }
        }
    }

    private ShardNode group(NodeLink sentinel) throws IOException {
        List<String> names = new ArrayList<>();
        for (Answer group : sentinel.require("SENTINEL", "MASTERS").elements()) {
            names.add(group.elements().get(1).text());
        }
        String name = options.sentinelName().orElse(names.size() == 1 ? names.get(0) : "");
        if (!names.contains(name)) {
            throw new IOException(sentinel.node() + " watches "
                    + (names.isEmpty() ? "nothing" : String.join(", ", names)) + ": say which by --sentinel-name");
        }
        List<Answer> address =
                sentinel.require("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name).elements();
        return node(address.get(0).text(), Integer.parseInt(address.get(1).text()));
    }

    private List<SourceNode> cluster(NodeLink link) throws IOException {
        Map<ShardNode, SlotSet> owners = new LinkedHashMap<>();
        for (Answer range : link.require("CLUSTER", "SLOTS").elements()) {
            List<Answer> parts = range.elements();
            List<Answer> primary = parts.get(2).elements();
            // A server that does not know its own name for others leaves it out.
            String host =
                    primary.get(0).text().isEmpty() || primary.get(0).text().equals("?")
                            ? link.node().host()
                            : primary.get(0).text();
            ShardNode owner = new ShardNode(
                    primary.get(2).text(), host, (int) primary.get(1).integer());
            SlotSet slots = SlotSet.of(new SlotRange(
                    (int) parts.get(0).integer(), (int) parts.get(1).integer()));
            owners.merge(owner, slots, SlotSet::union);
        }
        for (ShardNode owner : owners.keySet()) {
            try (NodeLink primary = NodeLink.open(owner, options.access())) {
                checkDatabases(primary);
            }
        }
        return owners.entrySet().stream()
                .map(owner -> new SourceNode(owner.getKey(), owner.getValue(), true))
                .toList();
    }
}
