package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.QuotedText;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper lost-writes show}. */
@Command(name = "lost-writes show", description = "Shows the keys of a record of lost writes, with their saved values.")
public final class LostWritesShowCommand extends LostWritesCommand {
    @Mixin
    Match match;

    @Override
    void run(CoordinatorClient client, Terminal terminal, JsonNode summary) throws IOException {
        LostWritesRecord record = LostWritesRecord.download(client, summary);
        if (output.json()) {
            LostWritesExportCommand.writeJson(record, match.keys(), terminal.out());
            return;
        }
        terminal.line(record.shard() + ": " + Json.text(summary.path("text")));
        Predicate<DatabaseKey> selected = match.keys();
        Map<DatabaseKey, Set<String>> commands = new LinkedHashMap<>();
        Set<DatabaseKey> certain = new HashSet<>();
        for (SavedEntry.Write write : record.writes()) {
            write.keys().stream()
                    .filter(selected)
                    .forEach(key -> commands.computeIfAbsent(key, any -> new LinkedHashSet<>())
                            .add(write.command().name()));
            if (record.isCertainlyLost(write)) {
                certain.addAll(write.keys());
            }
        }
        commands.forEach((key, names) -> terminal.line(
                QuotedText.of(key) + "  [" + QuotedText.of(String.join(", ", names)) + "]  " + describe(record, key)
                        + (certain.contains(key) ? "" : "  (may be older than the primary's value)")));
    }
}
