package io.slotkeeper.simulation.comparison;

import java.util.List;
import java.util.Optional;

/** The nodes of one cluster that a schedule acts on: either real servers or simulated nodes. */
interface Nodes extends AutoCloseable {
    /**
     * Performs a step. Does nothing if the node's process is not in the state that the step requires.
     *
     * @param number the number of the step, from 1; a write uses it in its key
     * @return whether the node accepted the step
     */
    boolean perform(Step step, int number);

    /** Returns the current state of each node; empty for a node that is down or does not answer. */
    List<Optional<ServerState>> readStates();

    @Override
    void close();
}
