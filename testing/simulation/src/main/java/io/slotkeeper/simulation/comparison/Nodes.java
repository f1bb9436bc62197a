package io.slotkeeper.simulation.comparison;

import java.util.List;
import java.util.Optional;

/** Some nodes of one cluster that things are done to: real servers, or those of the simulator. */
interface Nodes extends AutoCloseable {
    /**
     * Does it, or finds that it cannot be done. A step about a process that is not there, or is there already, does nothing.
     *
     * @param number of the step, from 1: what a write writes
     * @return whether the node did not refuse it
     */
    boolean take(Step step, int number);

    /** What each node says now; empty for one that does not run or answer. */
    List<Optional<ServerState>> look();

    @Override
    void close();
}
