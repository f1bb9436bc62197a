package io.slotkeeper.bench.clients;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.LoadShape;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.QuickstartContender;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.testkit.WriteLoad;
import java.time.Duration;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/**
 * Injects faults into the shard that owns slot 0. It also measures the failover itself, with a reference client that
 * knows all nodes and tries them in turn. Not thread-safe.
 */
final class ShardFaults implements AutoCloseable {
    /** The number of slots, starting at 0, that a rebalance moves. */
    static final int SLOTS = 200;

    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration NO_FAULT_DURATION = Duration.ofSeconds(2);

    private final QuickstartContender cluster;
    private final SlotMapSubscription slots;
    private final WriteLoad reference;

    ShardFaults(QuickstartContender cluster, SlotMapSubscription slots, int shards) {
        this.cluster = cluster;
        this.slots = slots;
        this.reference = new LoadShape(1, PAUSE, shards).start(cluster.addresses());
    }

    /** Returns the node that the next fault would hit. */
    HostAndPort primary() {
        Shard shard = shard();
        Node primary = shard.primary().orElseThrow(() -> new BenchFailure("Shard " + shard.id() + " has no primary."));
        return new HostAndPort(primary.host(), primary.port());
    }

    private Shard shard() {
        return slots.map().shardOf(0).orElseThrow(() -> new BenchFailure("No shard owns slot 0."));
    }

    /**
     * Injects a fault, and returns the nanoseconds until another node accepted a write; empty if the fault causes no
     * failover. The cluster may still be recovering afterwards.
     */
    Optional<Long> inject(ClientFault fault) {
        Shard shard = shard();
        HostAndPort address = primary();
        long begun = System.nanoTime();
        switch (fault) {
            // Only waiting can show the machine's own noise.
            case NONE -> Polls.pause(NO_FAULT_DURATION);
            case SWITCHOVER -> cluster.switchOver(0);
            case CRASH, LOSS -> begun = cluster.kill(address);
            case HANG -> cluster.freeze(address);
            case REBALANCE -> {
                String other = slots.map().shards().stream()
                        .map(Shard::id)
                        .filter(id -> !id.equals(shard.id()))
                        .findFirst()
                        .orElseThrow(() -> new BenchFailure("A rebalance needs at least two shards."));
                move(other);
                move(shard.id());
            }
        }
        if (fault == ClientFault.NONE || fault == ClientFault.REBALANCE) {
            return Optional.empty();
        }
        return Optional.of(reference
                        .awaitAckFromOtherNode(address, begun, shard.slots()::contains, TIMEOUT)
                        .times()
                        .acked()
                - begun);
    }

    private void move(String shard) {
        String begun = cluster.client()
                .post(
                        "/v1/operations",
                        "{\"kind\":\"move\",\"slots\":\"0-" + (SLOTS - 1) + "\",\"shard\":\"" + shard + "\"}",
                        TIMEOUT);
        String operation = "/v1/operations/" + Json.parse(begun).path("id").asLong();
        Polls.until(
                () -> {
                    String state = Json.text(
                            Json.parse(cluster.client().get(operation)).path("state"));
                    return state.equals("done") ? Optional.empty() : Optional.of("the move of slots is " + state);
                },
                cluster.name(),
                TIMEOUT);
    }

    @Override
    public void close() {
        reference.close();
    }
}
