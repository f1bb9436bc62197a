package io.slotkeeper.bench.rebalance;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.ProcessesContender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/**
 * A Slotkeeper cluster that grows with {@code slotkeeper add-shard}, which forms the shard and then moves slots at
 * once.
 */
final class SlotkeeperGrowth implements GrowingCluster {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    /** The same interval as the CLI uses. Each poll takes CPU time from the measured clients. */
    private static final Duration POLL = Duration.ofMillis(200);

    private final ProcessesContender cluster;
    private String operation = "";

    private SlotkeeperGrowth(ProcessesContender cluster) {
        this.cluster = cluster;
    }

    /** Starts the cluster and the nodes of the new shard. */
    static SlotkeeperGrowth start(BenchSetup layout) {
        return new SlotkeeperGrowth(ProcessesContender.start(layout, 1 + layout.replicas(), layout::debuggable));
    }

    @Override
    public String name() {
        return cluster.name();
    }

    @Override
    public List<HostAndPort> addresses() {
        return cluster.addresses();
    }

    @Override
    public List<HostAndPort> spares() {
        return cluster.spares();
    }

    @Override
    public void join() {
        String begun = cluster.client().post("/v1/operations", "{\"kind\":\"add-shard\"}", REQUEST_TIMEOUT);
        operation = "/v1/operations/" + Json.parse(begun).path("id").asLong();
        String shard = "/v1/shards/" + Json.text(Json.parse(begun).path("shard"));
        Polls.until(
                () -> Json.text(Json.parse(cluster.client().get(shard)).path("state"))
                                .equals("active")
                        ? Optional.empty()
                        : Optional.of("the new shard is not formed"),
                cluster.name(),
                JOIN_TIMEOUT);
    }

    @Override
    public void grow() {
        Polls.until(this::pollOperation, cluster.name(), TIMEOUT, POLL);
    }

    private Optional<String> pollOperation() {
        JsonNode now = Json.parse(cluster.client().get(operation));
        String state = Json.text(now.path("state"));
        if (state.equals("aborted") || state.equals("paused")) {
            throw new BenchFailure("The operation is " + state + ": " + Json.text(now.path("reason")));
        }
        return state.equals("done") ? Optional.empty() : Optional.of("the operation is " + state);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
