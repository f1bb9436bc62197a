package io.slotkeeper.transfer.importer;

import java.util.List;

/** A place behind everything that the source had done at some moment. */
@FunctionalInterface
interface Checkpoint {
    /** How the cluster stands to it, from best to worst. */
    enum State {
        /** Everything before it is in the cluster. */
        REACHED,
        AHEAD,
        /** It is in another stream than the one that is followed, as after a restart of the source: waiting is of no use. */
        STALE
    }

    State state();

    /** Reached when all of them are. */
    static Checkpoint ofAll(List<Checkpoint> parts) {
        return () -> parts.stream().map(Checkpoint::state).max(State::compareTo).orElse(State.REACHED);
    }
}
