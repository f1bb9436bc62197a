package io.slotkeeper.core.record;

/** Subjects that records of several kinds share; see {@link SlotMapRecord#subject}. */
public final class ProposalSubject {
    private ProposalSubject() {}

    /** Of everything that changes a window of an operation; of several windows, the first one's. */
    public static String window(long operation, int number) {
        return "window " + operation + " " + number;
    }

    /** Of everything that changes a shard's primary or state. */
    public static String shard(String id) {
        return "shard " + id;
    }

    /** How long the leases of a shard are. */
    public static String lease(String shard) {
        return "lease " + shard;
    }
}
