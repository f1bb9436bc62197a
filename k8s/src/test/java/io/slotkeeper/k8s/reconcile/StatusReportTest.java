package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.Rendering;
import io.slotkeeper.k8s.roll.RollPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the status while pods are outdated. */
class StatusReportTest {
    private final RedisCluster cluster = Clusters.named("demo");
    private final FakeCoordinators coordinators = new FakeCoordinators("demo", 3, 2);
    private final StatusReport report = new StatusReport(cluster, Instant.EPOCH);

    @ParameterizedTest
    @CsvSource({", AsExpected", "OutsideMaintenanceWindow, ShardsNotWell", "StepTimedOut, ShardsNotWell"})
    void aFindingIsToleratedOnlyWhileTheUpdateProgresses(RollPlan.Reason blocked, String degraded) {
        coordinators.finding("s1", "REPLICA_DOWN: demo-shard-0-1 is down.");
        report.rolling(new RollPlan(
                List.of(), List.of(), Optional.ofNullable(blocked).map(reason -> new RollPlan.Blocked(reason, "")), 5));
        report.observed(
                Optional.of(coordinators.view()),
                new PodOverview(List.of(), List.of(), set -> Optional.empty(), Instant.EPOCH));

        assertThat(condition("Degraded").getReason()).isEqualTo(degraded);
    }

    @Test
    void aRollingUpdateReportsWhyPodsAreMissing() {
        List<StatefulSet> sets = Rendering.of(RenderRequest.ofSpec(cluster, Images.ofRelease("1.2.3"), "")).stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .toList();
        report.rolling(new RollPlan(List.of(), List.of(), Optional.empty(), 5));
        report.observed(
                Optional.of(coordinators.view()),
                new PodOverview(sets, List.of(), set -> Optional.of("exceeded quota"), Instant.EPOCH));

        assertThat(condition("Progressing").getReason()).isEqualTo("RollingUpdate");
        assertThat(condition("Progressing").getMessage()).contains("5 pods", "exceeded quota");
    }

    private Condition condition(String type) {
        return report.toStatus().conditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }
}
