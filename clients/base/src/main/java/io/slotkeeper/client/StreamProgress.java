package io.slotkeeper.client;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How far a reader has come, over all connections: decides which frames are news.
 *
 * <p>The first frame of a connection may be a snapshot of any version: a coordinator that is merely behind sends none, so an older
 * one means that the cluster's record of versions began anew. After that, versions only grow. Thread-safe.
 */
final class StreamProgress {
    private final Set<String> nodes = new HashSet<>();
    private long version;
    private boolean fresh = true;
    /** Whether the nodes are named by the application, and none of their maps has come yet. */
    private boolean meant;

    /** What to do with a frame. */
    enum Verdict {
        /** It is the next one. */
        NEWS,
        /** It is known, or of a kind that this library does not know. */
        IGNORE,
        /** Something is missing before it: only a snapshot helps. */
        GAP,
        /** It is of another cluster than the application means. */
        STRANGE
    }

    /** After this version; -1 when a snapshot is wanted first. */
    StreamProgress(long since) {
        this.version = since;
    }

    /** The version to go on after, or -1. */
    synchronized long version() {
        return version;
    }

    /** A new connection begins. */
    synchronized void connected() {
        fresh = true;
    }

    /** What comes next is a snapshot. */
    synchronized void restart() {
        version = -1;
        nodes.clear();
    }

    /**
     * The application means the cluster that has these nodes.
     *
     * @return false if another one was followed until now
     */
    synchronized boolean expect(Collection<String> ids) {
        if (ids.isEmpty() || nodes.stream().anyMatch(ids::contains)) {
            return true;
        }
        boolean none = nodes.isEmpty();
        restart();
        nodes.addAll(ids);
        meant = true;
        return none;
    }

    /** Whether a cluster that was built anew would be another than the application means. */
    synchronized boolean isMeant() {
        return meant;
    }

    /** Judges a frame, and counts it if it is news. */
    synchronized Verdict judge(SlotFrame frame) {
        if (meant && !(frame.isSnapshot() && sameCluster(frame))) {
            return Verdict.STRANGE;
        }
        meant = false;
        boolean first = fresh;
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
        fresh = false;
        version = frame.version();
        nodes.addAll(idsOf(frame));
        return Verdict.NEWS;
    }

    /** Whether there is anything to compare another coordinator's map with. */
    synchronized boolean knowsNodes() {
        return !nodes.isEmpty();
    }

    /** Whether a map can be of the cluster that was followed until now: any node in common is enough. */
    synchronized boolean sameCluster(SlotFrame snapshot) {
        List<String> theirs = idsOf(snapshot);
        return nodes.isEmpty() || theirs.stream().anyMatch(nodes::contains);
    }

    private static List<String> idsOf(SlotFrame frame) {
        return frame.shards().stream().flatMap(Shard::nodes).map(Node::id).toList();
    }
}
