package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.ALREADY_PLANNED;
import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.NO_OPEN_ELECTION;
import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.STALE_EPOCH;
import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.STALE_OPERATION;
import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.UNKNOWN_NODE;
import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.UNKNOWN_SHARD;
import static io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason.WRONG_STATE;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The checks that log records share. A failed check throws {@link Rejected}, which {@link SlotMapRecord#applyTo} turns into the outcome. */
final class Preconditions {
    private Preconditions() {}

    /** A precondition of a record no longer holds. This is an expected outcome, so it has no stack trace. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1;

        final RejectReason reason;

        Rejected(RejectReason reason, String text) {
            super(text, null, false, false);
            this.reason = reason;
        }
    }

    static void require(boolean condition, RejectReason reason, String text) {
        if (!condition) {
            throw new Rejected(reason, text);
        }
    }

    static <T> T require(Optional<T> value, RejectReason reason, String text) {
        return value.orElseThrow(() -> new Rejected(reason, text));
    }

    static Shard requireShard(ClusterState state, String id) {
        return require(state.map().shard(id), UNKNOWN_SHARD, "there is no shard " + id);
    }

    static void requireActive(Shard shard) {
        require(
                shard.state() == ShardState.ACTIVE,
                WRONG_STATE,
                "shard " + shard.id() + " is " + shard.state().label());
    }

    static void requireActive(ClusterState state, String id, long epoch) {
        Shard shard = requireShard(state, id);
        require(shard.epoch() == epoch, STALE_EPOCH, "shard " + id + " is at epoch " + shard.epoch());
        requireActive(shard);
    }

    /** A promotion in progress relies on the slot ownership in its command, so that ownership must not change. */
    static void requireBothActive(ClusterState state, SlotMove move) {
        require(
                state.isShardIn(move.from(), ShardState.ACTIVE) && state.isShardIn(move.to(), ShardState.ACTIVE),
                WRONG_STATE,
                "shard " + move.from() + " or " + move.to() + " is not active");
    }

    /** Returns the shard, if it still has the epoch and the property that a decision was based on. */
    static Shard requireUnchanged(ClusterState state, String id, long epoch, Predicate<Shard> property) {
        return require(
                state.map().shard(id).filter(shard -> shard.epoch() == epoch && property.test(shard)),
                STALE_EPOCH,
                "shard " + id + " has just changed");
    }

    static Election requireElection(ClusterState state, String shard, long epoch) {
        Optional<Election> open = state.election(shard).filter(election -> election.epoch() == epoch);
        return require(open, NO_OPEN_ELECTION, "shard " + shard + " has no open election for epoch " + epoch);
    }

    static void requireNoElection(ClusterState state, OperationPlan plan) {
        require(!state.mustWaitForElection(plan), WRONG_STATE, "an affected shard is changing its primary; try again");
    }

    static void requireUnplanned(SlotMap map) {
        require(
                map.shards().isEmpty(),
                ALREADY_PLANNED,
                "the shards are already planned; the slot map is at version " + map.version());
    }

    static void requireRegistered(ClusterState state, List<Shard> shards, String text) {
        require(
                shards.stream()
                        .flatMap(Shard::nodes)
                        .allMatch(node -> state.nodes().containsKey(node.id())),
                UNKNOWN_NODE,
                text);
    }

    /** @param problem the rest of the rejection's text, after "operation ID" */
    static Operation requireOperation(ClusterState state, long id, Predicate<Operation> expected, String problem) {
        return require(
                state.operations().find(id).filter(expected), STALE_OPERATION, "operation " + id + " " + problem);
    }

    /** Returns the operation, if it has that batch in an expected state. */
    static Operation requireBatch(
            ClusterState state, long id, int batch, Predicate<SlotBatch.State> expected, String problem) {
        return requireOperation(state, id, operation -> operation.journal().hasBatch(batch, expected), problem);
    }
}
