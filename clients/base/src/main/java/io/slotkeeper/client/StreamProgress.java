package io.slotkeeper.client;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks a reader's position in the stream across connections, and decides which frames to deliver. Thread-safe.
 *
 * <p>The first frame of a connection may be a snapshot of any version. A coordinator that is merely behind sends no
 * snapshot, so an older version means that the cluster's version numbering has restarted. After the first frame,
 * versions only increase.
 */
final class StreamProgress {
    private final Set<String> nodes = new HashSet<>();
    private long version;
    private boolean newConnection = true;
    /** Whether the application has named the expected nodes, and no map with any of them has arrived yet. */
    private boolean awaitingExpectedCluster;

    /** The decision about a frame. */
    enum Verdict {
        /** The frame is the next one and must be delivered. */
        DELIVER,
        /** The frame is a duplicate, or has a type that this library does not know. */
        IGNORE,
        /** Earlier frames are missing, so a snapshot is needed. */
        GAP,
        /** The frame belongs to a different cluster than the application expects. */
        OTHER_CLUSTER
    }

    /** Starts after the given version, or with a snapshot if the version is -1. */
    StreamProgress(long since) {
        this.version = since;
    }

    /** Returns the version after which to resume, or -1 if a snapshot is needed. */
    synchronized long version() {
        return version;
    }

    /** Records that a new connection is starting. */
    synchronized void connected() {
        newConnection = true;
    }

    /** Forgets the position, so that the next connection starts with a snapshot. */
    synchronized void restart() {
        version = -1;
        nodes.clear();
    }

    /**
     * Records that the application expects the cluster with these nodes.
     *
     * @return false if the stream has been following another cluster
     */
    synchronized boolean expect(Collection<String> ids) {
        if (ids.isEmpty() || nodes.stream().anyMatch(ids::contains)) {
            return true;
        }
        boolean none = nodes.isEmpty();
        restart();
        nodes.addAll(ids);
        awaitingExpectedCluster = true;
        return none;
    }

    /**
     * Returns whether the stream is still waiting for the cluster that the application expects, so that it must not
     * follow a rebuilt one.
     */
    synchronized boolean isAwaitingExpectedCluster() {
        return awaitingExpectedCluster;
    }

    /** Decides about a frame, and advances the position if the frame must be delivered. */
    synchronized Verdict advance(SlotFrame frame) {
        if (awaitingExpectedCluster && !(frame.isSnapshot() && isSameCluster(frame))) {
            return Verdict.OTHER_CLUSTER;
        }
        awaitingExpectedCluster = false;
        boolean first = newConnection;
        if (frame.isSnapshot()) {
            if (!first && frame.version() < version) {
                return Verdict.IGNORE;
            }
            nodes.clear();
        } else if (!frame.isChange() || frame.version() <= version) {
            return Verdict.IGNORE;
        } else if (version < 0 || frame.version() != version + 1) {
            return Verdict.GAP;
        }
        newConnection = false;
        version = frame.version();
        nodes.addAll(idsOf(frame));
        return Verdict.DELIVER;
    }

    /** Returns whether any node IDs are known with which another coordinator's map can be compared. */
    synchronized boolean knowsNodes() {
        return !nodes.isEmpty();
    }

    /**
     * Returns whether a snapshot may belong to the cluster that the stream has been following. One common node is
     * enough.
     */
    synchronized boolean isSameCluster(SlotFrame snapshot) {
        List<String> theirs = idsOf(snapshot);
        return nodes.isEmpty() || theirs.stream().anyMatch(nodes::contains);
    }

    private static List<String> idsOf(SlotFrame frame) {
        return frame.shards().stream().flatMap(Shard::nodes).map(Node::id).toList();
    }
}
