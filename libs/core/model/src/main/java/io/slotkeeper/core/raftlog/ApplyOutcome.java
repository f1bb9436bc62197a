package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.map.SlotMove;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of applying a committed record.
 *
 * @param state the new state, or the unchanged state if the record was rejected
 * @param delta the change to the slot map, if any
 * @param rejection the reason, if the record was rejected
 */
public record ApplyOutcome(ClusterState state, Optional<SlotMapDelta> delta, Optional<Rejection> rejection) {

    static ApplyOutcome unpublished(ClusterState state) {
        return new ApplyOutcome(state, Optional.empty(), Optional.empty());
    }

    /** Applies a change of the slot map, and publishes it. */
    static ApplyOutcome published(ClusterState state, SlotMapDelta delta) {
        return new ApplyOutcome(state.withMap(delta), Optional.of(delta), Optional.empty());
    }

    /** Replaces the given shards in the slot map, and publishes that change. */
    static ApplyOutcome published(ClusterState state, String cause, List<Shard> shards) {
        return published(state, new SlotMapDelta(state.map().version() + 1, cause, shards, List.of()));
    }

    /** Like {@link #published(ClusterState, String, List)}, but also publishes the migrations in progress. */
    static ApplyOutcome publishedWithMigrations(ClusterState state, String cause, List<Shard> shards) {
        Optional<List<SlotMove>> open = Optional.of(state.operations().openMigrations());
        return published(state, new SlotMapDelta(state.map().version() + 1, cause, shards, List.of(), open));
    }

    /** Appends a history event, which gets the new version of the slot map. */
    ApplyOutcome withHistory(
            long atMillis, String shard, RecordType event, String code, String text, Map<String, Long> stats) {
        return new ApplyOutcome(state.withHistory(atMillis, shard, event, code, text, stats), delta, rejection);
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
