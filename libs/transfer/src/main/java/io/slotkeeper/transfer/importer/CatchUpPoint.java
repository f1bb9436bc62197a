package io.slotkeeper.transfer.importer;

/** A position that lies after all writes that the source had executed at some moment. */
@FunctionalInterface
interface CatchUpPoint {
    /** The cluster's progress towards the checkpoint, from best to worst. */
    enum State {
        /** All writes before the checkpoint are in the cluster. */
        REACHED,
        AHEAD,
        /**
         * The checkpoint is not in the stream that is being followed, for example after a restart of the source. It
         * will never be reached.
         */
        STALE
    }

    State state();
}
