package io.slotkeeper.core.raftlog;

/** Builds the subjects that several record types share; see {@link SlotMapRecord#subject}. */
public final class ProposalSubject {
    private ProposalSubject() {}

    /** Returns the subject of records that change a slot batch. A record about several batches uses the first one. */
    public static String batch(long operation, int number) {
        return "window " + operation + " " + number;
    }

    /** Returns the subject of records that change a shard's primary or state. */
    public static String shard(String id) {
        return "shard " + id;
    }

    /** Returns the subject of records that change who takes part in a shard's lease. */
    public static String lease(String shard) {
        return "lease " + shard;
    }

    /** Returns the subject of a shard's in-sync set. */
    public static String inSyncSet(String shard) {
        return "in-sync " + shard;
    }
}
