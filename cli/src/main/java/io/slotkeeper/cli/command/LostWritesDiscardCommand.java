package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper lost-writes discard}. */
@Command(name = "lost-writes discard", description = "Deletes a record of lost writes.")
public final class LostWritesDiscardCommand extends LostWritesCommand {
    @Option(names = "--yes", fallbackValue = "true", description = "Does not ask for confirmation.")
    boolean yes;

    @Override
    void run(CoordinatorClient client, Terminal terminal, JsonNode summary) {
        String record = Json.text(summary.path("id"));
        confirm(terminal, yes, "Type yes to delete " + record + " for good:");
        output.print(
                terminal,
                () -> client.delete(LostWritesRecord.PATH + "/" + record, ELECTION_ALLOWANCE),
                (screen, answer) -> screen.line(Json.text(answer.path("text"))));
    }
}
