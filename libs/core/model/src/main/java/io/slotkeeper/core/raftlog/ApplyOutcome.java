package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.SlotMapDelta;
import java.util.Optional;

/**
 * The result of applying a committed record.
 *
 * @param state the new state, or the unchanged state if the record was rejected
 * @param delta the change to the slot map, if any
 * @param rejection the reason, if the record was rejected
 */
public record ApplyOutcome(ClusterState state, Optional<SlotMapDelta> delta, Optional<Rejection> rejection) {
    static ApplyOutcome changed(ClusterState state, SlotMapDelta delta) {
        return new ApplyOutcome(state, Optional.of(delta), Optional.empty());
    }

    static ApplyOutcome unpublished(ClusterState state) {
        return new ApplyOutcome(state, Optional.empty(), Optional.empty());
    }

    static ApplyOutcome rejected(ClusterState state, RejectReason reason, String text) {
        return new ApplyOutcome(state, Optional.empty(), Optional.of(new Rejection(reason, text)));
    }

    /**
     * The reason why a record was rejected.
     *
     * @param reason the stable reason code
     * @param text a one-sentence explanation for the operator
     */
    public record Rejection(RejectReason reason, String text) {}

    /** The preconditions that may no longer hold when a record is applied. */
    public enum RejectReason {
        ALREADY_INITIALIZED,
        UNKNOWN_SHARD,
        UNKNOWN_NODE,
        STALE_EPOCH,
        NO_OPEN_ELECTION,
        WRONG_STATE,
        NOT_A_REPLICA,
        ALREADY_PLANNED,
        STALE_OPERATION,
        SLOT_NOT_OWNED
    }
}
