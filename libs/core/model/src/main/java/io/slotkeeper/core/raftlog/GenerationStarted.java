package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;

/**
 * Starts a new coordinator generation. A coordinator group commits this record when it takes over nodes whose agents
 * may have followed another group. Its commands then supersede those of all earlier groups; see
 * {@link io.slotkeeper.core.protocol.FencingToken}.
 *
 * @param generation the new generation, which is greater than any that the agents have seen
 */
public record GenerationStarted(long generation) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        long current = state.generation();
        require(
                generation > current,
                RejectReason.STALE_EPOCH,
                "coordinator generation " + current + " has already started");
        return ApplyOutcome.unpublished(state.withGeneration(generation));
    }
}
