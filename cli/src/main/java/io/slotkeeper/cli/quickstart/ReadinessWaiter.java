package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits until the cluster reports that it is ready and every shard has accepted a write. Prints what it is waiting for.
 */
final class ReadinessWaiter {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 25;

    /**
     * A cluster node rejects writes for this long after its start. Polling earlier would only take CPU from the start.
     */
    private static final long FIRST_WRITE_MILLIS = 2000;

    private final CoordinatorClient client;
    private final RedisAccess login;
    private final QuickstartConsole console;
    private String lastMessage = "";
    private long version;

    ReadinessWaiter(CoordinatorClient client, Optional<String> password, QuickstartConsole console) {
        this.client = client;
        this.login = new RedisAccess(Optional.empty(), password, Optional.empty());
        this.console = console;
    }

    /**
     * Blocks until the cluster is writable.
     *
     * @param nodesStartedNanos when the Redis servers were started
     * @return the version of the slot map whose shards accepted the writes
     * @throws CommandFailure after two minutes, naming the last obstacle, or when interrupted
     */
    long await(long nodesStartedNanos) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        // Computing the hash tags takes tens of milliseconds, which cost nothing while the nodes still reject writes.
        keyIn(0);
        Optional<String> waitingFor = poll();
        while (waitingFor.isPresent()) {
            logIfChanged(waitingFor.get());
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "The cluster is not writable after " + TIMEOUT.toSeconds() + " s: " + waitingFor.get()
                                + ". See slotkeeper.log in the data directory; use --data-dir DIR to keep it.");
            }
            long ageMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nodesStartedNanos);
            pause(Math.max(POLL_MILLIS, FIRST_WRITE_MILLIS - ageMillis));
            waitingFor = poll();
        }
        return version;
    }

    /** Returns what the cluster is still waiting for, or empty if it is writable. */
    private Optional<String> poll() {
        try {
            JsonNode status = Json.parse(client.get("/v1/status"));
            if (!status.path("ready").asBoolean()) {
                return Optional.of(Json.text(status.path("phase")) + ": " + Json.text(status.path("text")));
            }
            JsonNode slotMap = Json.parse(client.get("/v1/slots"));
            version = slotMap.path("version").asLong();
            return writeToAll(slotMap);
        } catch (CommandFailure e) {
            if (e.exitCode() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return Optional.of(e.getMessage());
        }
    }

    /** Writes and deletes a key on every shard, because only a client's write counts, whatever the status reports. Returns the first failure. */
    private Optional<String> writeToAll(JsonNode slotMap) {
        if (slotMap.path("shards").isEmpty()) {
            return Optional.of("no shard is published yet");
        }
        try (RedisSession redis = new RedisSession(login, WRITE_TIMEOUT)) {
            return Json.elements(slotMap.path("shards"))
                    .flatMap(shard -> write(redis, shard).stream())
                    .findFirst();
        }
    }

    private static String keyIn(int slot) {
        return "slotkeeper:probe:{" + HashTags.forSlot(slot) + "}";
    }

    private static Optional<String> write(RedisSession redis, JsonNode shard) {
        JsonNode primary = shard.path("primary");
        String key = keyIn(shard.path("slots").path(0).path(0).asInt());
        NodeAddress address = NodeAddress.of(primary);
        try {
            // The TTL removes the key if the DEL is lost.
            redis.call(address, "SET", key, "1", "EX", "10");
            redis.call(address, "DEL", key);
            return Optional.empty();
        } catch (RedisCallException e) {
            return Optional.of(shard.path("id").asText() + " refuses writes: " + e.getMessage());
        }
    }

    private void logIfChanged(String text) {
        if (!text.equals(lastMessage)) {
            console.log(text);
            lastMessage = text;
        }
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while the cluster was starting.", e);
        }
    }
}
