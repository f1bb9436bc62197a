package io.slotkeeper.transfer.importer;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Keyspace;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Discovers the writable servers behind an address: a standalone server, the primary of a Sentinel group, or all
 * primaries of a cluster. It remembers the other nodes or Sentinels as seeds, because the server that the operator
 * named may fail or leave. Used by one thread.
 */
final class SourceFinder {
    private static final long DISCOVERY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private final ImportOptions options;
    /** The nodes of the cluster, or the Sentinels of the group. Seeds that have failed come last. */
    private final Set<ShardNode> seeds = new LinkedHashSet<>();
    /** The slots that a source cluster is known to serve. */
    private SlotSet served = SlotSet.empty();

    private Optional<DiscoveryFailure> lastFailure = Optional.empty();

    SourceFinder(ImportOptions options) {
        this.options = options;
        seeds.add(node(options.address().host(), options.address().port()));
    }

    /**
     * Returns the current primaries of the source.
     *
     * @throws IOException if no seed is reachable, or the source is in a state that cannot be imported
     */
    List<SourceNode> find() throws IOException {
        List<SourceNode> nodes = queryAnySeed();
        for (SourceNode node : nodes) {
            check(node);
        }
        return nodes;
    }

    /** The latest discovery failure, and the time since which discovery has been failing. */
    private record DiscoveryFailure(IOException cause, long sinceNanos) {}

    /** Returns the source's current primaries if discovery succeeds and they differ from the followed ones. */
    Optional<List<SourceNode>> successorsOf(List<SourceNode> followed) {
        return discover().filter(current -> !current.equals(followed));
    }

    /** Returns whether discovery succeeds and confirms the followed servers. Otherwise writes may bypass them. */
    boolean confirms(List<SourceNode> followed) {
        return discover().filter(followed::equals).isPresent();
    }

    /** Returns whether the last discovery failed, as it may for a while during a failover of the source. */
    boolean isDiscoveryFailing() {
        return lastFailure.isPresent();
    }

    /** Throws if discovery has been failing for a minute. */
    void throwIfTimedOut() throws IOException {
        Optional<IOException> cause = lastFailure
                .filter(failure -> System.nanoTime() - failure.sinceNanos() > DISCOVERY_TIMEOUT_NANOS)
                .map(DiscoveryFailure::cause);
        if (cause.isPresent()) {
            throw new IOException(
                    "the source's current primaries could not be determined for a minute ("
                            + cause.get().getMessage() + ")",
                    cause.get());
        }
    }

    private Optional<List<SourceNode>> discover() {
        try {
            List<SourceNode> current = find();
            lastFailure = Optional.empty();
            return Optional.of(current);
        } catch (IOException e) {
            lastFailure = Optional.of(new DiscoveryFailure(
                    e, lastFailure.map(DiscoveryFailure::sinceNanos).orElseGet(System::nanoTime)));
            return Optional.empty();
        }
    }

