package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.DisposableData;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import io.slotkeeper.simulation.redis.ForeignData;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code allow-data-loss}, a shard serves again by itself after any faults that leave it one running node. */
class CacheScenarioTest {
    private static final String ID = "s1";
    private static final long RECOVERY_MILLIS = 15_000;

    enum Fate {
        NONE,
        HOST_LOST,
        DOWN,
        RESTARTED_EMPTY,
        RESTARTED_WITH_OLD_DATA;

        boolean leavesItRunning() {
            return this != HOST_LOST && this != DOWN;
        }

        void inject(StagedCluster cluster, FakeAgent agent) {
            switch (this) {
                case NONE -> {}
                case HOST_LOST -> {
                    cluster.isolate(agent);
                    agent.stop();
                    cluster.crash(agent);
                }
                case DOWN -> cluster.crash(agent);
                case RESTARTED_EMPTY, RESTARTED_WITH_OLD_DATA ->
                    cluster.restartUnnoticed(agent, this == RESTARTED_EMPTY);
            }
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"true,LEASE", "true,CONFIRMED", "false,LEASE", "false,CONFIRMED"})
    void anyRunningNodeServes(boolean standalone, WriteSafety safety) {
        List<String> stuck = new ArrayList<>();
        for (List<Fate> fates : combinations()) {
            for (long gapMillis : List.of(0L, 4000L)) {
                StagedCluster cluster = formed(standalone, safety, fates.size() - 1, ID);
                inject(cluster, fates, gapMillis);
                if (!cluster.runUntil(() -> serves(cluster), RECOVERY_MILLIS)) {
                    stuck.add(
                            fates + " " + gapMillis + ": " + lastEntry(cluster).text());
                }
            }
        }
        assertThat(stuck).isEmpty();
    }

    @Test
    void theHistorySaysWhatWasGivenUp() {
        StagedCluster cluster = formed(true, WriteSafety.LEASE, 1, DisposableData.ALL);
        inject(cluster, List.of(Fate.RESTARTED_EMPTY, Fate.HOST_LOST), 4000);

        assertThat(cluster.runUntil(() -> serves(cluster), RECOVERY_MILLIS)).isTrue();
        assertThat(cluster.consensus().state().history())
                .filteredOn(entry -> entry.code().equals("DATA_GIVEN_UP"))
                .singleElement()
                .satisfies(entry -> assertThat(entry.text()).contains("has 0 keys", "is absent, and had 100 keys"));
    }

    @Test
    void aGroupThatIsNotNamedWaits() {
        StagedCluster cluster = formed(true, WriteSafety.LEASE, 1, "other");
        inject(cluster, List.of(Fate.RESTARTED_EMPTY, Fate.HOST_LOST), 4000);

        assertThat(cluster.runUntil(() -> serves(cluster), RECOVERY_MILLIS)).isFalse();
    }

    /** The primary needs no peer lease from a standby, so it may still accept writes. */
    @Test
    void aStandbyDoesNotReplaceAPrimaryThatIsOnlyCutOff() {
        StagedCluster cluster = formed(true, WriteSafety.LEASE, 1, ID);
        FakeAgent standby = cluster.replicasOf(ID).get(0);
        standby.priority(0);
        cluster.run(3000);
        cluster.isolate(cluster.primaryOf(ID));

        assertThat(cluster.runUntil(() -> standby.node().isPrimary(), RECOVERY_MILLIS))
                .isFalse();
    }

    @Test
    void foreignDataIsNotServed() {
        StagedCluster cluster = formed(true, WriteSafety.LEASE, 1, ID);
        FakeAgent replica = cluster.replicasOf(ID).get(0);
        ForeignData.sync(replica.node(), false);
        cluster.crash(cluster.primaryOf(ID));

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), RECOVERY_MILLIS))
                .isFalse();
    }

    /** Returns the fates of two and of three nodes, the primary's first. */
    private static List<List<Fate>> combinations() {
        List<List<Fate>> all = new ArrayList<>();
        for (Fate primary : EnumSet.complementOf(EnumSet.of(Fate.NONE))) {
            for (Fate replica : Fate.values()) {
                all.add(List.of(primary, replica));
                all.add(List.of(primary, replica, Fate.HOST_LOST));
            }
        }
        all.removeIf(fates -> fates.stream().noneMatch(Fate::leavesItRunning));
        return all;
    }

    private static StagedCluster formed(boolean standalone, WriteSafety safety, int replicas, String disposable) {
        ControlOptions options = ControlOptions.of(new ClusterSettings(1, replicas))
                .withPolicies(new PoliciesBuilder()
                        .with(safety)
                        .with(new DisposableData(Set.of(disposable)))
                        .build());
        StagedCluster cluster = standalone ? StagedGroups.formed(options, ID) : StagedCluster.formed(options);
        cluster.run(3000);
        return cluster;
    }

    /** Hits the replicas first. */
    private static void inject(StagedCluster cluster, List<Fate> fates, long gapMillis) {
        FakeAgent primary = cluster.primaryOf(ID);
        List<FakeAgent> replicas = cluster.replicasOf(ID);
        for (int i = 1; i < fates.size(); i++) {
            fates.get(i).inject(cluster, replicas.get(i - 1));
        }
        cluster.run(gapMillis);
        fates.get(0).inject(cluster, primary);
    }

    private static boolean serves(StagedCluster cluster) {
        return cluster.acceptsWrites(cluster.primaryOf(ID));
    }

    private static HistoryEntry lastEntry(StagedCluster cluster) {
        List<HistoryEntry> history = cluster.consensus().state().history();
        return history.get(history.size() - 1);
    }
}
