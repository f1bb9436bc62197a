package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.core.request.RefusalCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs {@code switchover --to-zone}. It sends one request per shard, so that the user sees the progress and can interrupt
 * it. The JSON output is that of {@code POST /v1/switchover}.
 */
final class ZoneSwitchoverRun {
    private static final int CONFLICT = 409;
    private static final int GATEWAY_TIMEOUT = 504;

    private final SwitchoverCommand command;
    private final CoordinatorClient client;
    private final Terminal terminal;
    private final ArrayNode outcomes = JsonNodeFactory.instance.arrayNode();
    private final Set<JsonNode> shownWarnings = new HashSet<>();

    ZoneSwitchoverRun(SwitchoverCommand command, CoordinatorClient client, Terminal terminal) {
        this.command = command;
        this.client = client;
        this.terminal = terminal;
    }

    void runOne(String shard) {
        switchOver(shard);
        printJson(true);
    }

    /** A shard's refusal or timeout does not stop the others. Any other error does, because it would repeat. */
    void runAll() {
        List<String> shards = Json.elements(Json.parse(client.get("/v1/slots")).path("shards"))
                .map(shard -> Json.text(shard.path("id")))
                .toList();
        if (shards.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "There are no shards yet. Wait until the cluster is formed.");
        }
        List<String> refused = new ArrayList<>();
        ExitCode exitCode = ExitCode.FAILED;
        for (String shard : shards) {
            try {
                switchOver(shard);
            } catch (ProblemException e) {
                if (e.status() != CONFLICT && e.status() != GATEWAY_TIMEOUT) {
                    throw e;
                }
                refused.add(shard);
                exitCode = e.exitCode() == ExitCode.OUTCOME_UNKNOWN ? ExitCode.OUTCOME_UNKNOWN : exitCode;
                outcome(shard, "refused").put("code", e.code()).put("detail", e.detail());
                terminal.message(shard + ": " + e.getMessage());
            }
        }
        printJson(refused.isEmpty());
        if (!refused.isEmpty()) {
            throw new CommandFailure(
                    exitCode,
                    "Not switched over to zone " + command.toZone + ": " + String.join(", ", refused)
                            + ". Fix the causes above, and repeat the command.");
        }
    }

    private void switchOver(String shard) {
        try {
            JsonNode result = Json.parse(command.send(client, shard));
            outcome(shard, "switched").set("result", result);
            if (!command.output.json()) {
                if (shownWarnings.add(result.path("warnings"))) {
                    ClientCommand.printWarnings(terminal, result);
                }
                command.printResult(terminal, shard, result);
            }
        } catch (ProblemException e) {
            if (!e.code().equals(RefusalCode.ALREADY_PRIMARY.name())) {
                throw e;
            }
            outcome(shard, "already");
            if (!command.output.json()) {
                terminal.line(shard + ": the primary is already in zone " + command.toZone + ".");
            }
        }
    }

    private ObjectNode outcome(String shard, String outcome) {
        return outcomes.addObject().put("shard", shard).put("outcome", outcome);
    }

    private void printJson(boolean complete) {
        if (command.output.json()) {
            ObjectNode json = outcomes.objectNode().put("zone", command.toZone).put("complete", complete);
            json.set("shards", outcomes);
            terminal.line(Json.write(json));
        }
    }
}
