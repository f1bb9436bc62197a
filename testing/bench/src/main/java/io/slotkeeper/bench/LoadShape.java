package io.slotkeeper.bench;

import io.slotkeeper.bench.cluster.SlotOwner;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * The write load, which is the same for every system under test.
 *
 * @param writers the number of threads
 * @param pause each writer's pause after an acknowledged write
 * @param shards the number of shards in the cluster
 */
public record LoadShape(int writers, Duration pause, int shards) {
    private static final int SLOTS_PER_SHARD = 16;

    /** Starts the load against a cluster. */
    public WriteLoad start(List<HostAndPort> nodes) {
        return WriteLoad.start(WriteLoadOptions.to(nodes)
                .withWriters(writers)
                .withSlots(SlotOwner.interleaved(shards, SLOTS_PER_SHARD))
                .withPacing(pause));
    }
}
