package io.slotkeeper.blackbox.round;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.blackbox.client.MapFollower;
import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.client.Rest;
import io.slotkeeper.blackbox.client.SlotMap;
import io.slotkeeper.blackbox.history.Event.Forced;
import io.slotkeeper.blackbox.history.Event.StepTaken;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Installation;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Step;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Takes planned steps and follows the recovery procedures of the docs. */
record Operator(Installation installation, Recorder recorder, MapFollower maps) {
    private static final long OPERATION_MILLIS = 90_000;
    private static final Set<String> RUNNING = Set.of("queued", "running", "paused", "aborting");
    private static final Set<String> ENDED = Set.of("done", "aborted");

    private record Result(boolean succeeded, String detail) {}

    /** A busy machine can make a healthy installation refuse or roll back a step, hence the attempts. */
    void take(Step step, int attempts) {
        long started = recorder.now();
        Result result = attempt(step);
        for (int i = 1; i < attempts && !result.succeeded(); i++) {
            recorder.note("the step is repeated: " + result.detail());
            Wait.millis(2_000);
            // A request that got no answer may have started an operation.
            Wait.until(OPERATION_MILLIS, () -> !operationRunning());
            result = attempt(step);
        }
        recorder.add(new StepTaken(started, recorder.now(), step, result.succeeded(), result.detail()));
    }

    private Result attempt(Step step) {
        SlotMap.Shard shard = maps.map().shardOf(Layout.MAIN_TAG).orElseThrow();
        return switch (step) {
            case SWITCHOVER -> {
                Rest.Reply reply = post("/v1/shards/" + shard.id() + "/switchover", Map.of());
                yield new Result(reply.ok(), reply.text());
            }
            case MOVE -> move(shard);
            case BACKUP -> backUp();
        };
    }

    private Result move(SlotMap.Shard from) {
        String to = maps.map().shards().stream()
                .map(SlotMap.Shard::id)
                .filter(id -> !id.equals(from.id()))
                .findFirst()
                .orElseThrow();
        String slot = Integer.toString(SlotMap.slotOf(Layout.MAIN_TAG));
        Rest.Reply reply = post("/v1/operations", Map.of("kind", "move", "slots", slot, "shard", to));
        if (!reply.ok()) {
            return new Result(false, reply.text());
        }
        String path = "/v1/operations/" + reply.json().path("id").asText();
        Wait.until(
                OPERATION_MILLIS, () -> ENDED.contains(get(path).path("state").asText()));
        JsonNode operation = get(path);
        return new Result(operation.path("state").asText().equals("done"), operation.toString());
    }

    private Result backUp() {
        String directory =
                Installation.BACKUPS.resolve(Long.toString(System.nanoTime())).toString();
        Shell.Result result = installation.backUp(directory);
        if (result.code() == 0) {
            result = installation.cli("backup", "verify", directory);
        }
        return new Result(result.code() == 0, result.output());
    }

    /** Runs {@code failover --force} on those shards of the tags that wait for a manual failover. */
    void forceWhereAsked(List<String> tags) {
        SlotMap map = maps.map();
        for (SlotMap.Shard shard : tags.stream()
                .flatMap(tag -> map.shardOf(tag).stream())
                .distinct()
                .toList()) {
            String path = "/v1/shards/" + shard.id();
            // The findings may name only the cause, but a manual failover is refused with the reason for waiting.
            String status = get(path).path("findings") + " "
                    + post(path + "/failover", Map.of("dryRun", true)).text();
            if (Stream.of("CONFIRMED_WRITES_AT_RISK", "--force", "slotkeeper failover")
                    .anyMatch(status::contains)) {
                long sent = recorder.now();
                Rest.Reply reply = post(path + "/failover", Map.of("force", true));
                recorder.note("failover --force on " + status + " returned " + reply);
                if (reply.status() / 100 != 4) {
                    recorder.add(new Forced(sent, shard.id()));
                }
            }
        }
    }

    /**
     * Takes the next step of "A replica has lost its disk" in docs/operations.md. A cluster node keeps its ID on disk, so
     * it returns as a stranger, which is added before the lost node is removed.
     */
    void replaceLostNodes() {
        if (!installation.layout().cluster() || operationRunning()) {
            return;
        }
        for (SlotMap.Shard shard : maps.map().shards()) {
            for (SlotMap.Node replica : shard.replicas()) {
                String id = nodeIdAt(replica.address()).orElse(replica.id());
                if (!id.equals(replica.id())) {
                    Map<String, ?> request =
                            shard.nodes().anyMatch(node -> node.id().equals(id))
                                    ? Map.of("kind", "remove-replica", "nodes", List.of(replica.id()))
                                    : Map.of("kind", "add-replica", "shard", shard.id(), "nodes", List.of(id));
                    recorder.note(request + " returned " + post("/v1/operations", request));
                    return;
                }
            }
        }
    }

    private boolean operationRunning() {
        return get("/v1/operations").findValuesAsText("state").stream().anyMatch(RUNNING::contains);
    }

    private Optional<String> nodeIdAt(String address) {
        try (Resp server = new Resp(address, Resp.SERVER_PORT, 1_000, installation.login())) {
            return Optional.of((String) server.call("CLUSTER", "MYID"));
        } catch (IOException notYetUp) {
            return Optional.empty();
        }
    }

    private JsonNode get(String path) {
        return Rest.getFromAny(installation.coordinators(), path);
    }

    private Rest.Reply post(String path, Map<String, ?> body) {
        return Rest.post(installation.coordinators().get(0), path, body);
    }
}
