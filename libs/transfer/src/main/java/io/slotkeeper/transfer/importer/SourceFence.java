package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the source refuse writes by setting {@code min-replicas-to-write} to more replicas than it has. The previous
 * settings are read first, so that a later run can restore them.
 *
 * <p>If Slotkeeper manages the source, its leader would mistake the usual value for one of its own fences and lift it.
 * Such a source gets {@link FenceValue#CUT_OVER} instead. Its replicas get that value too, which keeps the source
 * fenced after a switchover or failover.
 */
final class SourceFence implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFence.class);
    private static final String MIN_REPLICAS_SETTING = "min-replicas-to-write";
    private static final String MAX_LAG_SETTING = "min-replicas-max-lag";
    private static final String FENCE_REPLICA_COUNT = "255";
    private static final String FENCE_MAX_LAG_SECONDS = "10";
    private static final Pattern REPLICA = Pattern.compile("(?m)^slave[0-9]+:ip=([^,]+),port=([1-9][0-9]{0,4}),");
    /**
     * How long a managed source is watched. An agent reads the settings about once a second, so the agent or its leader
     * would undo the fence within this time.
     */
    private static final long MANAGED_WATCH_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long POLL_MILLIS = 50;
    private static final String AGENT_CONNECTION = " name=slotkeeper-agent ";

    private final Map<ShardNode, String> previousValues = new LinkedHashMap<>();
    /** The servers whose {@code min-replicas-max-lag} is 0. That disables the fence, so it is raised meanwhile. */
    private final Set<ShardNode> zeroMaxLag = new HashSet<>();

    private final Set<ShardNode> managed = new HashSet<>();
    private final List<ShardNode> primaries = new ArrayList<>();
    private State state = State.OPEN;
    private final NodeAccess access;
    private final Map<ShardNode, NodeLink> links = new HashMap<>();
    private final Map<ShardNode, String> runIds = new HashMap<>();

    private enum State {
        OPEN,
        TEMPORARY,
        PERMANENT
    }

    private SourceFence(NodeAccess access) {
        this.access = access;
    }

    /** Throws unless every server lets the import change its settings. No setting is changed. */
    static void requirePossible(List<SourceNode> nodes, NodeAccess access) throws IOException {
        for (SourceNode node : nodes) {
            try (NodeLink link = NodeLink.open(node.address(), access)) {
                String lag = link.ask("CONFIG", "GET", MAX_LAG_SETTING).configValue();
                if (lag.isEmpty()
                        || link.ask("CONFIG", "SET", MAX_LAG_SETTING, lag).isError()) {
                    throw configRefused(node.address());
                }
            }
        }
    }

    private static IOException configRefused(ShardNode node) {
        return new IOException(node + " refuses CONFIG, so the cutover cannot make it refuse writes. Add"
                + " --writers-stopped, and stop all of its writers yourself before you confirm the cutover");
    }

    /**
     * Prepares a fence for these primaries by reading their current settings.
     *
     * @param listener receives a warning for each replica that cannot be fenced
     * @throws IOException if a primary cannot be fenced
     */
    static SourceFence prepare(List<SourceNode> nodes, NodeAccess access, Consumer<String> listener)
            throws IOException {
        SourceFence fence = new SourceFence(access);
        try {
            for (SourceNode node : nodes) {
                if (isManaged(node, fence.link(node.address()))) {
                    fence.managed.add(node.address());
                    fence.addReplicasOf(node.address(), listener);
                }
                fence.add(node.address());
                fence.primaries.add(node.address());
            }
            return fence;
        } catch (IOException e) {
            fence.close();
            throw e;
        }
    }

    private void addReplicasOf(ShardNode primary, Consumer<String> listener) throws IOException {
        ServerReply replication = require(primary, "INFO", "replication");
        Matcher found = REPLICA.matcher(replication.text());
        while (found.find()) {
            ShardNode replica = new ShardNode("", found.group(1), Integer.parseInt(found.group(2)));
            try {
                // Seen from this host, the address may belong to another server.
                String replicationId = require(replica, "INFO", "replication").infoField("master_replid");
                if (!replicationId.equals(replication.infoField("master_replid"))) {
                    throw new IOException("the server at that address does not replicate " + primary);
                }
                add(replica);
                managed.add(replica);
            } catch (IOException e) {
                listener.accept("Replica " + replica + " cannot be fenced (" + e.getMessage()
                        + "). It will accept writes if it is promoted.");
            }
        }
    }

    /**
     * Recognizes a server that Slotkeeper manages. In a cluster, Slotkeeper turns off the server's own failover. In a group it changes no telling setting, so either
     * of two signs counts: the history marker, which needs Redis 7, and the agent's connection, which may be down.
     */
    static boolean isManaged(SourceNode node, NodeLink link) throws IOException {
        if (node.clustered()) {
            return link.ask("CONFIG", "GET", "cluster-replica-no-failover")
                    .configValue()
                    .equals("yes");
        }
        return !link.ask("FUNCTION", "LIST", "LIBRARYNAME", HistoryMarker.LIBRARY)
                        .elements()
                        .isEmpty()
                || link.ask("CLIENT", "LIST", "TYPE", "normal").text().contains(AGENT_CONNECTION);
    }

    private void add(ShardNode node) throws IOException {
        NodeLink link = link(node);
        String current = link.ask("CONFIG", "GET", MIN_REPLICAS_SETTING).configValue();
        if (current.isEmpty()) {
            throw configRefused(node);
        }
        if (link.ask("CONFIG", "GET", MAX_LAG_SETTING).configValue().equals("0")) {
            zeroMaxLag.add(node);
        }
        previousValues.put(node, current);
    }

    /** Recreates a fence from the results of {@link #previousSettings} and {@link #zeroMaxLagServers}. */
    static SourceFence of(Map<String, String> previousSettings, List<String> zeroMaxLagServers, NodeAccess access) {
        SourceFence fence = new SourceFence(access);
        previousSettings.forEach((address, value) -> {
            int colon = address.lastIndexOf(':');
            ShardNode node =
                    new ShardNode("", address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
            fence.previousValues.put(node, value);
            if (zeroMaxLagServers.contains(address)) {
                fence.zeroMaxLag.add(node);
            }
        });
        return fence;
    }

    /** Returns the previous {@code min-replicas-to-write} of each server, by address. */
    Map<String, String> previousSettings() {
        Map<String, String> previousSettings = new LinkedHashMap<>();
        previousValues.forEach((node, value) -> previousSettings.put(node.toString(), value));
        return previousSettings;
    }

    /** Returns the addresses of the servers whose previous {@code min-replicas-max-lag} is 0. */
    List<String> zeroMaxLagServers() {
        return zeroMaxLag.stream().map(ShardNode::toString).sorted().toList();
    }

    /**
     * Fences all servers; they accept no write once this method returns. A timer lifts the fence after the given time,
     * even if the caller is blocked, unless {@link #makePermanent} is called first.
     */
    synchronized void fenceFor(long nanos) throws IOException {
        state = State.TEMPORARY;
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(this::expire);
        for (ShardNode node : previousValues.keySet()) {
            set(node, managed.contains(node) ? Integer.toString(FenceValue.CUT_OVER) : FENCE_REPLICA_COUNT);
            setMaxLagIfZeroBefore(node, FENCE_MAX_LAG_SECONDS);
        }
    }

    private synchronized void expire() {
        try {
            if (isActive()) {
                lift();
            }
        } catch (IOException e) {
            // The caller notices that the fence has expired, and lifts it again.
            LOG.debug("Could not lift the expired fence; the source may still refuse writes", e);
        }
    }

    /** Returns whether the temporary fence is in place and has not expired. */
    synchronized boolean isActive() {
        return state == State.TEMPORARY;
    }

    /** Makes the fence permanent. Returns false if it has already expired. */
    synchronized boolean makePermanent() {
        if (isActive()) {
            state = State.PERMANENT;
        }
        return state == State.PERMANENT;
    }

    /**
     * Checks that the primaries refuse writes, by the same rule that they apply themselves. A managed source is watched
     * for a few seconds.
     *
     * @throws IOException if a primary accepts writes
     */
    void requireWritesRefused() throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            for (ShardNode node : primaries) {
                requireWritesRefused(node);
            }
            if (managed.isEmpty() || System.nanoTime() - startNanos > MANAGED_WATCH_NANOS) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    private synchronized void requireWritesRefused(ShardNode node) throws IOException {
        String setting = require(node, "CONFIG", "GET", MIN_REPLICAS_SETTING).configValue();
        long required = setting.matches("[0-9]{1,9}") ? Long.parseLong(setting) : 0;
        if (managed.contains(node) && FenceValue.isFence(setting)) {
            required = FenceValue.requiredReplicas(setting);
        }
        long replicas = require(node, "INFO", "replication").infoNumber("min_slaves_good_slaves");
        if (required < FenceValue.CUT_OVER
                || replicas >= required
                || require(node, "CONFIG", "GET", MAX_LAG_SETTING).configValue().equals("0")) {
            throw new IOException(node + " accepts writes again, because something has reset its "
                    + MIN_REPLICAS_SETTING + ". Prevent that, or stop all writers and add --writers-stopped");
        }
    }

    /**
     * Restores the previous settings, so that the servers accept writes again.
     *
     * @throws IOException if a server could not be updated; all other servers have been updated
     */
    synchronized void lift() throws IOException {
        state = State.OPEN;
        List<IOException> failures = new ArrayList<>();
        for (Map.Entry<ShardNode, String> node : previousValues.entrySet()) {
            try {
                set(node.getKey(), node.getValue());
                setMaxLagIfZeroBefore(node.getKey(), "0");
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    private void set(ShardNode node, String replicas) throws IOException {
        require(node, "CONFIG", "SET", MIN_REPLICAS_SETTING, replicas);
    }

    private void setMaxLagIfZeroBefore(ShardNode node, String seconds) throws IOException {
        if (zeroMaxLag.contains(node)) {
            require(node, "CONFIG", "SET", MAX_LAG_SETTING, seconds);
        }
    }

    /**
     * Returns the connection to a server.
     *
     * @throws IOException if the server has restarted since its first connection; it may now have a boot guard, which a
     *     lifted fence would remove
     */
    private NodeLink link(ShardNode node) throws IOException {
        NodeLink link = links.get(node);
        if (link == null) {
            link = NodeLink.open(node, access).prepare(opened -> {
                String runId = SourceHistory.runId(opened);
                if (!runIds.computeIfAbsent(node, first -> runId).equals(runId)) {
                    throw new IOException(node + " has restarted during the cutover");
                }
            });
            links.put(node, link);
        }
        return link;
    }

    /**
     * Runs an idempotent command, and repeats it once if the server has closed the connection. A switchover of a group
     * closes all client connections of the old primary, whose fence must still be checked or lifted afterwards.
     */
    private ServerReply require(ShardNode node, String... words) throws IOException {
        NodeLink link = link(node);
        try {
            return link.require(words);
        } catch (RefusedByNodeException | SocketTimeoutException e) {
            throw e;
        } catch (IOException e) {
            links.remove(node).close();
            return link(node).require(words);
        }
    }

    @Override
    public synchronized void close() {
        links.values().forEach(NodeLink::close);
    }
}
