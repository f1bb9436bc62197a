package io.slotkeeper.core.operation;

import java.util.Objects;

/**
 * A long-running change to the cluster, such as a rebalance. Immutable.
 *
 * @param id the id, starting at 1 and never reused
 * @param plan what the operation does
 * @param settings the throttle and the big-key policy
 * @param status the current state and its reason
 * @param journal the progress
 * @param startedAtMillis wall-clock time of the request, in milliseconds since 1970
 * @param endedAtMillis wall-clock time of the end; 0 until the operation has ended
 */
public record Operation(
        long id,
        OperationPlan plan,
        MoveSettings settings,
        OperationStatus status,
        MoveJournal journal,
        long startedAtMillis,
        long endedAtMillis) {
    public Operation {
        Objects.requireNonNull(plan);
        Objects.requireNonNull(settings);
        Objects.requireNonNull(status);
        Objects.requireNonNull(journal);
    }

    public OperationState state() {
        return status.state();
    }

    public boolean isLive() {
        return !state().ended();
    }

    public Operation withStatus(OperationStatus next, long atMillis) {
        long ended = next.state().ended() ? atMillis : 0;
        return new Operation(id, plan, settings, next, journal, startedAtMillis, ended);
    }

    public Operation withPlan(OperationPlan next, MoveJournal nextJournal) {
        return new Operation(id, next, settings, status, nextJournal, startedAtMillis, endedAtMillis);
    }

    public Operation withJournal(MoveJournal next) {
        return new Operation(id, plan, settings, status, next, startedAtMillis, endedAtMillis);
    }

    public Operation withSettings(MoveSettings next) {
        return new Operation(id, plan, next, status, journal, startedAtMillis, endedAtMillis);
    }
}
