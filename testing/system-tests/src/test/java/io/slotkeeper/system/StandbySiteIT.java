package io.slotkeeper.system;

import static io.slotkeeper.system.ClusterRestView.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loses the main site of two shards or groups, while the coordinator survives, and promotes the standby site. */
@ExtendWith(PrintLogs.class)
class StandbySiteIT implements PrintLogs.Source {
    private static final List<String> MAIN = List.of("a1", "a3");
    private static final List<String> STANDBY = List.of("a2", "a4");

    private SystemCluster cluster;
    private List<ShardFixture> shards;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void onlyTheOperatorStartsTheStandbySite(boolean standalone) {
        SystemOptions options = standalone
                ? SystemOptions.ofGroups("standby-groups", List.of("s1", "s2"), 1)
                : SystemOptions.of("standby", 2, 1);
        cluster = SystemCluster.start(options.withZones("main", "standby")
                .withFlagsOf("a2", "--priority=0")
                .withFlagsOf("a4", "--priority=0")
                .withAgentJvms(index -> index % 2 == 0 ? "main" : "standby"));
        shards = cluster.shards().stream()
                .map(id -> new ShardFixture(cluster, id))
                .toList();
        assertThat(shards).extracting(ShardFixture::primary).containsExactlyInAnyOrderElementsOf(MAIN);

        write("first");
        long since = cluster.historyEnd();
        killMainSite();
        assertNothingIsPromoted(since);
        assertThat(cluster.cli("failover", shards.getFirst().id(), "--to=" + standbyOf(shards.getFirst()))
                        .err())
                .contains("make sure that it has stopped", "--force");
        assertSucceeded(cluster.cli("site", "promote", "standby", "--yes"));
        assertStandbyServes("first");

        cluster.heal();
        assertThat(cluster.rest().get("/v1/nodes/a1").path("priority").asInt()).isZero();
        write("second");
        assertSucceeded(cluster.cli("site", "promote", "main"));
        for (ShardFixture shard : shards) {
            assertThat(shard.primary()).isIn(MAIN);
            assertThat(shard.command(shard.primary(), "GET", shard.key("site"))).isEqualTo("second");
        }
    }

    private void write(String value) {
        for (ShardFixture shard : shards) {
            Await.asserted(SOON, () -> shard.command(shard.primary(), "SET", shard.key("site"), value));
            cluster.awaitReplicated(shard.id());
        }
    }

    private void killMainSite() {
        cluster.agent(MAIN.get(0)).kill9();
        MAIN.forEach(agent -> cluster.server(agent).close());
    }

    private static String standbyOf(ShardFixture shard) {
        return shard.agents().stream().filter(STANDBY::contains).findFirst().orElseThrow();
    }

    private void assertNothingIsPromoted(long since) {
        Await.asserted(
                SOON,
                () -> assertThat(shards)
                        .allSatisfy(shard ->
                                assertThat(shard.describeHistory(since)).contains("NO_ELIGIBLE_REPLICA", "priority")));
        Await.throughout(
                Duration.ofSeconds(1),
                () -> assertThat(shards).noneMatch(shard -> shard.acceptsWrites(standbyOf(shard))));
    }

    private void assertStandbyServes(String value) {
        for (ShardFixture shard : shards) {
            Await.until(SOON, () -> "a write to " + standbyOf(shard), () -> shard.acceptsWrites(standbyOf(shard)));
            assertThat(shard.command(standbyOf(shard), "GET", shard.key("site")))
                    .isEqualTo(value);
        }
        Await.asserted(
                SOON,
                () -> assertThat(cluster.shards())
                        .extracting(cluster::primary)
                        .containsExactlyInAnyOrderElementsOf(STANDBY));
        Await.asserted(
                SOON,
                () -> assertThat(cluster.rest().exchange("/health/ready").status())
                        .isEqualTo(200));
    }

    private static void assertSucceeded(CommandResult result) {
        assertThat(result.code()).as(result.toString()).isZero();
    }
}
