package io.slotkeeper.bench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import redis.clients.jedis.HostAndPort;

/**
 * Reads the leases that a cluster currently uses. They exceed the setting after a crowded start. Not thread-safe.
 *
 * @param settingMillis the coordinators' lease setting
 */
public record LeaseWatch(CoordinatorClient client, long settingMillis) {
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(250);

    /** Returns the longest lease, in milliseconds, of the primaries whose address matches. */
    public long longestMillis(Predicate<HostAndPort> primaries) {
        return allMillis(primaries).stream().max(Long::compare).orElse(0L);
    }

    /** Returns the leases, in milliseconds, of the primaries whose address matches; -1 while no timer is armed. */
    public List<Long> allMillis(Predicate<HostAndPort> primaries) {
        List<Long> leases = new ArrayList<>();
        for (JsonNode shard : Json.parse(client.get("/v1/shards")).path("shards")) {
            JsonNode primary = shard.path("primary");
            if (primaries.test(new HostAndPort(
                    Json.text(primary.path("host")), primary.path("port").asInt()))) {
                leases.add(
                        shard.path("silenceMillis").asLong() < 0
                                ? -1
                                : shard.path("leaseMillis").asLong());
            }
        }
        return leases;
    }

    /** Waits for a limited time until these primaries have timers of the configured length, and reports the wait. */
    public void awaitSettled(Predicate<HostAndPort> primaries, Consumer<String> progress) {
        long begin = System.nanoTime();
        boolean waited = false;
        while (System.nanoTime() - begin < SETTLE_TIMEOUT.toNanos()
                && allMillis(primaries).stream().anyMatch(millis -> millis != settingMillis)) {
            waited = true;
            Polls.pause(POLL);
        }
        if (waited) {
            progress.accept("waited " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin) + " s (limit "
                    + SETTLE_TIMEOUT.toSeconds() + " s) for the lease to settle at " + settingMillis + " ms");
        }
    }
}
