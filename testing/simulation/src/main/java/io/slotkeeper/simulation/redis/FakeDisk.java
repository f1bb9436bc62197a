package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;

/** The files of a node: what its next process begins with. */
public final class FakeDisk {
    /** What one moment's copy of the files holds. */
    private record Copy(DataFile dump, DataFile log) {}

    /** Whether the node writes down everything at once; otherwise it has what was saved. */
    private boolean appendOnly = true;

    private DataFile dump = DataFile.NOTHING;
    /** Of which the dump may hold keys. */
    private SlotSet dumped = SlotSet.empty();

    private Copy copy = new Copy(DataFile.NOTHING, DataFile.NOTHING);

    public void appendOnly(boolean yes) {
        appendOnly = yes;
    }

    /** A dump of what the node holds; it names the history if others have it too. */
    public void save(FakeNode node) {
        boolean named = node.role == NodeRole.PRIMARY ? node.hasBacklog() : node.link.mayGoOn;
        dump = new DataFile(
                node.data, node.keys, named ? node.replicationId : "", named ? node.offset : 0, node.lineage);
        dumped = node.role == NodeRole.PRIMARY || node.primarySlots == null ? node.slots : node.primarySlots;
    }

    /** The slots of which a process finds keys. */
    SlotSet slots(FakeNode node) {
        if (read(node).keys() == 0) {
            return SlotSet.empty();
        }
        return appendOnly ? node.slots : dumped;
    }

    /** What a process finds. An append-only file has everything, and names no history. */
    public DataFile read(FakeNode node) {
        return appendOnly ? log(node) : dump;
    }

    private static DataFile log(FakeNode node) {
        return new DataFile(node.data, node.keys, "", 0, node.lineage);
    }

    /** Somebody keeps a copy of the files. */
    public void backUp(FakeNode node) {
        copy = new Copy(dump, log(node));
    }

    /** Somebody puts the copy in the place of the files, while no process runs. */
    public void restore(FakeNode node) {
        dump = copy.dump();
        node.load(copy.log());
    }

    /** The files are gone. */
    void clear(FakeNode node) {
        dump = DataFile.NOTHING;
        node.load(DataFile.NOTHING);
    }
}
