package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/**
 * Simulates replication. A connecting replica gets a partial resync if it shares the primary's replication history and
 * the backlog contains its offset. Otherwise it gets a full sync, which overwrites all its data, unless the primary
 * blocks full syncs.
 *
 * <ul>
 *   <li>A node that starts empty or from an AOF has a new replication ID, offset 0 and no backlog.
 *   <li>A replica that starts from an RDB keeps the RDB's replication ID. A primary gets a new ID that continues it.
 *   <li>A node without a backlog gets a new ID when its first replica connects, so no partial resync is possible.
 *   <li>A promoted replica gets a new ID that continues the old one.
 *   <li>A demoted primary requests a partial resync of its own history.
 *   <li>A replica accepts sub-replicas while its own link is up, and drops them when its ID changes.
 *   <li>On Redis 6.2, a replica loses its backlog and its partial resync state, and drops its own replicas, when a full
 *       sync starts or when its primary exits while it waits for one.
 * </ul>
 */
final class FakeReplication {
    /** A node that has never had a replica keeps no replication backlog. */
    static final long NO_BACKLOG = Long.MAX_VALUE;

    private final VirtualTime time;
    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes;
    private final List<FakeNode> all;
    private final FakeAcknowledgments acknowledgments;
    private Release release = Release.REDIS_7_0;
    private long lagMicros;
    private long histories = 1;
    private FakeRedisCluster.Listener listener = new FakeRedisCluster.Listener() {};

    FakeReplication(
            VirtualTime time,
            BiPredicate<FakeNode, FakeNode> connected,
            Map<NodeId, FakeNode> nodes,
            List<FakeNode> all) {
        this.time = time;
        this.connected = connected;
        this.nodes = nodes;
        this.all = all;
        this.acknowledgments = new FakeAcknowledgments(time, all);
    }

    FakeAcknowledgments acknowledgments() {
        return acknowledgments;
    }

    void release(Release other) {
        release = other;
    }

    void listen(FakeRedisCluster.Listener other) {
        listener = other;
    }

    /** Sets the replication lag. */
    void lag(long micros) {
        lagMicros = micros;
    }

    long lagMicros() {
        return lagMicros;
    }

    /** Loads the data files of a starting process. */
    void load(FakeNode node) {
        DataFile file = node.disk.read(node);
        node.load(file);
        node.link.reset();
        node.stuckSinceNanos = OptionalLong.empty();
        node.holdsLoadedData = node.role == NodeRole.PRIMARY;
        beginHistory(node, "");
        node.offset = 0;
        node.backlogFrom = NO_BACKLOG;
        if (file.replicationId().isEmpty()) {
            return;
        }
        if (node.role == NodeRole.REPLICA) {
            node.offset = file.offset();
            node.link.canPartialResync = true;
            node.replicationId = file.replicationId();
        } else if (release.isAtLeast(Release.REDIS_7_0)) {
            node.offset = file.offset();
            node.formerReplicationId = file.replicationId();
            node.formerEnd = file.offset();
            node.backlogFrom = file.offset();
        }
    }

    private void beginHistory(FakeNode node, String former) {
        histories++;
        node.formerReplicationId = former;
        node.formerEnd = node.offset;
        node.replicationId = history(node.port, Long.toString(histories));
    }

    /** Returns a new replication ID: hex digits, like a real ID, followed by a readable suffix for traces. */
    static String history(int port, String suffix) {
        String words = "history-" + port + "-" + suffix;
        String digits = Integer.toHexString(words.hashCode());
        return "0".repeat(12 - digits.length()) + digits + "-" + words;
    }

    /** Turns a replica into a primary. */
    void promote(FakeNode node) {
        beginHistory(node, node.replicationId);
        node.link.reset();
        node.drops++;
    }

    /**
     * Prepares a primary for becoming a replica. On Redis 6.2 it drops its own replicas, which affects those that are
     * still connected.
     */
    void demote(FakeNode primary) {
        all.stream()
                .filter(replica -> replica.link.connectsLate && replica.link.waiting && isConnected(replica, primary))
                .forEach(this::discardBacklog);
    }

    /** Applies {@code REPLICAOF} to the node's own replicas. Only Redis 6.2 disconnects them at once. */
    void redirect(FakeNode node) {
        node.drops += release == Release.REDIS_6_2 ? 1 : 0;
    }

