package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.protocol.FileReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.safety.AofEnd;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The data files of a node, which its next process loads. */
public final class FakeDisk {
    /** A backup of the files. */
    private record Backup(DataFile rdb, DataFile aof) {}

    /** Whether the node persists every write to an AOF. Otherwise it restarts from its last RDB. */
    private boolean appendOnly = true;

    private DataFile rdb = DataFile.NOTHING;
    /** The slots that may have keys in the RDB. */
    private SlotSet rdbSlots = SlotSet.empty();

    /** Whether the AOF has {@code appendfsync always}. */
    private boolean syncsEveryWrite;

    /** The run IDs of the processes since which all have exited in order. */
    private final List<String> orderlyExits = new ArrayList<>();

    private boolean exitsInOrder;

    private Backup backup = new Backup(DataFile.NOTHING, DataFile.NOTHING);

    public void appendOnly(boolean enabled) {
        appendOnly = enabled;
    }

    public void syncEveryWrite() {
        syncsEveryWrite = true;
    }

    /** Saves the data of a process that is about to exit in order. */
    public void saveForShutdown(FakeNode node) {
        save(node);
        exitsInOrder = true;
    }

    void onExit(FakeNode node) {
        if (exitsInOrder) {
            orderlyExits.add(node.runId);
        } else {
            orderlyExits.clear();
        }
        exitsInOrder = false;
    }

    /** Drops writes from the end of a crashed node's AOF, unless it syncs every write. The last marker stays. */
    public void loseUnsyncedWrites(FakeNode node, int count) {
        for (int i = 0; i < count && !syncsEveryWrite && node.data != null && !node.data.isMarked(); i++) {
            node.data = node.data.before();
            node.keys = node.data == null ? 0 : Math.max(1, node.keys - 1);
        }
    }

    /** Returns what an agent finds out about the files. The number of a write stands for its distance from the marker. */
    public FileReport report(FakeNode node, boolean atRest) {
        return new FileReport(
                node.runId,
                appendOnly && syncsEveryWrite,
                orderlyExits,
                Optional.ofNullable(node.data)
                        .filter(data -> atRest && appendOnly)
                        .map(data -> new AofEnd(data.number(), 0)));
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

    /** Replaces the files with the backup. The node must be down. It then no longer claims that its files are complete (A19). */
    public void restore(FakeNode node) {
        syncsEveryWrite = false;
        orderlyExits.clear();
        rdb = backup.rdb();
        node.load(backup.aof());
    }

    /** Deletes the files. */
    void clear(FakeNode node) {
        rdb = DataFile.NOTHING;
        node.load(DataFile.NOTHING);
    }
}