    private List<SourceNode> queryAnySeed() throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (ShardNode seed : List.copyOf(seeds)) {
            try {
                return query(seed);
            } catch (IOException e) {
                failures.add(e);
                seeds.remove(seed);
                seeds.add(seed);
            }
        }
        throw failures.get(0);
    }

    private List<SourceNode> query(ShardNode seedAddress) throws IOException {
        try (NodeLink link = NodeLink.open(seedAddress, options.access())) {
            return switch (mode(link.require("INFO", "server"))) {
                case "sentinel" -> List.of(single(group(link)));
                case "cluster" -> cluster(link);
                default -> {
                    if (seeds.size() > 1) {
                        throw new IOException(seedAddress + " no longer belongs to the source");
                    }
                    yield List.of(single(seedAddress));
                }
            };
        } catch (IOException e) {
            if (options.access().login().password().isEmpty() || e instanceof SocketTimeoutException) {
                throw e;
            }
            return List.of(single(querySentinelWithoutAuth(seedAddress, e)));
        }
    }

    /** Returns the server's mode. Valkey reports it as {@code server_mode} instead of {@code redis_mode}. */
    private static String mode(ServerReply server) {
        String mode = server.infoField("server_mode");
        return mode.isEmpty() ? server.infoField("redis_mode") : mode;
    }

    /**
     * Retries the address as a Sentinel without a password. Sentinels often have no password even if their servers do,
     * and then refuse {@code AUTH}.
     */
    private ShardNode querySentinelWithoutAuth(ShardNode seedAddress, IOException refusal) throws IOException {
        NodeAccess open = new NodeAccess(
                RedisAccess.none(),
                options.access().tls(),
                options.access().verifyHostname(),
                options.access().waits());
        try (NodeLink link = NodeLink.open(seedAddress, open)) {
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
            ServerReply replication = link.require("INFO", "replication");
            if (replication.infoField("role").equals("slave")) {
                throw new IOException(node.address() + " is a replica: import from its primary, "
                        + replication.infoField("master_host") + ":" + replication.infoField("master_port"));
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
            options.databases().includes(database);
        }
    }

    private ShardNode group(NodeLink sentinel) throws IOException {
        List<String> names = new ArrayList<>();
        for (ServerReply group : sentinel.require("SENTINEL", "MASTERS").elements()) {
            names.add(group.elements().get(1).text());
        }
        String name = options.sentinelName().orElse(names.size() == 1 ? names.get(0) : "");
        if (!names.contains(name)) {
            throw new IOException(
                    sentinel.node() + " monitors " + (names.isEmpty() ? "no primary" : String.join(", ", names))
                            + ": choose a group with --sentinel-name");
        }
        for (ServerReply other : sentinel.ask("SENTINEL", "SENTINELS", name).elements()) {
            // The first fields are name, ip and port, each preceded by its label.
            List<ServerReply> fields = other.elements();
            seeds.add(node(fields.get(3).text(), Integer.parseInt(fields.get(5).text())));
        }
        List<ServerReply> address =
                sentinel.require("SENTINEL", "GET-MASTER-ADDR-BY-NAME", name).elements();
        return node(address.get(0).text(), Integer.parseInt(address.get(1).text()));
    }

    private List<SourceNode> cluster(NodeLink link) throws IOException {
        List<ServerReply> ranges = link.require("CLUSTER", "SLOTS").elements();
        List<SourceNode> primaries = primaries(ranges, link);
        requireServed(link.node(), primaries.stream().map(SourceNode::slots).reduce(SlotSet.empty(), SlotSet::union));
        ranges.stream()
                .flatMap(range -> range.elements().stream().skip(2))
                .map(entry -> parseNode(entry, link))
                .forEach(each -> seeds.add(node(each.host(), each.port())));
        return primaries;
    }

    private static List<SourceNode> primaries(List<ServerReply> ranges, NodeLink reporter) {
        Map<ShardNode, SlotSet> owners = new LinkedHashMap<>();
        for (ServerReply range : ranges) {
            List<ServerReply> parts = range.elements();
            SlotSet slots = SlotSet.of(new SlotRange(
                    (int) parts.get(0).integer(), (int) parts.get(1).integer()));
            owners.merge(parseNode(parts.get(2), reporter), slots, SlotSet::union);
        }
        return owners.entrySet().stream()
                .map(owner -> new SourceNode(owner.getKey(), owner.getValue(), true))
                .toList();
    }

    private static ShardNode parseNode(ServerReply entry, NodeLink reporter) {
        List<ServerReply> fields = entry.elements();
        String host = fields.get(0).text();
        // A server that does not know its own external address leaves the host empty.
        return new ShardNode(
                fields.get(2).text(),
                (host.isEmpty() || host.equals("?")) ? reporter.node().host() : host,
                (int) fields.get(1).integer());
    }

    /**
     * Throws if slots have lost their owner. A node that has left its cluster or has forgotten a primary would
     * otherwise let the import succeed without those keys.
     */
    private void requireServed(ShardNode reporter, SlotSet slots) throws IOException {
        if (slots.isEmpty()) {
            throw new IOException(
                    reporter + " knows no node that owns slots: import from a node that belongs to the cluster");
        }
        if (!slots.containsAll(served)) {
            throw new IOException(reporter + " no longer knows an owner of the slots " + served.minus(slots));
        }
        if (served.isEmpty() && !slots.equals(SlotSet.all())) {
            options.listener()
                    .accept(reporter + " knows no owner of the slots "
                            + SlotSet.all().minus(slots) + ", so their keys are not imported.");
        }
        served = slots;
    }
}
