package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starves processes of CPU. Nothing has failed, so no node may be failed over or killed. A late renewal only delays writes.
 */
class CpuStarvationTest {
    private static final int SEEDS = Integer.getInteger("slotkeeper.starved", 20);
    private static final long DURATION_MILLIS = 120_000;
    private static final long POLL_MILLIS = 20;

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all processes on the machine,    450, 450, 450",
        "agents with a CPU limit,         800,   1,   1",
        "a coordinator with a CPU limit,    1, 800,   1",
        "servers with a CPU limit,          1,   1, 800",
    })
    void cpuStarvationCausesNoFailover(String description, long agentMillis, long leaderMillis, long nodeMillis) {
        long refused = 0;
        StringBuilder failures = new StringBuilder();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            StagedCluster cluster = StagedCluster.formed(3, 1);
            List<String> runIds = runIds(cluster);
            cluster.agents()
                    .forEach(agent ->
                            new CpuStarvation(cluster, random, agentMillis, DURATION_MILLIS).applyTo(agent.process()));
            cluster.coordinators()
                    .forEach(coordinator -> new CpuStarvation(cluster, random, leaderMillis, DURATION_MILLIS)
                            .applyTo(coordinator.process()));
            cluster.agents()
                    .forEach(agent ->
                            new CpuStarvation(cluster, random, nodeMillis, DURATION_MILLIS).applyTo(agent.node()));
            long before = refused;
            for (int i = 0; i < DURATION_MILLIS / POLL_MILLIS; i++) {
                cluster.run(POLL_MILLIS);
                refused += cluster.map().shards().stream()
                        .map(shard -> cluster.primaryOf(shard.id()).node())
                        .filter(node -> node.isFenced() && !node.hung)
                        .count();
            }
            cluster.run(2000);
            if (refused > before
                    || !runIds(cluster).equals(runIds)
                    || cluster.effects(Effect.Promoted.class).findAny().isPresent()) {
                failures.append("seed ")
                        .append(seed)
                        .append(": refused for ")
                        .append((refused - before) * POLL_MILLIS)
                        .append(" ms, ")
                        .append(runIds(cluster).equals(runIds) ? "" : "servers were killed, ")
                        .append(cluster.effects(Effect.Promoted.class).count())
                        .append(" promotions; ")
                        .append(cluster.consensus().state().history().stream()
                                .skip(11)
                                .map(HistoryEntry::code)
                                .toList())
                        .append('\n');
            }
        }
        assertThat(failures.toString()).isEmpty();
    }

    @Test
    void aStarvedServerIsNotKilledWhenItsLeaseExpires() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.isolate(primary);
        primary.node().starve(cluster.nanos(), Long.MAX_VALUE);

        cluster.run(10_000);

        assertThat(primary.node().isUp()).isTrue();
    }

    private static List<String> runIds(StagedCluster cluster) {
        return cluster.agents().stream().map(agent -> agent.node().runId).toList();
    }
}
