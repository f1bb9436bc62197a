package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.List;
import java.util.function.Consumer;

/** The replicated log of the simulated coordinators. */
public interface FakeConsensus {
    /** Returns the state that results from all committed records. */
    ClusterState state();

    /** Returns the highest term in which a leader was elected. */
    long term();

    /** Returns all committed records, including those that the state machine rejected. */
    List<SlotMapRecord> records();

    /** Returns the coordinator that was elected last. It may be down, or unaware of its successor. */
    FakeCoordinator leader();

    /** Proposes a record. The proposer receives the outcome as an event. */
    void propose(FakeCoordinator proposer, SlotMapRecord record);

    /** Asks a quorum to confirm that no higher term exists. The callback receives true or false, or is never called. */
    void confirm(FakeCoordinator requester, long term, Consumer<Boolean> callback);

    /**
     * Called when the network has healed, so that a deposed leader learns of its successor. Only implementations in
     * which it does not find out by itself need this.
     */
    default void onNetworkHealed() {}
}
