package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper watch}. */
@Command(
        name = "watch",
        description = "Prints each slot map change until Ctrl-C. With -o json, prints one frame per line.")
public final class WatchCommand extends ClientCommand {
    @Option(
            names = "--since",
            paramLabel = "VERSION",
            defaultValue = "-1",
            description = "Replays the retained changes after this version first; -1 starts with a snapshot."
                    + " Default: ${DEFAULT-VALUE}.")
    long since;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        if (since < -1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--since is " + since + "; it must be a version (0 or higher), or -1 for a snapshot.");
        }
        SlotMapFollower stream = new SlotMapFollower(client, since, terminal::message);
        stream.follow(
                (frame, text) -> print(terminal, frame, text),
                () -> terminal.out().checkError());
    }

    private void print(Terminal terminal, JsonNode frame, String text) {
        if (output.json()) {
            terminal.line(text);
        } else {
            terminal.block(ChangeView.lines(terminal, frame));
        }
    }
}
