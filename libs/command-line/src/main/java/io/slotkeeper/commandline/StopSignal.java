package io.slotkeeper.commandline;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jline.utils.Signals;

/**
 * Turns SIGINT, SIGTERM and SIGHUP into a future, so that servers can be stopped in order before the process exits. A
 * shutdown hook would race with the hook that kills the Redis child processes, and the coordinator would treat their
 * exit as a crash.
 */
public final class StopSignal {
    private final CompletableFuture<ExitCode> received = new CompletableFuture<>();

    /** Installs the signal handlers for the whole process. */
    public static StopSignal listen() {
        StopSignal stop = new StopSignal();
        Signals.register("INT", () -> stop.stop(ExitCode.INTERRUPTED));
        Signals.register("TERM", () -> stop.stop(ExitCode.TERMINATED));
        Signals.register("HUP", () -> stop.stop(ExitCode.TERMINATED));
        return stop;
    }

    /** Acts as if a signal had arrived. Only the first signal counts. */
    public void stop(ExitCode code) {
        received.complete(code);
    }

    /** Returns whether a signal has arrived. */
    public boolean isStopped() {
        return received.isDone();
    }

    /** Returns a future that completes with the exit code when a signal arrives. */
    public CompletableFuture<ExitCode> received() {
        return received;
    }

    /** Waits for a signal and returns its exit code. */
    public ExitCode await() {
        try {
            return received.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.INTERRUPTED;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a stop signal cannot fail", e);
        }
    }
}
