package io.slotkeeper.core.failover;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;

/**
 * What the leader knew when it proposed an election. Times are on the leader's monotonic clock.
 *
 * @param detectMicros the time from the failure on the node to the leader's decision; -1 if unknown
 * @param decidedNanos when the election was proposed
 * @param downRunId the run ID of the old primary's process if it was known to be down; otherwise empty
 * @param candidateRunId the run ID of the elected process; empty if unknown
 */
record PromotionTimes(long detectMicros, long decidedNanos, String downRunId, String candidateRunId) {
    /** Returns the values for a decision that is made now, and that no failure of the old primary has caused. */
    static PromotionTimes now(Moment now, ObservedNode candidate) {
        return new PromotionTimes(-1, now.nanos(), "", candidate.runId());
    }
}
