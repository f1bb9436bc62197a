package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;

/** The data files of a node, which its next process loads. */
public final class FakeDisk {
    /** A backup of the files. */
    private record Backup(DataFile rdb, DataFile aof) {}

    /** Whether the node persists every write to an AOF. Otherwise it restarts from its last RDB. */
    private boolean appendOnly = true;

    private DataFile rdb = DataFile.NOTHING;
    /** The slots that may have keys in the RDB. */
    private SlotSet rdbSlots = SlotSet.empty();

    private Backup backup = new Backup(DataFile.NOTHING, DataFile.NOTHING);

    public void appendOnly(boolean enabled) {
        appendOnly = enabled;
    }

    /** Saves an RDB. It includes the replication ID and offset only if the node could use them for a partial resync. */
    public void save(FakeNode node) {
        boolean hasReplicationId = node.role == NodeRole.PRIMARY ? node.hasBacklog() : node.link.canPartialResync;
        rdb = new DataFile(
                node.data,
                node.keys,
                hasReplicationId ? node.replicationId : "",
                hasReplicationId ? node.offset : 0,
                node.history);
        rdbSlots = node.role == NodeRole.PRIMARY || node.primarySlots == null ? node.slots : node.primarySlots;
    }

    /** Returns the slots for which a starting process finds keys. */
    SlotSet slots(FakeNode node) {
        if (read(node).keys() == 0) {
            return SlotSet.empty();
        }
        return appendOnly ? node.slots : rdbSlots;
    }

    /** Returns the file that a starting process loads. An AOF has all writes, but no replication ID. */
    public DataFile read(FakeNode node) {
        return appendOnly ? aof(node) : rdb;
    }

    private static DataFile aof(FakeNode node) {
        return new DataFile(node.data, node.keys, "", 0, node.history);
    }

    /** Backs up the files. */
    public void backUp(FakeNode node) {
        backup = new Backup(rdb, aof(node));
    }

    /** Replaces the files with the backup. The node must be down. */
    public void restore(FakeNode node) {
        rdb = backup.rdb();
        node.load(backup.aof());
    }

    /** Deletes the files. */
    void clear(FakeNode node) {
        rdb = DataFile.NOTHING;
        node.load(DataFile.NOTHING);
    }
}
