package io.slotkeeper.bench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import redis.clients.jedis.HostAndPort;

/**
 * Reads the leases that a cluster currently uses. They exceed the setting after a crowded start, and a short lease
 * begins only after a trial. Not thread-safe.
 *
 * @param setting the coordinators' lease setting
 */
public record LeaseWatch(CoordinatorClient client, LeaseTiming setting) {
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(250);

    /** Returns the longest lease, in milliseconds, of the primaries whose address matches. */
    public long longestMillis(Predicate<HostAndPort> primaries) {
        return allMillis(primaries).stream().max(Long::compare).orElse(0L);
    }

    /** Returns the leases, in milliseconds, of the primaries whose address matches. */
    public List<Long> allMillis(Predicate<HostAndPort> primaries) {
        List<Long> leases = new ArrayList<>();
        for (JsonNode shard : Json.parse(client.get("/v1/shards")).path("shards")) {
            JsonNode primary = shard.path("primary");
            if (primaries.test(new HostAndPort(
                    Json.text(primary.path("host")), primary.path("port").asInt()))) {
                leases.add(shard.path("leaseMillis").asLong());
            }
        }
        return leases;
    }

    /** Waits for a limited time until these primaries hold no longer lease than the setting, and reports the wait. */
    public void awaitSettled(Predicate<HostAndPort> primaries, Consumer<String> progress) {
        // The last regular lease is still valid when the first short one is granted.
        long expiryNanos = setting.isShort() ? setting.regular().fencedAfterNanos() : 0;
        long begin = System.nanoTime();
        long settledAt = begin + expiryNanos;
        boolean waited = false;
        while (System.nanoTime() - begin < SETTLE_TIMEOUT.toNanos()) {
            if (longestMillis(primaries) > setting.leaseMillis()) {
                waited = true;
                settledAt = System.nanoTime() + POLL.toNanos() + expiryNanos;
            } else if (System.nanoTime() - settledAt >= 0) {
                break;
            }
            Polls.pause(POLL);
        }
        if (waited) {
            progress.accept("waited " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin) + " s (limit "
                    + SETTLE_TIMEOUT.toSeconds() + " s) for the lease to settle at " + setting.leaseMillis() + " ms");
        }
    }
}
