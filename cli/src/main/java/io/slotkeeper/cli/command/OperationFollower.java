package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.core.operation.Shortfall;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.spi.SystemStream;
import org.jline.utils.Signals;

/**
 * Follows an operation until it completes. The coordinators run the operation independently of this command, so every
 * message about an early exit states that the operation continues.
 */
record OperationFollower(CoordinatorClient client, Terminal terminal, OutputOptions output, Duration retryTimeout) {
    /**
     * How long to retry while no coordinator responds. It is longer than a coordinator restart or a leader election.
     */
    static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Blocks until the operation is done.
     *
     * @param operationJson the operation's JSON, as a coordinator returned it
     * @return the JSON of the completed operation
     * @throws CommandFailure if the operation is aborted, paused or incomplete, if no coordinator reports its state, or
     *     on Ctrl-C
     */
    String follow(String operationJson) {
        JsonNode operation = Json.parse(operationJson);
        String id = Json.text(operation.path("id"));
        // The thread is almost always sleeping or waiting for a response, and an interrupt ends both immediately.
        Object previousHandler = Signals.register("INT", Thread.currentThread()::interrupt);
        try (OperationProgress progress = new OperationProgress(terminal, !output.json(), new ScreenWidth())) {
            if (!operation.hasNonNull("endedAt")) {
                progress.message("Operation " + id + ": " + Json.text(operation.path("text"))
                        + " Ctrl-C only stops watching; `slotkeeper operations " + id
                        + " --abort` aborts the operation.");
            }
            return awaitCompletion(id, progress);
        } catch (CommandFailure e) {
            throw e.exitCode() == ExitCode.INTERRUPTED
                    ? new CommandFailure(ExitCode.INTERRUPTED, "Stopped watching. " + stillRunningMessage(id), e)
                    : e;
        } finally {
            Signals.unregister("INT", previousHandler);
        }
    }

    private String awaitCompletion(String id, OperationProgress progress) {
        while (true) {
            String latest = fetch(id, progress);
            JsonNode operation = Json.parse(latest);
            progress.show(operation);
            String state = Json.text(operation.path("state"));
            boolean failed = Shortfall.isFailure(Json.text(operation.path("code")));
            if (state.equals("done") && !failed) {
                return latest;
            }
            if (state.equals("done") || state.equals("aborted") || state.equals("paused")) {
                progress.close();
                output.show(terminal, latest, answer -> OperationView.print(terminal, answer));
                throw CommandFailure.failed("Operation " + id + " is " + OperationView.state(operation) + ": "
                        + Json.text(operation.path("reason")));
            }
            ClientCommand.sleepBeforePoll("Interrupted.");
        }
    }

    /**
     * Fetches the operation. It retries after any failure, because a coordinator that has just started may not know the
     * operation yet.
     */
    private String fetch(String id, OperationProgress progress) {
        OptionalLong failedAt = OptionalLong.empty();
        while (true) {
            try {
                return client.get("/v1/operations/" + id);
            } catch (CommandFailure e) {
                if (e.exitCode() == ExitCode.INTERRUPTED) {
                    throw e;
                }
                if (failedAt.isEmpty()) {
                    failedAt = OptionalLong.of(System.nanoTime());
                    progress.message("No coordinator reports the state of operation " + id + "; retrying for "
                            + retryTimeout.toSeconds() + " s.");
                } else if (System.nanoTime() - failedAt.getAsLong() > retryTimeout.toNanos()) {
                    throw new CommandFailure(e.exitCode(), stillRunningMessage(id) + " " + e.getMessage(), e);
                }
            }
            ClientCommand.sleepBeforePoll("Interrupted.");
        }
    }

    private static String stillRunningMessage(String id) {
        return "Operation " + id + " continues in the background. Run `slotkeeper operations " + id
                + " --follow` to watch it again.";
    }

    /**
     * Supplies the terminal width in columns. The width can change at any time, but querying it starts a process on some
     * JDKs, so the result is cached for a few seconds. This class does not open the terminal, because that would take
     * signals and keystrokes away from the command.
     */
    private static final class ScreenWidth implements IntSupplier {
        /** Used when the terminal does not report its width. */
        private static final int DEFAULT_COLUMNS = 80;

        private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(5);

        private int columns;
        private long queriedNanos;

        @Override
        public int getAsInt() {
            if (columns == 0 || System.nanoTime() - queriedNanos > CACHE_NANOS) {
                columns = queryWidth();
                queriedNanos = System.nanoTime();
            }
            return columns;
        }

        private static int queryWidth() {
            return TerminalBuilder.builder().getProviders(null, new IllegalStateException("no terminal")).stream()
                    .mapToInt(provider -> provider.systemStreamWidth(SystemStream.Output))
                    .filter(width -> width > 0)
                    .findFirst()
                    .orElse(DEFAULT_COLUMNS);
        }
    }
}
