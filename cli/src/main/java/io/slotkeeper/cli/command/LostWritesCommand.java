package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.transfer.backup.KeyPattern;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.QuotedText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Base class of the commands that work on one record of lost writes. */
abstract class LostWritesCommand extends ClientCommand {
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
    final void run(CoordinatorClient client, Terminal terminal) {
        if (latest == (id != null)) {
            throw new ParameterException(spec.commandLine(), "Give either an ID or --latest.");
        }
        JsonNode summary = Json.elements(
                        Json.parse(client.get(LostWritesRecord.PATH)).path("records"))
                .filter(record -> latest || Json.text(record.path("id")).equals(id))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "No agent reports " + (latest ? "lost writes" : "that record")
                                + ". A record appears when the former primary is back; see `slotkeeper history`."));
        try {
            run(client, terminal, summary);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
        }
    }

    /** @param summary the record's entry in the list */
    abstract void run(CoordinatorClient client, Terminal terminal, JsonNode summary) throws IOException;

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
    static void confirm(Terminal terminal, boolean yes, String question) {
        if (!yes && !(Prompt.isInteractive() && Prompt.confirms(terminal, question))) {
            throw new CommandFailure(ExitCode.FAILED, "Nothing was changed. Add --yes to confirm.");
        }
    }
}
