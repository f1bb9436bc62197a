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
 * Hits the shard that owns slot 0, and says how long that lasted for a client that knows the shard's nodes and tries one after the other:
 * the failover itself. Used by one thread.
 */
final class ShardFaults implements AutoCloseable {
    /** From 0; these move in a rebalance. */
    static final int SLOTS = 200;

    private static final Duration PAUSE = Duration.ofMillis(1);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration QUIET = Duration.ofSeconds(2);

    private final QuickstartContender cluster;
    private final SlotMapSubscription slots;
    private final WriteLoad reference;

    ShardFaults(QuickstartContender cluster, SlotMapSubscription slots, int shards) {
        this.cluster = cluster;
        this.slots = slots;
        this.reference = new LoadShape(1, PAUSE, shards).start(cluster.addresses());
    }

    /** The node that would be hit now. */
    HostAndPort primary() {
        Shard shard = shard();
        Node primary = shard.primary().orElseThrow(() -> new BenchFailure("Shard " + shard.id() + " has no primary."));
        return new HostAndPort(primary.host(), primary.port());
    }

    private Shard shard() {
        return slots.map().shardOf(0).orElseThrow(() -> new BenchFailure("Nobody owns slot 0."));
    }

    /** Returns nanoseconds until another node took a write, or nothing where none has to; the cluster may still be healing. */
    Optional<Long> strike(ClientFault fault) {
        Shard shard = shard();
        HostAndPort address = primary();
        long begun = System.nanoTime();
        switch (fault) {
            // What the machine does to clients by itself shows only when time passes.
            case NONE -> Polls.pause(QUIET);
            case SWITCHOVER -> cluster.switchOver(0);
            case CRASH, LOSS -> begun = cluster.kill(address);
            case HANG -> cluster.freeze(address);
            case REBALANCE -> {
                String other = slots.map().shards().stream()
                        .map(Shard::id)
                        .filter(id -> !id.equals(shard.id()))
                        .findFirst()
                        .orElseThrow(() -> new BenchFailure("There is one shard only."));
                move(other);
                move(shard.id());
            }
        }
        if (fault == ClientFault.NONE || fault == ClientFault.REBALANCE) {
            return Optional.empty();
        }
        return Optional.of(reference
                        .awaitAckOfAnother(address, begun, shard.slots()::contains, LIMIT)
                        .times()
                        .acked()
                - begun);
    }

    private void move(String shard) {
        String begun = cluster.client()
                .post(
                        "/v1/operations",
                        "{\"kind\":\"move\",\"slots\":\"0-" + (SLOTS - 1) + "\",\"shard\":\"" + shard + "\"}",
                        LIMIT);
        String operation = "/v1/operations/" + Json.parse(begun).path("id").asLong();
        Polls.until(
                () -> {
                    String state = Json.text(
                            Json.parse(cluster.client().get(operation)).path("state"));
                    return state.equals("done") ? Optional.empty() : Optional.of("the move of slots is " + state);
                },
                cluster.name(),
                LIMIT);
    }

    @Override
    public void close() {
        reference.close();
    }
}
