package io.slotkeeper.bench.switchover;

import io.slotkeeper.testkit.HistoryChecker;
import java.util.List;
import java.util.Optional;

/**
 * The result of one system under test.
 *
 * @param name the name of the system
 * @param blockedNanos for each round, the longest time that a write was blocked, from its first attempt to its OK
 * @param refused the number of switchover requests that had to be repeated
 * @param failure why the run stopped early
 * @param writes the check of the acknowledged writes; empty after a failure
 */
record SwitchoverOutcome(
        String name,
        List<Long> blockedNanos,
        int refused,
        Optional<String> failure,
        Optional<HistoryChecker.Report> writes) {
    /** Copies the list. */
    SwitchoverOutcome {
        blockedNanos = List.copyOf(blockedNanos);
    }
}
