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
 * Discovers the writable servers behind an address: a standalone server, the primary of a Sentinel group, or all
 * primaries of a cluster. It remembers the other nodes or Sentinels as seeds, because the server that the operator
 * named may fail or leave. Used by one thread.
 */
final class SourceFinder {
    private final ImportOptions options;
    /** The nodes of the cluster, or the Sentinels of the group. Seeds that have failed come last. */
    private final Set<ShardNode> informants = new LinkedHashSet<>();
    /** The slots that a source cluster is known to serve. */
    private SlotSet served = SlotSet.empty();

    SourceFinder(ImportOptions options) {
        this.options = options;
        informants.add(node(options.address().host(), options.address().port()));
    }

    /**
     * Returns the current primaries of the source.
     *
     * @throws IOException if no seed is reachable, or the source is in a state that cannot be imported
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
                        throw new IOException(named + " no longer belongs to the source");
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

    /** Returns the server's mode. Valkey reports it as {@code server_mode} instead of {@code redis_mode}. */
    private static String mode(Answer server) {
        String mode = server.info("server_mode");
        return mode.isEmpty() ? server.info("redis_mode") : mode;
    }

    /**
     * Retries the address as a Sentinel without a password. Sentinels often have no password even if their servers do,
     * and then refuse {@code AUTH}.
     */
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
                throw new IOException(node.address() + " is a replica: import from its primary, " + replication.info("master_host") + ":" + replication.info("master_port"));
            }
            checkDatabases(link);
            if (node.clustered()) {
                checkSlots(node, link);
            }
        }
    }

    /**
     * Checks the slots against the owner's own view. Other nodes learn of a migration only seconds later, and the keys
     * of a slot are imported only from its owner.
     */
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

    /** Throws if the server has keys in an unexpected database. Valkey 9 has several databases in cluster mode too. */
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
            throw new IOException(sentinel.node() + " monitors " + (names.isEmpty() ? "no primary" : String.join(", ", names)) + ": choose a group with --sentinel-name");
        }
        for (Answer other : sentinel.ask("SENTINEL", "SENTINELS", name).elements()) {
            // The first fields are name, ip and port, each preceded by its label.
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
        // A server that does not know its own external address leaves the host empty.
        return new ShardNode(
                fields.get(2).text(),
                (host.isEmpty() || host.equals("?")) ? teller.node().host() : host,
                (int) fields.get(1).integer());
    }

    /**
     * Throws if slots have lost their owner. A node that has left its cluster or has forgotten a primary would
     * otherwise let the import succeed without those keys.
     */
    private void requireServed(ShardNode teller, SlotSet slots) throws IOException {
        if (slots.isEmpty()) {
            throw new IOException(teller + " knows no node that owns slots: import from a node that belongs to the cluster");
        }
        if (!slots.containsAll(served)) {
            throw new IOException(teller + " no longer knows an owner of the slots " + served.minus(slots));
        }
        if (served.isEmpty() && !slots.equals(SlotSet.all())) {
            options.listener()
                    .accept(teller + " knows no owner of the slots " + SlotSet.all().minus(slots) + ", so their keys are not imported.");
        }
        served = slots;
    }
}
