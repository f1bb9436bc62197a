package io.slotkeeper.bench.failover;

import io.slotkeeper.testkit.HistoryChecker;
import java.util.List;
import java.util.Optional;

/**
 * The result of one system under test.
 *
 * @param name the name of the system
 * @param kills the planned number of kills
 * @param recoveryNanos the time from each kill to the first accepted write
 * @param failure why the run stopped early, or what else went wrong
 * @param writes the check of the acknowledged writes; empty after a failure
 * @param evidence what Slotkeeper itself reported; empty for other systems
 */
record FailoverOutcome(
        String name,
        int kills,
        List<Long> recoveryNanos,
        Optional<String> failure,
        Optional<HistoryChecker.Report> writes,
        Optional<SlotkeeperEvidence> evidence) {
    /** Copies the list. */
    FailoverOutcome {
        recoveryNanos = List.copyOf(recoveryNanos);
    }

    /** Returns whether the system recovered from every kill and published each failover correctly. */
    boolean clean() {
        return failure.isEmpty()
                && evidence.map(seen -> seen.stream().faults().isEmpty()).orElse(true);
    }
}