    /** Prepares a replica for replicating the primary of another shard. */
    void changeShard(FakeNode replica) {
        if (release == Release.REDIS_8) {
            replica.load(DataFile.NOTHING);
        } else if (release == Release.VALKEY) {
            replica.link.canPartialResync = false;
            replica.offset = 0;
        }
    }

    void onWrite(FakeNode node, long bytes) {
        if (node.backlogFrom != NO_BACKLOG) {
            node.offset += bytes;
        }
    }

    void replicate() {
        for (FakeNode replica : all) {
            if (replica.up && replica.role == NodeRole.REPLICA) {
                FakeNode primary = replica.primary.isPresent() ? nodes.get(replica.primary.get()) : null;
                boolean primaryDown = primary == null || !primary.up;
                // A link that is cut, or whose other end hangs, still appears to be up for a long time.
                boolean sends = !primaryDown && !primary.hung && connected.test(replica, primary);
                if (!replica.hung && (primaryDown || sends)) {
                    replicate(replica, primary);
                } else if (sends
                        && isConnected(replica, primary)
                        && (replica.link.up || tryFullSync(replica, primary))) {
                    send(replica, primary);
                }
            }
        }
    }

    /** Applies the replication stream that was buffered while the replica hung. */
    void readBuffered(FakeNode replica) {
        replica.unread
                .stream
                .filter(stream -> replica.link.up && stream.link() == replica.link.number)
                .ifPresent(stream -> apply(replica, stream));
        replica.unread.stream = Optional.empty();
    }

    private void dropLink(FakeNode replica) {
        if (replica.link.waiting) {
            discardBacklog(replica);
        }
        replica.link.disconnect();
    }

    private void discardBacklog(FakeNode replica) {
        if (release == Release.REDIS_6_2) {
            replica.link.canPartialResync = false;
            replica.backlogFrom = NO_BACKLOG;
            replica.drops++;
        }
    }

    private void replicate(FakeNode replica, FakeNode primary) {
        if (primary == null || !primary.up) {
            dropLink(replica);
            return;
        }
        if (!isConnected(replica, primary)) {
            dropLink(replica);
            if (replica.link.authFails || (primary.role == NodeRole.REPLICA && !primary.link.up)) {
                return;
            }
            connect(replica, primary);
        }
        if (replica.link.up || tryFullSync(replica, primary)) {
            replica.link.lastAckNanos = time.nanos();
            send(replica, primary);
            acknowledgments.send(replica, primary);
        }
    }

    private void send(FakeNode replica, FakeNode primary) {
        boolean hasAll =
                replica.data == primary.data && replica.keys == primary.keys && replica.offset == primary.offset;
        if (replica.link.frozen || hasAll) {
            return;
        }
        long micros = lagMicros + replica.link.extraLagMicros;
        if (micros == 0 && !replica.link.streaming) {
            receive(replica, new Stream(primary, replica.link.number));
        } else if (!replica.link.streaming) {
            replica.link.streaming = true;
            Stream stream = new Stream(primary, replica.link.number);
            time.after(micros, () -> arrive(replica, primary, stream));
        }
    }

    /**
     * Returns whether the replica receives the primary's replication stream, over a link between their current
     * processes.
     */
    static boolean isLinked(FakeNode replica, FakeNode primary) {
        return replica.link.up && isConnected(replica, primary);
    }

    static boolean isConnected(FakeNode replica, FakeNode primary) {
        return (replica.link.up || replica.link.waiting || replica.link.inFullSync)
                && replica.follows(primary)
                && replica.link.primaryRunId.equals(primary.runId)
                && replica.link.drops == primary.drops;
    }

    private void connect(FakeNode replica, FakeNode primary) {
        replica.link.primaryRunId = primary.runId;
        replica.link.drops = primary.drops;
        replica.link.number++;
        replica.link.connectedNanos = time.nanos();
        replica.link.streaming = false;
        if (primary.backlogFrom == NO_BACKLOG) {
            beginHistory(primary, "");
            primary.backlogFrom = primary.offset;
        }
        if (canPartialResync(replica, primary)) {
            partialResync(replica, primary);
            replica.onLinkUp();
        } else {
            replica.link.waiting = true;
        }
    }

