package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.List;

/**
 * The target owns the slots of a window from now on: it holds all of their keys. The source and its replicas hold none, or,
 * when they were copied, the same ones: the source then changes none of them any more.
 *
 * @param operation whose window it is
 * @param window number of the window
 * @param keys keys that were moved
 * @param bytes their size as it was measured in memory
 */
public record WindowHandedOver(long operation, int window, long keys, long bytes) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.window(operation, window);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation, window, MoveWindow.State::mayTurnBack)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + operation + " has no open window " + window);
        }
        SlotMove move = current.journal().window(window).orElseThrow().move();
        Shard from = state.map().shard(move.from()).orElseThrow();
        Shard to = state.map().shard(move.to()).orElseThrow();
        if (from.state() != ShardState.ACTIVE || to.state() != ShardState.ACTIVE) {
            // What a promotion was told of the slots must stay true until it has ended.
            return ApplyOutcome.rejected(
                    state, RejectReason.WRONG_STATE, "shard " + from.id() + " or " + to.id() + " is not active");
        }
        if (!from.slots().union(to.slots()).containsAll(move.slots())) {
            // The source was lost meanwhile, and a third shard got them.
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "slots " + move.slots() + " are not of shard " + from.id() + " any more");
        }
        Operations next =
                state.operations().replace(current.withJournal(current.journal().handOver(window, keys, bytes)));
        return MapChange.published(
                state,
                next,
                "SLOTS_MOVED",
                List.of(
                        from.withSlots(from.slots().minus(move.slots())),
                        to.withSlots(to.slots().union(move.slots()))));
    }
}
