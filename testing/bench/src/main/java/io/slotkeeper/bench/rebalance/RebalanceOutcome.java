package io.slotkeeper.bench.rebalance;

import io.slotkeeper.bench.report.Distribution;

/**
 * The result of one system under test.
 *
 * @param name the name of the system
 * @param seconds the duration of the rebalance
 * @param moved the number of keys on the new shard afterwards
 * @param idle the client latencies before the rebalance
 * @param busy the latencies of requests sent during the rebalance
 * @param errors the client requests that were refused or not answered, not counting redirections
 * @param wrong the replies that contradict what was written
 * @param changed the keys of the data set whose type, value or expiry differs afterwards
 * @param leftoverKeys the leftover keys on primaries that do not own their slots
 * @param firstProblem the first problem; empty if there is none
 */
record RebalanceOutcome(
        String name,
        double seconds,
        long moved,
        Distribution idle,
        Distribution busy,
        long errors,
        int wrong,
        int changed,
        long leftoverKeys,
        String firstProblem) {
    double keysPerSecond() {
        return moved / seconds;
    }

    /** Returns whether all keys and replies were correct, with no errors or leftover keys. */
    boolean clean() {
        return wrong == 0 && changed == 0 && leftoverKeys == 0 && errors == 0;
    }
}
