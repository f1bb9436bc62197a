package io.slotkeeper.core.failover;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.WriteStop;

/**
 * What the leader knew when it proposed an election. Times are on the leader's monotonic clock.
 *
 * @param detectMicros the time from the failure on the node to the leader's decision; -1 if unknown
 * @param decidedNanos when the election was proposed
 * @param exit the evidence that the old primary's process had exited, if there was any
 * @param candidateRunId the run ID of the elected process; empty if unknown
 */
record PromotionTimes(long detectMicros, long decidedNanos, WriteStop exit, String candidateRunId) {
    /** Returns the values for a decision that is made now, and that no failure of the old primary has caused. */
    static PromotionTimes now(Moment now, ObservedNode candidate) {
        return new PromotionTimes(-1, now.nanos(), WriteStop.NONE, candidate.runId());
    }
}
