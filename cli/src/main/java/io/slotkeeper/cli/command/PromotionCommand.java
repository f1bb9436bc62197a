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
import picocli.CommandLine.Parameters;

/** Base class of {@code failover} and {@code switchover}. */
abstract class PromotionCommand extends ClientCommand {
    private final String kind;

    @Parameters(paramLabel = "SHARD", description = "Shard ID, such as s1, or group name.")
    String shard;

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description = "Node ID or agent name of the replica to promote. Default: the best replica.")
    String to;

    PromotionCommand(String kind) {
        this.kind = kind;
    }

    /** Returns how long the coordinator may take to carry out the request. */
    abstract Duration executionTimeout();

    /** Adds the command's own fields to the request. */
    abstract void addFields(Map<String, Object> request);

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        Map<String, Object> request = new LinkedHashMap<>();
        if (to != null) {
            request.put("to", to);
        }
        addFields(request);
        String path = "/v1/shards/" + RestPaths.segment(shard) + "/" + kind;
        output.print(
                terminal,
                () -> client.post(path, Json.write(request), executionTimeout().plus(ELECTION_ALLOWANCE)),
                this::printResult);
    }

    private void printResult(Terminal terminal, JsonNode result) {
        printWarnings(terminal, result);
        JsonNode primary = result.path("primary");
        if (result.path("dryRun").asBoolean()) {
            terminal.line(String.format(
                    Locale.ROOT,
                    "%s: %s (%s) would be the primary. %s",
                    shard,
                    Json.address(primary),
                    Json.shortId(primary),
                    Json.text(result.path("loss"))));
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
        // Coordinators of earlier releases do not report the loss. A switchover never loses writes.
        String loss = Json.text(result.path("loss"));
        if (kind.equals("failover") && !loss.isEmpty()) {
            terminal.line(loss);
        }
    }
}
