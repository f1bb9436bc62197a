package io.slotkeeper.bench.stream;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.QuickstartContender;
import io.slotkeeper.bench.cluster.SlotkeeperContender;
import io.slotkeeper.bench.report.Distribution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures how fast a slot map change reaches each of many subscribers. The clock starts when the leader creates the
 * record, before it is committed. That time comes from the history, which uses this machine's wall clock.
 */
public record StreamBench(BenchSetup layout, int subscribers, int changes, Consumer<String> progress) {
    private static final long ARRIVAL_MILLIS = 20_000;
    private static final Duration SWITCH_TIMEOUT = Duration.ofSeconds(20);
    private static final int HISTORY = 100;

    /** Starts a cluster and the subscribers, and then switches the shards over, one at a time. */
    public StreamReport run(BenchSession session) {
        progress.accept("starting " + layout.shards() + " shards with " + layout.replicas() + " replica(s) each");
        return session.with(() -> QuickstartContender.start(layout), cluster -> {
            progress.accept("connecting " + subscribers + " subscribers");
            return session.with(
                    () -> Subscribers.connect(cluster.client().coordinators(), OptionalLong.empty(), subscribers),
                    connected -> measure(cluster, connected));
        });
    }

    private StreamReport measure(SlotkeeperContender cluster, Subscribers connected) {
        List<DeliveryTimes> deliveries = new ArrayList<>();
        for (int i = 0; i < changes; i++) {
            cluster.awaitHealthy();
            DeliveryTimes delivery = change(cluster.client(), "s" + (i % layout.shards() + 1), connected);
            deliveries.add(delivery);
            progress.accept("change " + (i + 1) + " of " + changes + ": the last of " + subscribers
                    + " subscribers received it after " + Distribution.text(delivery.last() / 1e6) + " ms");
        }
        return new StreamReport(subscribers, deliveries, connected.faultCount(), connected.faults());
    }

    private static DeliveryTimes change(CoordinatorClient client, String shard, Subscribers connected) {
        long version = Json.parse(client.post("/v1/shards/" + shard + "/switchover", "{}", SWITCH_TIMEOUT))
                .path("version")
                .asLong();
        List<Long> arrivals = connected.await(version, ARRIVAL_MILLIS).sorted();
        long recorded = recordedNanos(client, version);
        return new DeliveryTimes(
                arrivals.get(0) - recorded,
                arrivals.get(arrivals.size() / 2) - recorded,
                arrivals.get(arrivals.size() - 1) - recorded);
    }

    /**
     * Returns when a version's record was created, as a {@link System#nanoTime()}. It is up to 1 ms too early, because
     * the history stores whole milliseconds.
     */
    private static long recordedNanos(CoordinatorClient client, long version) {
        JsonNode history =
                Json.parse(client.get("/v1/history?limit=" + HISTORY)).path("history");
        long atMillis = Json.elements(history)
                .filter(entry -> entry.path("version").asLong() == version)
                .filter(entry -> Json.text(entry.path("event")).equals("PRIMARY_ACTIVATED"))
                .mapToLong(entry -> entry.path("atMillis").asLong())
                .findFirst()
                .orElseThrow(() -> new BenchFailure("The history has no activation of version " + version + "."));
        return System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - atMillis);
    }
}
