package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.QuotedText;
import io.slotkeeper.transfer.lostwrites.Reapplier;
import io.slotkeeper.transfer.node.DataSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper lost-writes apply}. */
@Command(
        name = "lost-writes apply",
        description = "Restores the keys of a record of lost writes that nothing has written since the failover.")
public final class LostWritesApplyCommand extends LostWritesCommand {
    @Mixin
    Match match;

    @Option(
            names = "--overwrite",
            paramLabel = "PATTERN",
            description = "Restores the conflicting keys that match too, and gives up their newer data. Repeatable.")
    List<String> overwrite = List.of();

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only shows what would be restored, and the conflicts.")
    boolean dryRun;

    @Option(names = "--yes", fallbackValue = "true", description = "Does not ask for confirmation.")
    boolean yes;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    @Override
    void run(CoordinatorClient client, Terminal terminal, JsonNode summary) throws IOException {
        LostWritesRecord record = LostWritesRecord.download(client, summary);
        boolean group = Json.elements(Json.parse(client.get("/v1/slots")).path("shards"))
                .anyMatch(shard -> Json.text(shard.path("mode")).equals("standalone"));
        DataSet target = DataSet.select(client, Optional.of(record.shard()).filter(name -> group));
        if (!dryRun && !yes) {
            Reapplier.Result plan = pass(record, target, true);
            terminal.message(counts(plan, true));
            confirm(terminal, plan.restored() == 0, "Type yes to restore them:");
        }
        Reapplier.Result result = pass(record, target, dryRun);
        output.print(terminal, () -> json(record, result), (screen, json) -> {
            Json.elements(json.path("conflicts"))
                    .forEach(conflict -> screen.line(Json.text(conflict.path("key")) + ": "
                            + Json.text(conflict.path("reason")) + "\n  saved: "
                            + conflict.path("saved").asText()
                            + "\n  now:   " + conflict.path("current").asText()));
            screen.line(counts(result, dryRun));
        });
        Json.elements(summary.path("gaps"))
                .forEach(gap -> terminal.message("Warning: the record is incomplete: " + Json.text(gap) + "."));
        if (!result.conflicts().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The conflicts were left alone. Name those whose saved value should win with --overwrite.");
        }
        if (!dryRun && match.pattern == null) {
            client.post(LostWritesRecord.PATH + "/" + record.id() + "/review", "{}", ELECTION_ALLOWANCE);
        }
    }

    private Reapplier.Result pass(LostWritesRecord record, DataSet target, boolean onlyPlan) throws IOException {
        try (Reapplier reapplier = new Reapplier(record, target.map(), tls.access(login), matching(overwrite))) {
            return reapplier.run(match.keys(), onlyPlan);
        }
    }

    private static String counts(Reapplier.Result result, boolean planned) {
        return "Keys " + (planned ? "to restore: " : "restored: ") + result.restored() + "; already in place: "
                + result.unchanged() + "; conflicts: " + result.conflicts().size() + ".";
    }

    private String json(LostWritesRecord record, Reapplier.Result result) {
        return Json.write(new TreeMap<>(Map.of(
                "dryRun", dryRun,
                "restored", result.restored(),
                "unchanged", result.unchanged(),
                "conflicts",
                        result.conflicts().stream()
                                .map(conflict -> new TreeMap<>(Map.of(
                                        "key", QuotedText.of(conflict.key()),
                                        "reason", conflict.reason(),
                                        "saved",
                                                describe(Optional.ofNullable(
                                                        record.values().get(conflict.key()))),
                                        "current",
                                                conflict.current()
                                                        .map(QuotedText::of)
                                                        .orElse("(absent)"))))
                                .toList())));
    }
}
