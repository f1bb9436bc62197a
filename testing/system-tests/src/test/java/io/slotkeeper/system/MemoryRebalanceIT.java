package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Rebalances a cluster whose first shard has a hash tag with many keys, and a few large keys among small ones. */
@Tag("long")
class MemoryRebalanceIT {
    private static final int SMALL_KEYS = 8000;
    private static final int TAGGED_KEYS = 40_000;
    private static final int LARGE_KEYS = 4;
    private static final int LARGE_KEY_BYTES = 3_000_000;

    @Test
    void theUsedMemoryEvensOut() {
        SystemOptions options = SystemOptions.of("memory", 3, 1).inOneJvm().withCoordinatorFlags("--lease=10s");
        try (SystemCluster cluster = SystemCluster.start(options)) {
            List<Long> empty = usedMemory(cluster);
            List<String> tags = IntStream.range(0, 100)
                    .mapToObj(i -> "{t" + i + "}")
                    .filter(tag -> KeySlot.of(tag) < 5000)
                    .toList();
            cluster.shards().forEach(shard -> write(cluster, shard, "small:", 0, 3 * SMALL_KEYS, 300));
            write(cluster, "s1", tags.get(0), 0, TAGGED_KEYS, 100);
            tags.subList(1, 1 + LARGE_KEYS).forEach(tag -> write(cluster, "s1", tag, 0, 1, LARGE_KEY_BYTES));
            cluster.shards().forEach(cluster::awaitReplicated);
            List<Long> before = growth(cluster, empty);
            long keys = keys(cluster);

            JsonNode memory = succeed(cluster, "--dry-run", "-o", "json").json().path("memory");
            System.out.println(succeed(cluster, "--dry-run").out());
            assertThat(memory.at("/shards/0/bytesBefore").asLong()).isCloseTo(before.get(0), withinPercentage(15));
            assertThat(memory.path("oversizedSlots")).isEmpty();

            JsonNode operation = succeed(cluster, "-o", "json").json();
            assertThat(operation.path("by").asText()).isEqualTo("memory");
            assertThat(operation.path("state").asText()).isEqualTo("done");
            assertThat(succeed(cluster).out()).contains("Nothing was changed");
            long average = before.stream().mapToLong(bytes -> bytes).sum() / 3;
            assertThat(before.get(0)).isGreaterThan(2 * average);
            Await.asserted(
                    Duration.ofSeconds(10),
                    () -> assertThat(growth(cluster, empty))
                            .allSatisfy(bytes -> assertThat(bytes).isCloseTo(average, withinPercentage(20))));
            System.out.println("FIGURE used memory before " + before + ", after " + growth(cluster, empty));
            assertThat(keys(cluster)).isEqualTo(keys);

            assertAnOversizedSlotIsNamed(cluster, tags.get(0));
            assertRefusedWithoutTheRightToMeasure(cluster);
        }
    }

    private static void assertAnOversizedSlotIsNamed(SystemCluster cluster, String tag) {
        int slot = KeySlot.of(tag);
        String owner = cluster.shards().stream()
                .filter(shard -> cluster.owns(shard, slot))
                .findFirst()
                .orElseThrow();
        write(cluster, owner, tag, TAGGED_KEYS, 2000, 10_000);
        cluster.awaitReplicated(owner);

        assertThat(succeed(cluster, "--dry-run").out())
                .containsPattern("Slot " + slot + " on shard " + owner + " holds .* MiB and is too large to help");
    }

    private static void assertRefusedWithoutTheRightToMeasure(SystemCluster cluster) {
        for (String node : List.of(cluster.primary("s2"), cluster.replicas("s2").get(0))) {
            try (RedisProbe probe = cluster.probe(node)) {
                probe.command("ACL", "SETUSER", Security.AGENT_USER, "-memory");
            }
        }

        CommandResult refused = cluster.cli("rebalance", "--by", "memory");

        assertThat(refused.code()).isOne();
        assertThat(refused.err()).contains("MEMORY_NOT_MEASURED", "shard s2", "NOPERM");
    }

    private static CommandResult succeed(SystemCluster cluster, String... flags) {
        String command = "rebalance --by memory " + String.join(" ", flags);
        CommandResult result = cluster.cli(command.strip().split(" ", -1));
        assertThat(result.code()).as(result.err()).isZero();
        return result;
    }

    /** Writes those of the numbered keys that belong to the shard. */
    private static void write(SystemCluster cluster, String shard, String prefix, int first, int count, int bytes) {
        JsonNode owner = cluster.shard(shard);
        List<String> keys = IntStream.range(first, first + count)
                .mapToObj(i -> prefix + i)
                .filter(key -> ClusterRestView.inSlots(owner, KeySlot.of(key)))
                .toList();
        String value = "v".repeat(bytes);
        try (Jedis jedis = cluster.jedis(cluster.server(cluster.primary(shard)).address());
                Pipeline pipeline = jedis.pipelined()) {
            keys.forEach(key -> pipeline.set(key, value));
        }
    }

    private static long keys(SystemCluster cluster) {
        return fromPrimaries(cluster, RedisProbe::dbSize).stream()
                .mapToLong(count -> count)
                .sum();
    }

    private static List<Long> growth(SystemCluster cluster, List<Long> empty) {
        List<Long> used = usedMemory(cluster);
        return IntStream.range(0, used.size())
                .mapToObj(i -> used.get(i) - empty.get(i))
                .toList();
    }

    /** Returns {@code used_memory} without the replication backlog and the client buffers, which grow with traffic. */
    private static List<Long> usedMemory(SystemCluster cluster) {
        return fromPrimaries(
                cluster,
                probe -> Long.parseLong(probe.info("used_memory"))
                        - Long.parseLong(probe.info("mem_replication_backlog"))
                        - Long.parseLong(probe.info("mem_clients_slaves"))
                        - Long.parseLong(probe.info("mem_clients_normal")));
    }

    private static List<Long> fromPrimaries(SystemCluster cluster, Function<RedisProbe, Long> figure) {
        return cluster.shards().stream()
                .map(shard -> {
                    try (RedisProbe probe = cluster.probe(cluster.primary(shard))) {
                        return figure.apply(probe);
                    }
                })
                .toList();
    }
}
