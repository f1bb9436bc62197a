package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.detect.Moment;

/**
 * What the leader knew before the election was committed; moments on its monotonic clock.
 *
 * @param detectMicros from the event at the node to the leader's knowing; -1 when unknown
 * @param decidedNanos when the election was proposed
 * @param goneRun the old primary's process, if it was seen gone by then; else empty
 * @param candidateRun the process that was chosen; empty when unknown
 */
record PromotionTimes(long detectMicros, long decidedNanos, String goneRun, String candidateRun) {
    /** A decision of this moment that no event at the old primary led to. */
    static PromotionTimes now(Moment now, NodeSight candidate) {
        return new PromotionTimes(-1, now.nanos(), "", candidate.runId());
    }
}
