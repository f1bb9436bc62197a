package io.slotkeeper.system;

import static io.slotkeeper.system.SystemCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that what an operator has set on the primary survives switchovers, crashes and restarts. */
class SuccessorSettingsIT {
    private static final String MIN_REPLICAS = "min-replicas-to-write";
    private static final Map<String, String> FIRST = Map.of(
            "maxmemory", Integer.toString(100 << 20),
            "maxmemory-policy", "volatile-lru",
            "notify-keyspace-events", "xE");
    private static final Map<String, String> SECOND =
            Map.of("maxmemory", Integer.toString(200 << 20), "appendonly", "yes", "appendfsync", "always");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSuccessorHasTheSettingsOfThePrimaryOrIsRefused(boolean group) {
        SystemOptions options = group
                ? SystemOptions.ofGroups("successor-group", List.of("jobs"), 1)
                : SystemOptions.of("successor-cluster", 1, 1);
        try (SystemCluster cluster = SystemCluster.start(options.withCoordinatorFlags("--failover-min-interval=0s"))) {
            ShardFixture shard = new ShardFixture(cluster, cluster.shards().get(0));
            String first = shard.primary();
            String second = cluster.replicas(shard.id()).get(0);
            shard.awaitFirstLease();
            shard.command(second, "CONFIG", "SET", "maxmemory", "20mb");

            FIRST.forEach((name, value) -> shard.command(first, "CONFIG", "SET", name, value));
            Await.asserted(SOON, () -> assertHas(cluster, second, FIRST));
            cluster.server(first).close();
            Await.until(SOON, () -> "a failover", () -> shard.primary().equals(second));
            assertHas(cluster, second, FIRST);
            cluster.heal();
            Await.asserted(SOON, () -> assertHas(cluster, first, FIRST));

            shard.command(second, "CONFIG", "SET", MIN_REPLICAS, "1");
            Await.asserted(
                    SOON,
                    () -> assertThat(cluster.rest().get("/v1/status").toString())
                            .contains("refused for a switchover"));
            Await.asserted(
                    SOON,
                    () -> assertThat(cluster.cli("switchover", shard.id()).err())
                            .contains(MIN_REPLICAS));
            assertThat(shard.primary()).isEqualTo(second);
            shard.command(first, "CONFIG", "SET", MIN_REPLICAS, "1");
            Await.asserted(
                    SOON,
                    () -> assertThat(cluster.rest().get("/v1/status").toString())
                            .doesNotContain("refused for a switchover"));

            SECOND.forEach((name, value) -> shard.command(second, "CONFIG", "SET", name, value));
            String output = cluster.cli("switchover", shard.id()).toString();
            assertThat(shard.primary()).as(output).isEqualTo(first);
            assertHas(cluster, first, SECOND);
            assertHas(cluster, first, Map.of(MIN_REPLICAS, "1"));
        }
    }

    private static void assertHas(SystemCluster cluster, String agent, Map<String, String> settings) {
        try (RedisProbe probe = cluster.probe(agent)) {
            settings.forEach(
                    (name, value) -> assertThat(probe.config(name)).as(name).isEqualTo(value));
        }
    }
}
