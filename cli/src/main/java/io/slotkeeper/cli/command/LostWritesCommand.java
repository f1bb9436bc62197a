package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.resp.CommandStream;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.SavedEntry;
import io.slotkeeper.transfer.backup.KeyPattern;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.QuotedText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that work on one record of lost writes, and the one that lists them. */
public abstract class LostWritesCommand extends ClientCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "The record, as `lost-writes list` shows it.")
    String id;

    @Option(names = "--latest", fallbackValue = "true", description = "Uses the newest record.")
    boolean latest;

    /** The flag that selects keys. */
    static final class Match {
        @Option(
                names = "--match",
                paramLabel = "PATTERN",
                description = "Only the keys that match, as for SCAN. Default: all.")
        String pattern;

        Predicate<DatabaseKey> keys() {
            return matching(List.of(pattern == null ? "*" : pattern));
        }
    }

    static Predicate<DatabaseKey> matching(List<String> patterns) {
        List<KeyPattern> parsed = patterns.stream().map(KeyPattern::new).toList();
        return key -> parsed.stream().anyMatch(pattern -> pattern.matches(key.bytes()));
    }

    @Override
    final void run() {
        require(latest == (id == null), "Give either an ID or --latest.");
        JsonNode summary = Json.elements(client.read(LostWritesRecord.PATH).path("records"))
                .filter(record -> latest || Json.text(record.path("id")).equals(id))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> CommandFailure.failed("No agent reports " + (latest ? "lost writes" : "that record")
                        + ". A record appears when the former primary is back; see `slotkeeper history`."));
        try {
            run(summary);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
        }
    }

    /** @param summary the record's entry in the list */
    abstract void run(JsonNode summary) throws IOException;

    static String describe(LostWritesRecord record, DatabaseKey key) {
        return Optional.ofNullable(record.values().get(key))
                .map(value -> value.dump().isEmpty()
                        ? "(deleted)"
                        : value.type() + " " + QuotedText.of(value.preview())
                                + (value.expiresAtMillis() == 0
                                        ? ""
                                        : ", expires " + Instant.ofEpochMilli(value.expiresAtMillis())))
                .orElse("(not saved)");
    }

    /** Fails unless the user confirms. */
    final void confirm(String question) {
        if (!confirms(question)) {
            throw CommandFailure.failed("Nothing was changed. Add --yes to confirm.");
        }
    }

    private static Stream<SavedEntry.Value> values(LostWritesRecord record, Predicate<DatabaseKey> selected) {
        return record.writes().stream()
                .flatMap(write -> write.keys().stream())
                .distinct()
                .filter(selected)
                .flatMap(key -> Stream.ofNullable(record.values().get(key)));
    }

    private static void writeJson(LostWritesRecord record, Predicate<DatabaseKey> selected, PrintWriter out) {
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

    @Command(
            name = "lost-writes list",
            description = "Lists the writes that failovers have lost and agents have saved.")
    public static final class LostWritesListCommand extends ClientCommand {
        @Override
        void run() {
            show(LostWritesRecord.PATH, answer -> {
                if (answer.path("records").isEmpty()) {
                    terminal.line("No agent reports lost writes.");
                }
                for (JsonNode record : answer.path("records")) {
                    terminal.line(Json.text(record.path("shard")) + ": " + Json.text(record.path("text"))
                            + (record.path("reviewed").asBoolean() ? " (applied)" : ""));
                }
            });
        }
    }

    @Command(
            name = "lost-writes show",
            description = "Shows the keys of a record of lost writes, with their saved values.")
    public static final class LostWritesShowCommand extends LostWritesCommand {
        @Mixin
        Match match;

        @Override
        void run(JsonNode summary) throws IOException {
            LostWritesRecord record = LostWritesRecord.download(client, summary);
            if (output.json()) {
                writeJson(record, match.keys(), terminal.out());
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

    @Command(name = "lost-writes export", description = "Writes a record of lost writes to standard output.")
    public static final class LostWritesExportCommand extends LostWritesCommand {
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
        void run(JsonNode summary) throws IOException {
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
    }

    @Command(name = "lost-writes discard", description = "Deletes a record of lost writes.")
    public static final class LostWritesDiscardCommand extends LostWritesCommand {
        @Option(names = "--yes", fallbackValue = "true", description = "Does not ask for confirmation.")
        boolean yes;

        @Override
        void run(JsonNode summary) {
            String record = Json.text(summary.path("id"));
            if (!yes) {
                confirm("Type yes to delete " + record + " for good:");
            }
            printSentence(() -> client.delete(LostWritesRecord.PATH + "/" + record, ELECTION_ALLOWANCE));
        }
    }
}
