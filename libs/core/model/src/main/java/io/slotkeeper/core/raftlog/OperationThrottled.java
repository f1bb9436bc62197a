package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the throttle of an operation.
 *
 * @param id the id of the operation
 * @param keysPerSecond the maximum number of keys to move per second; 0 for no limit
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record OperationThrottled(long id, long keysPerSecond, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Optional<Operation> live = state.operations().find(id).filter(Operation::isLive);
        Operation operation =
                require(live, RejectReason.STALE_OPERATION, "there is no operation " + id + " in progress");
        Operation tuned = operation.withSettings(operation.settings().withKeysPerSecond(keysPerSecond));
        String text = "Operation " + id + " is "
                + (keysPerSecond == 0 ? "no longer throttled." : "throttled to " + keysPerSecond + " keys per second.");
        return ApplyOutcome.unpublished(state.withOperation(tuned)
                .withHistory(
                        atMillis,
                        operation.plan().shard(),
                        type(),
                        "OPERATION_TUNED",
                        text,
                        Map.of("operation", id, "keysPerSecond", keysPerSecond)));
    }
}
