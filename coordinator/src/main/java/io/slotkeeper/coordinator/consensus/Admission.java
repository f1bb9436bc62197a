package io.slotkeeper.coordinator.consensus;

import java.util.List;
import java.util.Optional;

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
    void admit(Candidate candidate);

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

    /** The data directory of the coordinator that asks for admission. */
    interface Candidate {
        DirectoryState directoryState();

        /** Returns the name of the group that the directory belongs to, if any. */
        Optional<String> group();

        /** Returns the voters of that group, as last recorded in the directory. */
        List<Voter> voters();

        /**
         * Assigns the directory to a group. The change is on disk when this method returns.
         *
         * @param directoryState {@link DirectoryState#READY} or {@link DirectoryState#REPLACING}
         */
        void enter(String group, DirectoryState directoryState);

        /**
         * Records the address that another coordinator reports for itself. This address overrides the one in
         * {@code --peers}.
         */
        void recordAddress(String id, String address);

        /** Prepares the directory for joining a group under the given voter name. Deletes any existing log. */
        void join(String group, String name);
    }

    /** Returns the admission for a single coordinator, which has no peers to query. */
    static Admission alone(String group) {
        return candidate -> {
            if (candidate.directoryState() == DirectoryState.EMPTY) {
                candidate.enter(group, DirectoryState.READY);
            }
        };
    }
}
