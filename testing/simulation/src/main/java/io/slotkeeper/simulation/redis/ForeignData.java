package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.safety.ReplicationHistory;

/** Puts the data of an unrelated server on a node. That data has more keys, a higher offset and later elections. */
public final class ForeignData {

    private static final NodeId UNRELATED_SERVER = NodeId.ofAddress("unrelated", 6379);
    private static final long KEYS = 100_000;
    private static final long OFFSET = 1_000_000_000;
    private static final long ELECTION = 1000;

    private ForeignData() {}

    /**
     * Completes a full sync from that server. A node of a group still follows it afterwards.
     *
     * @param marked whether another Slotkeeper manages that server, and has written a history marker
     */
    public static void sync(FakeNode node, boolean marked) {
        if (node.isStandalone()) {
            node.follow(UNRELATED_SERVER);
        }
        node.onLinkUp();
        node.link.disconnect();
        node.drops++;
        load(node, marked);
        node.formerReplicationId = "";
        node.backlogFrom = node.offset;
        node.disk.save(node);
    }

    /** Replaces the files of a node that is down. */
    public static void replaceFiles(FakeNode node, boolean marked) {
        load(node, marked);
        node.disk.save(node);
    }

    private static void load(FakeNode node, boolean marked) {
        node.replicationId = FakeReplication.history(node.port, "foreign-" + node.starts);
        node.offset = OFFSET;
        ReplicationHistory history = marked
                ? ReplicationHistory.NONE.advancedTo(node.replicationId, OFFSET, ELECTION)
                : ReplicationHistory.NONE;
        node.load(new DataFile(Write.foreign(), KEYS, "", 0, history));
    }
}
