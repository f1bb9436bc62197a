package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.UnfinishedImport;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests what agents report about their servers: versions, the boot guard, and states in which a server rejects clients.
 */
class ServerConditionScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 2);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent first = cluster.replicasOf("s1").get(0);
    private final FakeAgent second = cluster.replicasOf("s1").get(1);

    @Test
    void aMissingBootGuardIsAWarningWithTheLineToAdd() {
        report(primary, "Redis 7.0.15", BootGuard.MISSING, Optional.empty());
        report(first, "Redis 7.0.15", BootGuard.PRESENT, Optional.empty());

        assertThat(overview().phase()).isEqualTo("active");
        assertThat(overview().warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo("BOOT_GUARD_MISSING");
            assertThat(warning.text())
                    .contains(
                            "(" + primary.name() + ")",
                            "--min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay 999999999")
                    .doesNotContain("(" + first.name() + ")");
        });
    }

    @Test
    void aSwitchoverPrefersTheOldestServerAndWarnsAboutANewerOne() {
        report(primary, "Redis 7.0.15", BootGuard.PRESENT, Optional.empty());
        report(first, "Redis 8.8.0", BootGuard.PRESENT, Optional.empty());
        report(second, "Redis 7.0.15", BootGuard.PRESENT, Optional.empty());

        assertThat(overview().warnings()).extracting(ShardStatus.Finding::code).containsExactly("MIXED_VERSIONS");
        assertThat(switchOver(Optional.of(first.name()), true))
                .isInstanceOfSatisfying(
                        PromotionResult.Planned.class,
                        plan -> assertThat(plan.loss()).contains("runs Redis 8.8.0, a newer version than"));
        switchOver(Optional.empty(), false);
        assertThat(cluster.primaryOf("s1")).isEqualTo(second);
    }

    @Test
    void anUnfinishedImportIsAWarning() {
        NodeCondition plain = NodeCondition.of(
                primary.name(), primary.identity().instance(), Optional.empty(), Optional.empty(), Optional.empty());
        primary.reportCondition(plain.withImport(Optional.of(new UnfinishedImport("redis://old:6379", false))));

        assertThat(overview().warnings()).extracting(ShardStatus.Finding::code).containsExactly("IMPORT_INCOMPLETE");
        assertThat(overview().text()).contains("redis://old:6379", "--resume");

        primary.reportCondition(plain);
        assertThat(overview().warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(WriteObstacle.class)
    void noSwitchoverGoesToAReplicaThatWouldRefuseClients(WriteObstacle obstacle) {
        report(first, "Redis 7.0.15", BootGuard.PRESENT, Optional.of(obstacle));

        assertThat(switchOver(Optional.of(first.name()), true)).isInstanceOf(Result.Refused.class);
    }

    private PromotionResult switchOver(Optional<String> to, boolean dryRun) {
        long request = cluster.request(
                new PromotionRequest(ElectionKind.SWITCHOVER, "s1", to, 5000, dryRun, Optional.empty(), false));
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 1000))
                .isTrue();
        return cluster.answer(request).orElseThrow();
    }

    private void report(FakeAgent agent, String release, BootGuard guard, Optional<WriteObstacle> obstacle) {
        NodeCondition condition = NodeCondition.of(
                        agent.name(), agent.identity().instance(), obstacle, Optional.empty(), Optional.empty())
                .withProcess(release, guard);
        agent.reportCondition(condition);
    }

    private ClusterOverview overview() {
        return cluster.leader().loop().overview(cluster.leader().now());
    }
}
