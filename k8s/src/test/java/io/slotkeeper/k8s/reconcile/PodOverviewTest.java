package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.RenderRequest;
import io.slotkeeper.k8s.render.Rendering;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the conditions that follow from the pods of a cluster with one shard and three coordinators. */
class PodOverviewTest {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");
    private static final String REPLICA = "demo-shard-0-1";

    private final RedisCluster cluster = Clusters.of("demo", "shards: 1");
    private final FakeCoordinators coordinators = new FakeCoordinators("demo", 1, 2);
    private final List<StatefulSet> sets = render("1");
    private final Map<String, Pod> pods = new TreeMap<>();

    @BeforeEach
    void runEachPodOnItsOwnNode() {
        for (StatefulSet set : sets) {
            set.setStatus(new StatefulSetStatusBuilder()
                    .withReadyReplicas(set.getSpec().getReplicas())
                    .build());
            for (int i = 0; i < set.getSpec().getReplicas(); i++) {
                String name = set.getMetadata().getName() + "-" + i;
                pods.put(
                        name,
                        new PodBuilder()
                                .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
                                .withName(name)
                                .withCreationTimestamp(NOW.minusSeconds(3600).toString())
                                .endMetadata()
                                .withNewSpec()
                                .withNodeName("n" + i)
                                .endSpec()
                                .build());
            }
        }
    }

    @Test
    void aQuorumOrAWholeShardOnOneNodeIsReported() {
        assertThat(condition("PodsColocated").getStatus()).isEqualTo("False");

        pods.get(REPLICA).getSpec().setNodeName("n0");
        assertThat(condition("PodsColocated").getMessage())
                .startsWith("demo-shard-0-0, demo-shard-0-1 run on the Kubernetes node n0");

        pods.get("demo-coordinator-2").getSpec().setNodeName("n1");
        assertThat(condition("PodsColocated").getMessage())
                .startsWith("demo-coordinator-1, demo-coordinator-2 run on the Kubernetes node n1");
    }

    @Test
    void aReplicaWhosePodIsReplacedIsNoProblemUntilItIsOverdue() {
        coordinators.finding(
                "s1",
                "AGENT_LOST: No heartbeats. If the host is permanently lost, remove the replica with `slotkeeper forget x`.");
        ObjectMeta replica = pods.get(REPLICA).getMetadata();

        replica.setDeletionTimestamp(NOW.plusSeconds(100).toString());
        assertThat(condition("Degraded").getStatus()).as("terminating").isEqualTo("False");

        replica.setDeletionTimestamp(null);
        replica.setCreationTimestamp(NOW.minusSeconds(20).toString());
        assertThat(condition("Degraded").getStatus()).as("starting").isEqualTo("False");

        replica.setCreationTimestamp(NOW.minusSeconds(200).toString());
        assertThat(condition("Degraded").getMessage()).isEqualTo("shard s1: AGENT_LOST: No heartbeats.");

        pods.remove(REPLICA);
        assertThat(condition("Degraded").getStatus()).as("about to be created").isEqualTo("False");
    }

    @Test
    void aRestartingPodDoesNotHideAProblemOfThePrimary() {
        coordinators.finding("s1", "SHARD_LOST: All nodes are down.");
        pods.remove(REPLICA);

        assertThat(condition("Degraded").getReason()).isEqualTo("ShardsNotWell");
    }

    @Test
    void aCrashingContainerIsReportedWithItsLastLogLine() {
        pods.get("demo-coordinator-1")
                .setStatus(new PodStatusBuilder()
                        .addNewContainerStatus()
                        .withName("coordinator")
                        .withNewState()
                        .withNewWaiting("back-off", "CrashLoopBackOff")
                        .endState()
                        .withNewLastState()
                        .withNewTerminated()
                        .withMessage("starting\nthe directory is from another cluster\n")
                        .endTerminated()
                        .endLastState()
                        .endContainerStatus()
                        .build());

        assertThat(condition("Degraded").getReason()).isEqualTo("PodCannotStart");
        assertThat(condition("Degraded").getMessage())
                .endsWith("CrashLoopBackOff, the directory is from another cluster");
    }

    @Test
    void coordinatorsWithAnOldImageCountAsOutdated() {
        assertThat(overview().outdatedCoordinators(sets.get(0))).isZero();
        assertThat(overview().outdatedCoordinators(render("2").get(0))).isEqualTo(3);
    }

    @Test
    void aProblemDoesNotHideWhyPodsArePending() {
        sets.get(1).getStatus().setReadyReplicas(1);
        pods.get(REPLICA)
                .setStatus(new PodStatusBuilder()
                        .addNewCondition()
                        .withType("PodScheduled")
                        .withStatus("False")
                        .withMessage("Insufficient cpu")
                        .endCondition()
                        .build());
        StatusReport report = new StatusReport(cluster, NOW);
        report.degraded("TypeNotInstalled", "no ServiceMonitors");

        assertThat(condition(report, "Progressing").getMessage()).endsWith("cannot be scheduled: Insufficient cpu");
    }

    private List<StatefulSet> render(String release) {
        return Rendering.of(RenderRequest.ofSpec(cluster, Images.ofRelease(release), "")).stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .toList();
    }

    private PodOverview overview() {
        return new PodOverview(sets, List.copyOf(pods.values()), set -> Optional.empty(), NOW);
    }

    private Condition condition(String type) {
        return condition(new StatusReport(cluster, NOW), type);
    }

    private Condition condition(StatusReport report, String type) {
        report.observed(Optional.of(coordinators.view()), overview());
        return report.toStatus().conditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }
}
