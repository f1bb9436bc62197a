package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.FollowedSlots;
import io.slotkeeper.cli.command.ChangeView;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.StopSignal;

/**
 * Prints every change of the slot map as lines, where there is no terminal to draw on.
 *
 * @param tellCauses tells what has happened and was not told yet, so that it stands before the change that it has caused
 */
record ChangeLines(CoordinatorClient client, Narrator narrator, Runnable tellCauses) {
    /** Prints what came after a version. Blocks until the signal comes. */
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
            tellUnlessStopped(signal, "changes are not shown any more: " + e.getMessage());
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
