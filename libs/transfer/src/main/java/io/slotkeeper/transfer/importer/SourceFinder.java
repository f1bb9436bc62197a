package io.slotkeeper.transfer.importer;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.resp.Keyspace;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the servers behind an address that take writes: a single one, the primary of a Sentinel group, or all primaries of a cluster. It remembers who
 * else can tell, since the one that was named may fail, or leave. Used by one thread.
 */
final class SourceFinder {
    private final ImportOptions options;
    /** Nodes of the cluster, or Sentinels of the group; those that have failed come last. */
    private final Set<ShardNode> informants = new LinkedHashSet<>();
    /** Slots that a cluster is known to serve. */
    private SlotSet served = SlotSet.empty();

    SourceFinder(ImportOptions options) {
        this.options = options;
        informants.add(node(options.address().host(), options.address().port()));
    }

    /**
     * Asks for them.
     *
     * @throws IOException if nobody can be reached, or says what no source can be
     */
    List<SourceNode> find() throws IOException {
        List<SourceNode> nodes = askAnybody();
        for (SourceNode node : nodes) {
            check(node);
        }
        return nodes;
    }

    private List<SourceNode> askAnybody() throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (ShardNode informant : List.copyOf(informants)) {
            try {
                return ask(informant);
            } catch (IOException e) {
                failures.add(e);
                informants.remove(informant);
                informants.add(informant);
            }
        }
        throw failures.get(0);
    }

    private List<SourceNode> ask(ShardNode named) throws IOException {
        try (NodeLink link = NodeLink.open(named, options.access())) {
            return switch (mode(link.require("INFO", "server"))) {
                case "sentinel" -> List.of(single(group(link)));
                case "cluster" -> cluster(link);
                default -> {
                    if (informants.size() > 1) {
                        throw new IOException(named + " does not belong to the source any more");
                    }
                    yield List.of(single(named));
                }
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

    private static SourceNode single(ShardNode address) {
        return new SourceNode(address, SlotSet.all(), false);
    }

    private void check(SourceNode node) throws IOException {
        try (NodeLink link = NodeLink.open(node.address(), options.access())) {
            Answer replication = link.require("INFO", "replication");
            if (replication.info("role").equals("slave")) {
                throw new IOException(node.address() + " is a replica: name its primary, "
                        + replication.info("master_host") + ":" + replication.info("master_port"));
            }
            checkDatabases(link);
            if (node.clustered()) {
                checkSlots(node, link);
            }
        }
    }

    /** Other nodes hear of a move seconds later, and keys of a slot are taken from its owner alone. */
    private static void checkSlots(SourceNode node, NodeLink link) throws IOException {
        SlotSet own = primaries(link.require("CLUSTER", "SLOTS").elements(), link).stream()
                .filter(each -> each.address().id().equals(node.address().id()))
                .map(SourceNode::slots)
                .reduce(SlotSet.empty(), SlotSet::union);
        if (!own.equals(node.slots())) {
            throw new IOException("the nodes disagree about the slots of " + node.address()
                    + ": wait until redis-cli --cluster check is clean");
        }
    }

    /** Complains of keys in a database that nobody has thought of. Valkey 9 has several in a cluster too. */
    private void checkDatabases(NodeLink link) throws IOException {
        for (int database :
                Keyspace.parse(link.require("INFO", "keyspace").text()).otherDatabases()) {
            options.databases().takes(database);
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
        for (Answer other : sentinel.ask("SENTINEL", "SENTINELS", name).elements()) {
            // Name, ip and port come first, each behind its label.
            List<Answer> fields = other.elements();
            informants.add(
                    node(fields.get(3).text(), Integer.parseInt(fields.get(5).text())));
        }
        List<Answer> address =
                sentinel.require("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name).elements();
        return node(address.get(0).text(), Integer.parseInt(address.get(1).text()));
    }

    private List<SourceNode> cluster(NodeLink link) throws IOException {
        List<Answer> ranges = link.require("CLUSTER", "SLOTS").elements();
        List<SourceNode> primaries = primaries(ranges, link);
        requireServed(link.node(), primaries.stream().map(SourceNode::slots).reduce(SlotSet.empty(), SlotSet::union));
        ranges.stream()
                .flatMap(range -> range.elements().stream().skip(2))
                .map(entry -> listed(entry, link))
                .forEach(each -> informants.add(node(each.host(), each.port())));
        return primaries;
    }

    private static List<SourceNode> primaries(List<Answer> ranges, NodeLink teller) {
        Map<ShardNode, SlotSet> owners = new LinkedHashMap<>();
        for (Answer range : ranges) {
            List<Answer> parts = range.elements();
            SlotSet slots = SlotSet.of(new SlotRange(
                    (int) parts.get(0).integer(), (int) parts.get(1).integer()));
            owners.merge(listed(parts.get(2), teller), slots, SlotSet::union);
        }
        return owners.entrySet().stream()
                .map(owner -> new SourceNode(owner.getKey(), owner.getValue(), true))
                .toList();
    }

    private static ShardNode listed(Answer entry, NodeLink teller) {
        List<Answer> fields = entry.elements();
        String host = fields.get(0).text();
        // A server that does not know its own name for others leaves it out.
        return new ShardNode(
                fields.get(2).text(),
                (host.isEmpty() || host.equals("?")) ? teller.node().host() : host,
                (int) fields.get(1).integer());
    }

    /** A node that has left its cluster, or has forgotten a primary, would have an import end well without the keys. */
    private void requireServed(ShardNode teller, SlotSet slots) throws IOException {
        if (slots.isEmpty()) {
            throw new IOException(teller + " knows no node that has slots: name one that belongs to the cluster");
        }
        if (!slots.containsAll(served)) {
            throw new IOException(teller + " knows no owner of the slots " + served.minus(slots) + " any more");
        }
        if (served.isEmpty() && !slots.equals(SlotSet.all())) {
            options.listener()
                    .accept(teller + " knows no owner of the slots "
                            + SlotSet.all().minus(slots) + ": no keys of them are imported.");
        }
        served = slots;
    }
}
