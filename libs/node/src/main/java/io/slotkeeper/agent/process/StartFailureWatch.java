package io.slotkeeper.agent.process;

import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Optional;

/** Looks for a {@link StartFailure} in the log file of a server that is down. Runs on the agent's event loop. */
public final class StartFailureWatch {
    private static final int TAIL_BYTES = 32 * 1024;
    private static final long INTERVAL_NANOS = 500_000_000;

    private final Vertx vertx;
    private Optional<Path> logFile = Optional.empty();
    private Future<?> reading = Future.succeededFuture();
    private long dueNanos = System.nanoTime();
    private Optional<StartFailure> failure = Optional.empty();

    public StartFailureWatch(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Returns the cause as a clause. It is unknown for a server without a log file, or one that has never answered the agent. */
    public Optional<String> cause() {
        return failure.map(StartFailure::cause);
    }

    /** Reads the log if the server is down, and the last read is not recent. */
    public void check(ProcessState state, Optional<Path> currentLogFile) {
        if (state == ProcessState.UP) {
            logFile = currentLogFile;
            failure = Optional.empty();
        } else if (state == ProcessState.GONE && reading.isComplete() && System.nanoTime() - dueNanos >= 0) {
            dueNanos = System.nanoTime() + INTERVAL_NANOS;
            logFile.ifPresent(this::read);
        }
    }

    private void read(Path file) {
        reading = vertx.executeBlocking(() -> ServerLog.tail(file, TAIL_BYTES), false)
                .onSuccess(log -> failure = StartFailure.inLog(log));
    }
}
