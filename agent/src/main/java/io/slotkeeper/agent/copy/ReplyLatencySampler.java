package io.slotkeeper.agent.copy;

import io.slotkeeper.core.migrate.CopyFlowControl;

/**
 * Samples the reply latency of a node that has many pipelined requests pending, one request at a time. Runs on the
 * agent's event loop.
 */
final class ReplyLatencySampler {

    private final CopyFlowControl flowControl;
    private final CopyFlowControl.Side side;
    private long sentNanos;

    /** The number of replies that are pending up to and including the timed request; 0 if no request is being timed. */
    private long repliesLeft;

    ReplyLatencySampler(CopyFlowControl flowControl, CopyFlowControl.Side side) {
        this.flowControl = flowControl;
        this.side = side;
    }

    /** Records that more requests were sent. {@code pending} is the total number that await a reply. */
    void onRequestsSent(long pending) {
        if (repliesLeft == 0) {
            repliesLeft = pending;
            sentNanos = System.nanoTime();
        }
    }

    void onReply() {
        if (repliesLeft > 0 && --repliesLeft == 0) {
            long now = System.nanoTime();
            flowControl.onReply(side, now - sentNanos, now);
        }
    }
}
