package io.slotkeeper.agent.copy;

import io.slotkeeper.core.migrate.CopyPace;

/**
 * Samples the reply latency of a node that has many pipelined requests pending, one request at a time. Runs on the
 * agent's event loop.
 */
final class AnswerTimer {

    private final CopyPace pace;
    private final CopyPace.Side side;
    private long askedNanos;

    /** The number of replies that are pending up to and including the timed request; 0 if no request is being timed. */
    private long answersLeft;

    AnswerTimer(CopyPace pace, CopyPace.Side side) {
        this.pace = pace;
        this.side = side;
    }

    /** Records that more requests were sent. {@code pending} is the total number that await a reply. */
    void asked(long open) {
        if (answersLeft == 0) {
            answersLeft = open;
            askedNanos = System.nanoTime();
        }
    }

    void answered() {
        if (answersLeft > 0 && --answersLeft == 0) {
            long now = System.nanoTime();
            pace.answered(side, now - askedNanos, now);
        }
    }
}
