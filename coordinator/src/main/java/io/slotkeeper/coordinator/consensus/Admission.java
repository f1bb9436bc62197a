package io.slotkeeper.coordinator.consensus;

/**
 * Decides, before the Raft log is opened, whether this coordinator may participate in its group. A group must never
 * count the vote of a coordinator that has lost the record of its earlier votes.
 */
@FunctionalInterface
public interface Admission {
    /**
     * Blocks until this coordinator may participate.
     *
     * @throws IllegalStateException if it must not participate; the message gives the reason and the remedy
     */
    void admit(DataDirectory candidate);

    /** The state of a coordinator according to its data directory. */
    enum DirectoryState {
        /** The directory is empty: the coordinator is new, or its data was lost. */
        EMPTY,
        /** The coordinator belongs to a group that is being formed, and has not voted yet. */
        READY,
        /**
         * The coordinator is not a voter yet. It is new, has changed its address, or replaces a coordinator whose disk
         * was lost.
         */
        REPLACING,
        /** The coordinator has participated in its group. */
        MEMBER
    }

    /** Returns the admission for a single coordinator, which has no peers to query. */
    static Admission alone(String group) {
        return candidate -> {
            if (candidate.directoryState() == DirectoryState.EMPTY) {
                candidate.enter(group);
            }
        };
    }
}
