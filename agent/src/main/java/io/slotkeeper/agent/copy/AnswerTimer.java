package io.slotkeeper.agent.copy;

import io.slotkeeper.core.migrate.CopyPace;

/** Times the answers of a node that has many questions open, one at a time. On the agent's event loop. */
final class AnswerTimer {

    private final CopyPace pace;
    private final CopyPace.Side side;
    private long askedNanos;

    /** Up to the one that is timed; 0 while none is. */
    private long answersLeft;

    AnswerTimer(CopyPace pace, CopyPace.Side side) {
        this.pace = pace;
        this.side = side;
    }

    /** More questions were sent, and so many are open now. */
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
