package io.slotkeeper.procedures.roll;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.StopSignal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for conditions. Every wait throws {@link CommandFailure} once a stop signal has arrived. */
record Poller(StopSignal signal, Duration interval) {
    /** Waits until there is no problem, and returns the one that remains at the timeout. */
    Optional<String> await(Duration timeout, Supplier<Optional<String>> problem) {
        long start = System.nanoTime();
        while (true) {
            checkSignal();
            Optional<String> current = problem.get();
            if (current.isEmpty() || hasElapsed(start, timeout)) {
                return current;
            }
            LockSupport.parkNanos(interval.toNanos());
        }
    }

    void checkSignal() {
        if (signal.isStopped()) {
            throw new CommandFailure(signal.await(), "The roll was interrupted.");
        }
    }

    static boolean hasElapsed(long sinceNanos, Duration time) {
        return System.nanoTime() - sinceNanos >= time.toNanos();
    }

    /** Formats a timeout for a message. */
    static String text(Duration time) {
        return time.toMillisPart() == 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }
}
