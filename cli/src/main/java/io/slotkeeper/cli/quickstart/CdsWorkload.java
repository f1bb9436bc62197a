package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The workload of a CDS training run, on two shards. The run shares the machine with a build or an installation, so
 * leaders may change, agents may be late and requests may be refused. Each step is therefore retried until its result
 * is visible.
 */
final class CdsWorkload {
    private static final int MOVED_SLOTS = 64;
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 20_000_000;

    private final CoordinatorClient client;

    CdsWorkload(CoordinatorClient client) {
        this.client = client;
    }

    void run() {
        moveKeys();
        // Switch over and back, so that each agent of the shard both promotes and demotes its node.
        switchOver();
        switchOver();
        await(
                "The cluster did not become healthy",
                () -> Health.firstProblem(get("/v1/status")).isEmpty());
        // Crash one node of the agent that may run in its own JVM, and one node of an agent in this JVM.
        crash(0);
        crash(1);
        readOneChange();
    }

    private void moveKeys() {
        await("No keys were written", () -> {
            writeKeys(shard(0).path("primary"));
            return true;
        });
        String move = Json.write(Map.of(
                "kind",
                "move",
                "slots",
                "0-" + (MOVED_SLOTS - 1),
                "shard",
                shard(1).path("id").asText()));
        await("The slots did not move", () -> {
            List<String> states = get("/v1/operations").findValuesAsText("state");
            if (states.isEmpty()) {
                client.post("/v1/operations", move, STEP_TIMEOUT);
            }
            return states.contains("done");
        });
    }

    /** Switches the first shard over to its replica. */
    void switchOver() {
        JsonNode before = shard(0);
        // Name the target, so that a repeated request does not switch back.
        String request = Json.write(Map.of("to", before.at("/replicas/0/id").asText()));
        await("The switchover did not complete", () -> {
            if (isReplaced(0, before.path("primary"))) {
                return true;
            }
            client.post("/v1/shards/" + before.path("id").asText() + "/switchover", request, STEP_TIMEOUT);
            return false;
        });
    }

    private void crash(int shard) {
        JsonNode primary = shard(shard).path("primary");
        try (RedisSession redis = new RedisSession(RedisAccess.none(), STEP_TIMEOUT)) {
            String info = redis.call(NodeAddress.of(primary), "INFO", "server");
            ProcessHandle.of(Long.parseLong(info.replaceFirst("(?s).*\\bprocess_id:([0-9]+).*", "$1")))
                    .ifPresent(ProcessHandle::destroyForcibly);
        }
        await("The failover did not complete", () -> isReplaced(shard, primary));
    }

    private void readOneChange() {
        long before = get("/v1/slots").path("version").asLong() - 1;
        long deadline = System.nanoTime() + STEP_TIMEOUT.toNanos();
        AtomicBoolean read = new AtomicBoolean();
        new SlotMapFollower(client, before, notice -> {})
                .follow((frame, text) -> read.set(true), () -> read.get() || System.nanoTime() - deadline > 0);
    }

    private boolean isReplaced(int shard, JsonNode primary) {
        return !shard(shard).at("/primary/id").equals(primary.path("id"));
    }

    private JsonNode shard(int index) {
        return get("/v1/slots").path("shards").path(index);
    }

    private JsonNode get(String path) {
        return Json.parse(client.get(path));
    }

    private static void await(String timeoutMessage, BooleanSupplier done) {
        long deadline = System.nanoTime() + STEP_TIMEOUT.toNanos();
        String refusal = ".";
        while (System.nanoTime() - deadline < 0) {
            try {
                if (done.getAsBoolean()) {
                    return;
                }
            } catch (ProblemException | RedisCallException e) {
                refusal = ": " + e.getMessage();
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw new CommandFailure(
                ExitCode.FAILED, timeoutMessage + " within " + STEP_TIMEOUT.toSeconds() + " s" + refusal);
    }

    private static void writeKeys(JsonNode primary) {
        try (RedisSession redis = new RedisSession(RedisAccess.none(), STEP_TIMEOUT)) {
            for (int slot = 0; slot < MOVED_SLOTS; slot++) {
                String tag = "{" + HashTags.forSlot(slot) + "}";
                redis.call(NodeAddress.of(primary), "SET", "text:" + tag, "1", "EX", "1000");
                redis.call(NodeAddress.of(primary), "HSET", "hash:" + tag, "field", "1");
            }
        }
    }
}
