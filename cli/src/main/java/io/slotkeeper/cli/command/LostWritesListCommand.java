package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import picocli.CommandLine.Command;

/** {@code slotkeeper lost-writes list}. */
@Command(name = "lost-writes list", description = "Lists the writes that failovers have lost and agents have saved.")
public final class LostWritesListCommand extends ClientCommand {
    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> client.get(LostWritesRecord.PATH), (screen, answer) -> {
            if (answer.path("records").isEmpty()) {
                screen.line("No agent reports lost writes.");
            }
            Json.elements(answer.path("records"))
                    .forEach(record ->
                            screen.line(Json.text(record.path("shard")) + ": " + Json.text(record.path("text"))
                                    + (record.path("reviewed").asBoolean() ? " (applied)" : "")));
        });
    }
}
