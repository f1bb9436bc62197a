package io.slotkeeper.agent.process;

import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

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

    /** Why a server exits during its start. The log is classified and never quoted, because it can contain keys and passwords. */
    enum StartFailure {
        PORT_IN_USE("Address already in use", "another process uses its port"),
        NO_PERMISSION("Permission denied|Read-only file system", "it may not open one of its files"),
        DISK_FULL("No space left on device", "its disk is full"),
        OUT_OF_MEMORY("Out Of Memory allocating", "it has run out of memory"),
        NEWER_FILE("Can't handle RDB format version", "a newer server version has written its data file"),
        MODULE("Can't load module|module data I can't load|no matching module", "a module is missing or does not load"),
        DAMAGED_AOF(
                "Bad file format reading the append only|(Unexpected end of file|Unrecoverable error) reading the append only"
                        + "|Unknown command .* reading the append only|FATAL AOF MANIFEST|RDB (preamble|base file).*aborted",
                "its AOF is damaged; check a copy of it with redis-check-aof"),
        DAMAGED_RDB(
                "Fatal error loading the DB|Short read or OOM loading DB|Wrong RDB checksum|Wrong signature trying to load"
                        + "|Internal error in RDB reading",
                "its RDB file is damaged"),
        CLUSTER_FILE(
                "(?i)corrupted cluster config file|already used by a different", "its nodes.conf is damaged or in use"),
        ACL_FILE("ACL errors|loading ACLs", "its ACL file has an error"),
        TLS("Failed to (configure TLS|load certificate|load private key)", "it cannot load its certificate or key");

        private static final String READY = "Ready to accept connections";

        private final Pattern message;
        private final String cause;

        StartFailure(String message, String cause) {
            this.message = Pattern.compile(message);
            this.cause = cause;
        }

        String cause() {
            return cause;
        }

        /** Finds the failure of the last start. If that start has not failed yet, the one before it counts. */
        static Optional<StartFailure> inLog(String log) {
            String[] runs = ServerLog.START.split(log, -1);
            for (int i = runs.length - 1; i >= Math.max(1, runs.length - 2) && !runs[i].contains(READY); i--) {
                String run = runs[i];
                Optional<StartFailure> found = Arrays.stream(values())
                        .filter(failure -> failure.message.matcher(run).find())
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }
    }
}
