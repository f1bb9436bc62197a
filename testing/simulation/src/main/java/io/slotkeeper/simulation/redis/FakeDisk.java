package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;

/** The data files of a node, which its next process loads. */
public final class FakeDisk {
    /** A backup of the files. */
    private record Copy(DataFile dump, DataFile log) {}

    /** Whether the node persists every write to an AOF. Otherwise it restarts from its last RDB. */
    private boolean appendOnly = true;

    private DataFile dump = DataFile.NOTHING;
    /** The slots that may have keys in the RDB. */
    private SlotSet dumped = SlotSet.empty();

    private Copy copy = new Copy(DataFile.NOTHING, DataFile.NOTHING);

    public void appendOnly(boolean yes) {
        appendOnly = yes;
    }

    /** Saves an RDB. It includes the replication ID and offset only if the node could use them for a partial resync. */
    public void save(FakeNode node) {
        boolean named = node.role == NodeRole.PRIMARY ? node.hasBacklog() : node.link.mayGoOn;
        dump = new DataFile(
                node.data, node.keys, named ? node.replicationId : "", named ? node.offset : 0, node.lineage);
        dumped = node.role == NodeRole.PRIMARY || node.primarySlots == null ? node.slots : node.primarySlots;
    }

    /** Returns the slots for which a starting process finds keys. */
    SlotSet slots(FakeNode node) {
        if (read(node).keys() == 0) {
            return SlotSet.empty();
        }
        return appendOnly ? node.slots : dumped;
    }

    /** Returns the file that a starting process loads. An AOF has all writes, but no replication ID. */
    public DataFile read(FakeNode node) {
        return appendOnly ? log(node) : dump;
    }

    private static DataFile log(FakeNode node) {
        return new DataFile(node.data, node.keys, "", 0, node.lineage);
    }

    /** Backs up the files. */
    public void backUp(FakeNode node) {
        copy = new Copy(dump, log(node));
    }

    /** Replaces the files with the backup. The node must be down. */
    public void restore(FakeNode node) {
        dump = copy.dump();
        node.load(copy.log());
    }

    /** Deletes the files. */
    void clear(FakeNode node) {
        dump = DataFile.NOTHING;
        node.load(DataFile.NOTHING);
    }
}
