package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.FollowedSlots;
import io.slotkeeper.cli.command.ChangeView;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.StopSignal;

/**
 * Prints every slot map change as plain lines, for output that is not a terminal.
 *
 * @param tellCauses prints pending process exits, so that each appears before the change that it caused
 */
record ChangeLines(CoordinatorClient client, Narrator narrator, Runnable tellCauses) {
    /** Prints the changes after a version. Blocks until the stop signal arrives. */
    void follow(long since, StopSignal signal) {
        Thread reader = new Thread(() -> read(since, signal), "quickstart-changes");
        reader.setDaemon(true);
        reader.start();
        signal.await();
    }

    private void read(long since, StopSignal signal) {
        try {
            new FollowedSlots(client, since, notice -> tellUnlessStopped(signal, notice))
                    .follow((frame, text) -> print(frame), signal::isStopped);
        } catch (CommandFailure e) {
            tellUnlessStopped(signal, "stopped showing slot map changes: " + e.getMessage());
        }
    }

    private void print(JsonNode frame) {
        if (frame.path("type").asText().equals("change")) {
            tellCauses.run();
            ChangeView.lines(narrator.terminal(), frame).lines().forEach(narrator::line);
        }
    }

    private void tellUnlessStopped(StopSignal signal, String text) {
        if (!signal.isStopped()) {
            narrator.tell(text);
        }
    }
}
