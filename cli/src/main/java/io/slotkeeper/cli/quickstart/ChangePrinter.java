package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.command.ChangeView;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.StopSignal;

/**
 * Prints every slot map change as plain lines, for output that is not a terminal.
 *
 * @param printPendingCauses prints pending process exits, so that each appears before the change that it caused
 */
record ChangePrinter(CoordinatorClient client, QuickstartConsole console, Runnable printPendingCauses) {
    /** Prints the changes after a version. Blocks until the stop signal arrives. */
    void follow(long since, StopSignal signal) {
        Thread reader = new Thread(() -> read(since, signal), "quickstart-changes");
        reader.setDaemon(true);
        reader.start();
        signal.await();
    }

    private void read(long since, StopSignal signal) {
        try {
            new SlotMapFollower(client, since, notice -> logUnlessStopped(signal, notice))
                    .follow((frame, text) -> print(frame), signal::isStopped);
        } catch (CommandFailure e) {
            logUnlessStopped(signal, "stopped showing slot map changes: " + e.getMessage());
        }
    }

    private void print(JsonNode frame) {
        if (frame.path("type").asText().equals("change")) {
            printPendingCauses.run();
            ChangeView.lines(console.terminal(), frame).lines().forEach(console::line);
        }
    }

    private void logUnlessStopped(StopSignal signal, String text) {
        if (!signal.isStopped()) {
            console.log(text);
        }
    }
}
