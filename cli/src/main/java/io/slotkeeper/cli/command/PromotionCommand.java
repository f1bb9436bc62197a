package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.RestPaths;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Base class of {@code failover} and {@code switchover}. */
abstract class PromotionCommand extends ClientCommand {
    private final String kind;

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description = "Node ID or agent name of the replica to promote. Default: the best replica.")
    String to;

    @Option(names = "--to-zone", paramLabel = "ZONE", description = "Zone of the replica to promote.")
    String toZone;

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description =
                    "Refuses the request if the shard has had a promotion since the dry run that showed this epoch.")
    Long epoch;

    PromotionCommand(String kind) {
        this.kind = kind;
    }

    /** Returns how long the coordinator may take to carry out the request. */
    abstract Duration executionTimeout();

    /** Adds the command's own fields to the request. */
    abstract void addFields(Map<String, Object> request);

    /** Promotes a replica of one shard, and prints the result. */
    final void promote(CoordinatorClient client, Terminal terminal, String shard) {
        output.print(terminal, () -> send(client, shard), (out, result) -> {
            printWarnings(out, result);
            printResult(out, shard, result);
        });
    }

    /** Sends the request for one shard, and returns the response. */
    final String send(CoordinatorClient client, String shard) {
        Map<String, Object> request = new LinkedHashMap<>();
        if (to != null) {
            request.put("to", to);
        }
        if (toZone != null) {
            request.put("zone", toZone);
        }
        if (epoch != null) {
            request.put("epoch", epoch);
        }
        addFields(request);
        String path = "/v1/shards/" + RestPaths.segment(shard) + "/" + kind;
        return client.post(path, Json.write(request), executionTimeout().plus(ELECTION_ALLOWANCE));
    }

    /** Checks the flags that select the replica. */
    final void checkTarget() {
        if (to != null && toZone != null) {
            throw new ParameterException(
                    spec.commandLine(), "--to and --to-zone cannot be combined. Use only one of them.");
        }
        if (epoch != null && toZone != null) {
            throw new ParameterException(spec.commandLine(), "--epoch and --to-zone cannot be combined. Use --to.");
        }
        if (toZone != null && toZone.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--to-zone is empty. Name a zone.");
        }
    }

    final void printResult(Terminal terminal, String shard, JsonNode result) {
        JsonNode primary = result.path("primary");
        if (result.path("dryRun").asBoolean()) {
            terminal.line(String.format(
                    Locale.ROOT,
                    "%s: %s (%s) would be the primary. %s",
                    shard,
                    Json.address(primary),
                    Json.shortId(primary),
                    Json.text(result.path("loss"))));
            if (result.has("epoch")) {
                terminal.line("To promote exactly this node, replace --dry-run with --to %s --epoch %s."
                        .formatted(Json.text(primary.path("id")), Json.text(result.path("epoch"))));
            }
            return;
        }
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                "%s: %s (%s) is the primary, version %s, after %.1f ms",
                shard,
                Json.address(primary),
                Json.shortId(primary),
                Json.text(result.path("version")),
                result.path("tookMillis").asDouble()));
        if (result.path("blockedMillis").asDouble() > 0) {
            text.append(String.format(
                    Locale.ROOT,
                    ", writes blocked for %.1f ms",
                    result.path("blockedMillis").asDouble()));
        }
        terminal.line(terminal.paint(Style.GOOD, text.append('.').toString()));
        // A switchover never loses writes.
        String loss = Json.text(result.path("loss"));
        if (kind.equals("failover") && !loss.isEmpty()) {
            terminal.line(loss);
        }
    }
}