    /**
     * Starts or completes the full sync that a replica is waiting for, unless full syncs are blocked. Returns whether
     * the sync has completed.
     */
    private boolean tryFullSync(FakeNode replica, FakeNode primary) {
        if (primary.fullSyncsStall && primary.data != null) {
            boolean late = replica.link.connectsLate && replica.link.connectedNanos == time.nanos();
            if (replica.link.waiting && !late && !primary.blocksFullSyncs() && !isStuck(primary)) {
                // The replica loses its partial resync state, but keeps its data until the full sync completes.
                replica.link.waiting = false;
                replica.link.inFullSync = true;
                replica.holdsLoadedData = false;
                primary.stuckSinceNanos = OptionalLong.of(time.nanos());
                replica.link.canPartialResync = false;
                discardBacklog(replica);
            }
            return false;
        }
        if (replica.link.waiting && primary.blocksFullSyncs()) {
            return false;
        }
        fullSync(replica, primary);
        replica.onLinkUp();
        replica.disk.save(replica);
        return true;
    }

    /**
     * Returns whether the primary's child process is stuck in an earlier full sync, so that the next sync has to wait.
     * Only Valkey ends the child when its last replica disconnects.
     */
    boolean isStuck(FakeNode primary) {
        return primary.stuckSinceNanos.orElse(Long.MAX_VALUE) < time.nanos()
                && (release != Release.VALKEY
                        || all.stream()
                                .anyMatch(other -> other.up && other.link.inFullSync && isConnected(other, primary)));
    }

    private static boolean canPartialResync(FakeNode replica, FakeNode primary) {
        boolean same = replica.replicationId.equals(primary.replicationId)
                || (replica.replicationId.equals(primary.formerReplicationId) && replica.offset <= primary.formerEnd);
        return replica.link.canPartialResync
                && same
                && replica.offset >= primary.backlogFrom
                && replica.offset <= primary.offset;
    }

    private static void partialResync(FakeNode replica, FakeNode primary) {
        if (!replica.replicationId.equals(primary.replicationId)) {
            replica.formerReplicationId = replica.replicationId;
            replica.formerEnd = replica.offset;
            replica.replicationId = primary.replicationId;
            replica.drops++;
        }
        if (replica.backlogFrom == NO_BACKLOG) {
            replica.backlogFrom = replica.offset;
        }
    }

    private void fullSync(FakeNode replica, FakeNode primary) {
        if (!Write.holds(primary.data, replica.data)) {
            listener.onOverwrite(primary, replica);
        }
        replica.replicationId = primary.replicationId;
        replica.formerReplicationId = "";
        replica.drops++;
        replica.data = primary.data;
        replica.keys = primary.keys;
        replica.history = primary.history;
        replica.offset = primary.offset;
        replica.backlogFrom = primary.offset;
    }

    /** The state that a primary had sent at one moment, over one connection of the replica. */
    record Stream(String runId, int link, Write data, long keys, ReplicationHistory history, long offset) {
        Stream(FakeNode primary, int link) {
            this(primary.runId, link, primary.data, primary.keys, primary.history, primary.offset);
        }
    }

    /** Delivers lagging replication data. Data that is in flight is lost if the primary dies or is cut off. */
    private void arrive(FakeNode replica, FakeNode primary, Stream stream) {
        if (replica.link.number != stream.link()) {
            return;
        }
        replica.link.streaming = false;
        boolean follows = replica.up
                && replica.role == NodeRole.REPLICA
                && replica.primary.equals(Optional.of(primary.id))
                && !replica.link.frozen;
        boolean sends = primary.up && primary.runId.equals(stream.runId()) && connected.test(replica, primary);
        if (follows && sends && isLinked(replica, primary)) {
            receive(replica, stream);
            if (!replica.hung) {
                replicate(replica, primary);
            }
        }
    }

    private static void receive(FakeNode replica, Stream stream) {
        if (replica.hung) {
            replica.unread.stream = Optional.of(stream);
        } else {
            apply(replica, stream);
        }
    }

    private static void apply(FakeNode replica, Stream stream) {
        replica.data = stream.data();
        replica.keys = stream.keys();
        replica.history = stream.history();
        replica.offset = stream.offset();
    }
}
