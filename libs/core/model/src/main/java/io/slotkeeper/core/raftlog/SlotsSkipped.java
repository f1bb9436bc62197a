package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Leaves slots on their source shard, because they hold a big key and the operation's policy is to skip such slots.
 *
 * @param operation the id of the operation
 * @param move the skipped slots, with their source and planned target
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record SlotsSkipped(long operation, SlotMove move, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Operation current = require(
                state.operations().find(operation), RejectReason.STALE_OPERATION, "there is no operation " + operation);
        try {
            Operation next = current.withJournal(current.journal().skip(move));
            String text = "Slots " + move.slots() + " stay in shard " + move.from() + " because they hold big keys.";
            return ApplyOutcome.unpublished(state.withOperation(next)
                    .withHistory(atMillis, move.from(), type(), "BIG_KEY", text, Map.of("operation", operation)));
        } catch (IllegalArgumentException notPending) {
            throw new Preconditions.Rejected(RejectReason.STALE_OPERATION, notPending.getMessage());
        }
    }
}
