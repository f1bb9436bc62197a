package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.NativeCluster;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import redis.clients.jedis.HostAndPort;

/**
 * The current owner of a slot, according to the nodes themselves.
 *
 * @param primary the primary of the slot
 * @param slots all slots of that primary
 */
public record SlotOwner(HostAndPort primary, BitSet slots) {
    /**
     * Returns a slot in the middle of a shard's range. The ranges are the same in all systems under test, give or take
     * a slot.
     */
    public static int slotOfShard(int index, int shards) {
        return (int) ((2L * index + 1) * NativeCluster.SLOTS / (2L * shards));
    }

    /**
     * Returns slots for a write load, alternating between the shards, so that a writer reaches every shard within a few
     * writes.
     *
     * @param perShard the number of slots per shard, spread evenly over its range
     */
    public static List<Integer> interleaved(int shards, int perShard) {
        return IntStream.range(0, perShard * shards)
                .mapToObj(i -> {
                    int shard = i % shards;
                    long first = (long) NativeCluster.SLOTS * shard / shards;
                    long size = NativeCluster.SLOTS / shards;
                    return (int) (first + (2L * (i / shards) + 1) * size / (2L * perShard));
                })
                .toList();
    }

    /**
     * Queries the nodes for the owner of a slot.
     *
     * @throws BenchFailure if no node reports itself as the primary of the slot
     */
    public static SlotOwner of(int slot, List<HostAndPort> nodes) {
        return ClusterView.read(nodes).primaries().stream()
                .filter(primary -> primary.node().slots().contains(slot))
                .map(primary ->
                        new SlotOwner(primary.address(), primary.node().slots().set()))
                .findFirst()
                .orElseThrow(() -> new BenchFailure("No node is primary of slot " + slot + " now."));
    }
}
