package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.time.Duration;

/** The end of a polling loop, as a {@link System#nanoTime} value. */
record Deadline(long nanos) {
    private static final long POLL_MILLIS = 100;

    static Deadline in(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos());
    }

    /** Sleeps for one polling interval. Returns false immediately if the deadline has passed. */
    boolean awaitNextPoll() {
        if (System.nanoTime() - nanos > 0) {
            return false;
        }
        try {
            Thread.sleep(POLL_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted. Run the command again to finish it.", e);
        }
    }
}
