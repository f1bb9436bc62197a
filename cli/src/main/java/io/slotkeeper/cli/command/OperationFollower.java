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
import org.jline.utils.Signals;

/**
 * Watches an operation to its end. The coordinators carry it out whether somebody watches or not, so whatever ends the
 * watching says that the operation goes on.
 */
final class OperationFollower {
    /** Longer than a coordinator takes to start again, or a group to elect a leader. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final CoordinatorClient client;
    private final Terminal terminal;
    private final OutputOptions output;
    private final Duration patience;

    OperationFollower(CoordinatorClient client, Terminal terminal, OutputOptions output) {
        this(client, terminal, output, PATIENCE);
    }

    /** With the time for which the coordinators may fail to answer. */
    OperationFollower(CoordinatorClient client, Terminal terminal, OutputOptions output, Duration patience) {
        this.client = client;
        this.terminal = terminal;
        this.output = output;
        this.patience = patience;
    }

    /**
     * Blocks until the operation is done.
     *
     * @param known the operation as a coordinator has answered it
     * @return the operation at its end
     * @throws CommandFailure if it is aborted, paused or incomplete, if no coordinator reports its state, or at Ctrl-C
     */
    String follow(String known) {
        JsonNode operation = Json.parse(known);
        String id = Json.text(operation.path("id"));
        // The thread sleeps or waits for an answer nearly always: both end at once.
        Object before = Signals.register("INT", Thread.currentThread()::interrupt);
        try (OperationProgress progress = new OperationProgress(terminal, !output.json(), new ScreenWidth())) {
            if (!operation.hasNonNull("endedAt")) {
                progress.message("Operation " + id + ": " + Json.text(operation.path("text"))
                        + " Ctrl-C only stops watching; `slotkeeper operations " + id + " --abort` ends it.");
            }
            return awaitEnd(id, progress);
        } catch (CommandFailure e) {
            throw e.exitCode() == ExitCode.INTERRUPTED
                    ? new CommandFailure(ExitCode.INTERRUPTED, "Stopped watching. " + goesOn(id), e)
                    : e;
        } finally {
            Signals.unregister("INT", before);
        }
    }

    private String awaitEnd(String id, OperationProgress progress) {
        while (true) {
            String now = look(id, progress);
            JsonNode operation = Json.parse(now);
            progress.show(operation);
            String state = Json.text(operation.path("state"));
            boolean failed = Shortfall.isFailure(Json.text(operation.path("code")));
            if (state.equals("done") && !failed) {
                return now;
            }
            if (state.equals("done") || state.equals("aborted") || state.equals("paused")) {
                progress.close();
                output.show(terminal, now, OperationView::print);
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "Operation " + id + " is " + OperationView.state(operation) + ": "
                                + Json.text(operation.path("reason")));
            }
            ClientCommand.pause("Interrupted.");
        }
    }

    /** Any failure may pass: a coordinator that has just started does not even know the operation yet. */
    private String look(String id, OperationProgress progress) {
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
                    progress.message("No coordinator tells how operation " + id + " is; asking again for "
                            + patience.toSeconds() + " s.");
                } else if (System.nanoTime() - failedAt.getAsLong() > patience.toNanos()) {
                    throw new CommandFailure(e.exitCode(), goesOn(id) + " " + e.getMessage(), e);
                }
            }
            ClientCommand.pause("Interrupted.");
        }
    }

    private static String goesOn(String id) {
        return "Operation " + id + " goes on without this command: `slotkeeper operations " + id
                + " --follow` watches it again.";
    }
}
