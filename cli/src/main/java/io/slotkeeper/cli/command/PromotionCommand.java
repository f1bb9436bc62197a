package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.core.request.RefusalCode;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that promote a replica. */
public abstract class PromotionCommand extends ClientCommand {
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

    /** Sends the request for one shard, and returns the response. */
    abstract String request(String shard);

    /** Checks the flags that select the replica. */
    final void checkTarget() {
        refuseCombination(to != null && toZone != null, "--to and --to-zone");
        require(epoch == null || toZone == null, "--epoch and --to-zone cannot be combined. Use --to.");
        require(!"".equals(toZone), "--to-zone is empty. Name a zone.");
    }

    /** Returns a request that selects the replica. */
    final ObjectNode target() {
        return Json.object().put("to", to).put("zone", toZone).put("epoch", epoch);
    }

    /** @param executionTimeout how long the coordinator may take to carry out the request */
    final String post(String shard, String kind, ObjectNode request, Duration executionTimeout) {
        String path = "/v1/shards/" + CoordinatorClient.segment(shard) + "/" + kind;
        return client.post(path, request, executionTimeout.plus(ELECTION_ALLOWANCE));
    }

    /** Promotes a replica of one shard, and prints the result. */
    final void promote(String shard) {
        print(() -> request(shard), result -> {
            printWarnings(result);
            printResult(shard, result);
        });
    }

    final void printResult(String shard, JsonNode result) {
        JsonNode primary = result.path("primary");
        String subject = shard + ": " + Json.address(primary) + " (" + Json.shortId(primary) + ")";
        String loss = Json.text(result.path("loss"));
        if (result.path("dryRun").asBoolean()) {
            terminal.line(subject + " would be the primary. " + loss);
            if (result.has("epoch")) {
                terminal.line("To promote exactly this node, replace --dry-run with --to %s --epoch %s."
                        .formatted(Json.text(primary.path("id")), Json.text(result.path("epoch"))));
            }
            return;
        }
        double blocked = result.path("blockedMillis").asDouble();
        String text = subject + " is the primary, version " + Json.text(result.path("version")) + ", after "
                + Units.exactMillis(result.path("tookMillis").asDouble())
                + (blocked > 0 ? ", writes blocked for " + Units.exactMillis(blocked) : "") + ".";
        terminal.line(terminal.paint(Style.GOOD, text));
        // A switchover never loses writes.
        if (this instanceof FailoverCommand && !loss.isEmpty()) {
            terminal.line(loss);
        }
    }

    @Command(
            name = "failover",
            description = "Promotes a replica immediately, losing any writes that it has not received. Use"
                    + " switchover if the primary is healthy.")
    public static final class FailoverCommand extends PromotionCommand {
        @Parameters(paramLabel = "SHARD", description = "Shard ID, such as s1, or group name.")
        String shard;

        @Option(
                names = "--dry-run",
                fallbackValue = "true",
                description =
                        "Only shows which replica would be promoted, the age of its data, and the estimated loss.")
        boolean dryRun;

        @Option(
                names = "--force",
                fallbackValue = "true",
                description = "Promotes a replica that may lack confirmed writes, or one with priority 0 while the old"
                        + " primary cannot be reached. The output states what is given up.")
        boolean force;

        @Override
        void run() {
            checkTarget();
            promote(shard);
        }

        /** A failover has no timeout: it pauses no writes, so there is nothing to roll back. */
        @Override
        String request(String shard) {
            ObjectNode request = target().put("dryRun", dryRun ? true : null).put("force", force ? true : null);
            return post(shard, "failover", request, Duration.ofSeconds(5));
        }
    }

    /**
     * With {@code --to-zone}, it sends one request per shard, so that the user sees the progress and can interrupt it. The
     * JSON output is then that of {@code POST /v1/switchover}.
     */
    @Command(
            name = "switchover",
            description = "Promotes a replica without losing acknowledged writes. Rolls back on timeout.")
    public static final class SwitchoverCommand extends PromotionCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "SHARD",
                description = "Shard ID, such as s1, or group name. Default with --to-zone: all, one after another.")
        String shard;

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                defaultValue = "2s",
                converter = DurationConverter.class,
                description = "Longest write pause before the switchover is rolled back, 100ms to 60s."
                        + " Default: ${DEFAULT-VALUE}.")
        Duration timeout;

        private final ArrayNode outcomes = JsonNodeFactory.instance.arrayNode();
        private final Set<JsonNode> shownWarnings = new HashSet<>();

        @Override
        void run() {
            checkTarget();
            if (toZone == null) {
                require(
                        shard != null,
                        "Missing required parameter: 'SHARD'. Name a shard, or use --to-zone for all shards.");
                promote(shard);
            } else if (shard == null) {
                sendAll(this::switchAllOver);
            } else {
                sendAll(() -> switchOver(shard));
                printJson(true);
            }
        }

        @Override
        String request(String shard) {
            return post(
                    shard, "switchover", target().put("timeoutMillis", checkedMillis("--timeout", timeout)), timeout);
        }

        /** A shard's refusal or timeout does not stop the others. Any other error does, because it would repeat. */
        private void switchAllOver() {
            List<String> shards = Json.elements(client.read("/v1/slots").path("shards"))
                    .map(shard -> Json.text(shard.path("id")))
                    .toList();
            if (shards.isEmpty()) {
                throw CommandFailure.failed("There are no shards yet. Wait until the cluster is formed.");
            }
            List<String> refused = new ArrayList<>();
            ExitCode exitCode = ExitCode.FAILED;
            for (String shard : shards) {
                try {
                    switchOver(shard);
                } catch (ProblemException e) {
                    if (e.status() != HttpURLConnection.HTTP_CONFLICT
                            && e.status() != HttpURLConnection.HTTP_GATEWAY_TIMEOUT) {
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
                        "Not switched over to zone " + toZone + ": " + String.join(", ", refused)
                                + ". Fix the causes above, and repeat the command.");
            }
        }

        private void switchOver(String shard) {
            try {
                JsonNode result = Json.parse(request(shard));
                outcome(shard, "switched").set("result", result);
                if (!output.json()) {
                    if (shownWarnings.add(result.path("warnings"))) {
                        printWarnings(result);
                    }
                    printResult(shard, result);
                }
            } catch (ProblemException e) {
                if (!e.code().equals(RefusalCode.ALREADY_PRIMARY.name())) {
                    throw e;
                }
                outcome(shard, "already");
                if (!output.json()) {
                    terminal.line(shard + ": the primary is already in zone " + toZone + ".");
                }
            }
        }

        private ObjectNode outcome(String shard, String outcome) {
            return outcomes.addObject().put("shard", shard).put("outcome", outcome);
        }

        private void printJson(boolean complete) {
            if (output.json()) {
                terminal.line(Json.write(Json.object()
                        .put("zone", toZone)
                        .put("complete", complete)
                        .set("shards", outcomes)));
            }
        }
    }
}
