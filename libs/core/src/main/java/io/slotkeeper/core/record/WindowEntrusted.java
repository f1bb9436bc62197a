package io.slotkeeper.core.record;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.stream.Stream;

/**
 * Lets the servers move a batch themselves, by atomic slot migration. From this record on, the target may own the slots
 * at any moment. The primaries of both shards are therefore not replaced until the batch is handed over or falls back
 * to copying.
 *
 * @param operation the id of the operation
 * @param window the batch number
 */
public record WindowEntrusted(long operation, int window) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.window(operation, window);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation, window, MoveWindow.State.OPEN::equals)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + operation + " has no open batch " + window);
        }
        SlotMove move = current.journal().window(window).orElseThrow().move();
        if (!Stream.of(move.from(), move.to()).allMatch(shard -> isActive(state, shard))) {
            return ApplyOutcome.rejected(
                    state, RejectReason.WRONG_STATE, "shard " + move.from() + " or " + move.to() + " is not active");
        }
        return ApplyOutcome.unpublished(state.withOperations(
                state.operations().replace(current.withJournal(current.journal().entrust(window)))));
    }

    private static boolean isActive(ClusterState state, String shard) {
        return state.map()
                .shard(shard)
                .filter(s -> s.state() == ShardState.ACTIVE)
                .isPresent();
    }
}
