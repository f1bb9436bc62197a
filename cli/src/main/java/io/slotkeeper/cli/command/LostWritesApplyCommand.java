package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.resp.DatabaseKey;
import io.slotkeeper.transfer.lostwrites.ApplyPlan;
import io.slotkeeper.transfer.lostwrites.ApplyPlan.Action;
import io.slotkeeper.transfer.lostwrites.ApplyPlan.Step;
import io.slotkeeper.transfer.lostwrites.LostWritesRecord;
import io.slotkeeper.transfer.lostwrites.QuotedText;
import io.slotkeeper.transfer.lostwrites.Reapplier;
import io.slotkeeper.transfer.node.DataScope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        description =
                "Compares a record of lost writes with the current keys. Writes only with --overwrite or --prefix.")
public final class LostWritesApplyCommand extends LostWritesCommand {
    @Mixin
    Match match;

    @Option(
            names = "--overwrite",
            paramLabel = "PATTERN",
            description =
                    "Gives the keys that match their saved state, and gives up whatever happened to them since. Repeatable.")
    List<String> overwrite = List.of();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description =
                    "Copies the other saved values to new keys whose names begin with this text. Replaces no key.")
    String prefix;

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows what would be written.")
    boolean dryRun;

    @Option(names = "--yes", fallbackValue = "true", description = "Does not ask for confirmation.")
    boolean yes;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    @Override
    void run(JsonNode summary) throws IOException {
        require(!"".equals(prefix), "--prefix must not be empty.");
        LostWritesRecord record = LostWritesRecord.download(client, summary);
        ApplyPlan result = apply(record);
        Json.elements(summary.path("gaps"))
                .forEach(gap -> terminal.message("Warning: the record is incomplete: " + Json.text(gap) + "."));
        String apply = "`slotkeeper lost-writes apply " + record.id();
        if (!result.steps(Action.REFUSE).isEmpty()) {
            throw CommandFailure.failed("Some of the requested keys cannot be written.");
        } else if (!result.steps(Action.LEAVE).isEmpty()) {
            if (!dryRun && overwrite.isEmpty() && prefix == null) {
                throw CommandFailure.failed(
                        "Nothing was changed, because only the application knows which value is right. " + apply
                                + " --prefix lost:` copies the saved values to new keys. " + apply
                                + " --overwrite PATTERN` replaces the keys that match.");
            }
            terminal.message(
                    "`slotkeeper lost-writes discard " + record.id() + "` deletes the record when you are done.");
        } else if (!dryRun && match.pattern == null) {
            client.post(LostWritesRecord.PATH + "/" + record.id() + "/review", "{}", ELECTION_ALLOWANCE);
        }
    }

    private ApplyPlan apply(LostWritesRecord record) throws IOException {
        boolean group = StatusView.hasGroups(client.read("/v1/slots"));
        DataScope target = DataScope.select(client, Optional.of(record.shard()).filter(name -> group));
        ApplyPlan.Request request = new ApplyPlan.Request(
                match.keys(),
                matching(overwrite),
                Optional.ofNullable(prefix)
                        .map(text -> DatabaseKey.of(0, text.getBytes(StandardCharsets.UTF_8))
                                .name()));
        try (Reapplier reapplier = new Reapplier(record, request, target.map(), tls.access(login))) {
            ApplyPlan plan = reapplier.plan();
            if (!dryRun && !yes && !plan.steps(Action.OVERWRITE, Action.COPY).isEmpty()) {
                terminal.message(counts(plan, true));
                confirm("Type yes to write them:");
            }
            ApplyPlan result = dryRun ? plan : reapplier.execute(plan);
            List<Step> shown = dryRun
                    ? result.steps(Action.OVERWRITE, Action.COPY, Action.LEAVE, Action.REFUSE)
                    : result.steps(Action.LEAVE, Action.REFUSE);
            Map<DatabaseKey, String> current = reapplier.previews(shown);
            print(() -> json(record, result, shown, current), json -> {
                Json.elements(json.path("conflicts"))
                        .forEach(key -> terminal.line(Json.text(key.path("key")) + ": " + Json.text(key.path("reason"))
                                + "\n  saved: " + key.path("saved").asText()
                                + "\n  now:   " + key.path("current").asText()));
                terminal.line(counts(result, dryRun));
            });
            return result;
        }
    }

    private static String counts(ApplyPlan plan, boolean planned) {
        return "Keys " + (planned ? "to restore: " : "restored: ")
                + plan.steps(Action.OVERWRITE).size()
                + (planned ? "; to copy: " : "; copied: ")
                + plan.steps(Action.COPY).size()
                + "; already in place: " + plan.steps(Action.UNCHANGED).size()
                + "; left alone: " + plan.steps(Action.LEAVE, Action.REFUSE).size() + ".";
    }

    private String json(LostWritesRecord record, ApplyPlan result, List<Step> shown, Map<DatabaseKey, String> current) {
        return Json.write(new TreeMap<>(Map.of(
                "dryRun", dryRun,
                "restored", result.steps(Action.OVERWRITE).size(),
                "copied", result.steps(Action.COPY).size(),
                "unchanged", result.steps(Action.UNCHANGED).size(),
                "conflicts",
                        shown.stream()
                                .map(step -> new TreeMap<>(Map.of(
                                        "key", QuotedText.of(step.key()),
                                        "reason", reason(step),
                                        "saved", describe(record, step.key()),
                                        "current", QuotedText.of(current.getOrDefault(step.key(), "(absent)")))))
                                .toList())));
    }

    private static String reason(Step step) {
        return switch (step.action()) {
            case OVERWRITE -> "it would be restored";
            case COPY -> "it would be copied";
            default -> step.reason();
        };
    }
}
