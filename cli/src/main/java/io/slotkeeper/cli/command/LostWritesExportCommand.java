package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.resp.CommandStream;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.QuotedText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper lost-writes export}. */
@Command(name = "lost-writes export", description = "Writes a record of lost writes to standard output.")
public final class LostWritesExportCommand extends LostWritesCommand {
    @Mixin
    Match match;

    @Option(
            names = "--resp",
            fallbackValue = "true",
            description =
                    "Writes commands for `redis-cli --pipe` that set each key to its saved value, whatever it holds now."
                            + " Default: JSON lines with the commands and the values.")
    boolean resp;

    @Override
    void run(CoordinatorClient client, Terminal terminal, JsonNode summary) throws IOException {
        LostWritesRecord record = LostWritesRecord.download(client, summary);
        if (resp) {
            values(record, match.keys())
                    .forEach(value -> System.out.writeBytes(new RespWriter()
                            .command("SELECT", Integer.toString(value.key().database()))
                            .command(LostWritesRecord.restoreCommand(
                                    value.key(), value.expiresAtMillis(), value.dump(), true))
                            .toArray()));
        } else {
            writeJson(record, match.keys(), terminal.out());
        }
        if (System.out.checkError() || terminal.out().checkError()) {
            throw new IOException("The output could not be written completely.");
        }
    }

    private static Stream<SavedEntry.Value> values(LostWritesRecord record, Predicate<DatabaseKey> selected) {
        return record.writes().stream()
                .flatMap(write -> write.keys().stream())
                .distinct()
                .filter(selected)
                .flatMap(key -> Stream.ofNullable(record.values().get(key)));
    }

    static void writeJson(LostWritesRecord record, Predicate<DatabaseKey> selected, PrintWriter out) {
        for (SavedEntry.Write write : record.writes(selected)) {
            CommandStream.Command command = write.command();
            out.println(Json.write(new TreeMap<>(Map.of(
                    "kind", "write",
                    "transaction", write.transaction(),
                    "command",
                            IntStream.range(0, command.words().size())
                                    .mapToObj(i -> QuotedText.of(command.word(i)))
                                    .toList(),
                    "truncated", command.truncated(),
                    "certainlyLost", record.isCertainlyLost(write),
                    "databases",
                            write.keys().stream()
                                    .map(DatabaseKey::database)
                                    .distinct()
                                    .toList()))));
        }
        values(record, selected)
                .forEach(value -> out.println(Json.write(new TreeMap<>(Map.of(
                        "kind", "value",
                        "database", value.key().database(),
                        "key", QuotedText.of(value.key().name()),
                        "type", value.type(),
                        "expiresAtMillis", value.expiresAtMillis(),
                        "preview", QuotedText.of(value.preview()),
                        "dump",
                                Base64.getEncoder()
                                        .encodeToString(value.dump().getBytes(StandardCharsets.ISO_8859_1)))))));
        out.flush();
    }
}
