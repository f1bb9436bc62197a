package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PodMaintenanceTest extends ReconcilerFixture {
    private static final String POD = "demo-shard-0-1";

    @BeforeEach
    void anAgentHasRunItsHookAndRestarted() {
        coordinators = new FakeCoordinators("demo", 1, 2);
        applySpec("shards: 1");
        settle();
        coordinators.drained().add(POD);
        pods.restartAgent(POD, 1);
    }

    @Test
    void theDrainIsUndoneOnceForEachRestart() {
        Map<String, String> before = uids();
        reconcileOnce();
        assertThat(coordinators.drained()).isEmpty();
        assertThat(redisPods())
                .allSatisfy(pod ->
                        assertThat(pod.getMetadata().getAnnotations()).containsEntry(ResourceNames.ZONE, "zone-b"));

        coordinators.drained().addAll(before.keySet());
        reconcileOnce();
        assertThat(coordinators.drained()).as("manual drains are kept").isEqualTo(before.keySet());

        pods.restartAgent(POD, 2);
        reconcileOnce();
        assertThat(coordinators.drained()).containsExactly("demo-shard-0-0");
        assertThat(uids()).isEqualTo(before);
    }

    @Test
    void aRefusedUndrainIsRetried() {
        coordinators.refuse(Optional.of("the leader has changed"));
        reconcileOnce();
        assertThat(coordinators.drained()).containsExactly(POD);
        coordinators.refuse(Optional.empty());
        reconcileOnce();
        assertThat(coordinators.drained()).isEmpty();
    }

    @Test
    void aRefusalForOnePodDoesNotBlockOthers() {
        pods.restartAgent("demo-shard-0-0", 1);
        coordinators.refuse(Optional.of("not this node"));
        reconcileOnce();
        assertThat(coordinators.undrainRequests()).containsExactlyInAnyOrder("demo-shard-0-0", POD);
    }

    @Test
    void aNewPodThatIsReadyCountsForTheBudgetOnlyWhenItIsInSync() {
        assertThat(podsInBudget()).containsExactlyInAnyOrder("demo-shard-0-0", POD);

        coordinators.silence(POD);
        api.client().pods().inNamespace("ns").withName(POD).delete();
        settle();

        assertThat(redisPods()).hasSize(2).allMatch(Readiness::isPodReady);
        assertThat(podsInBudget()).containsExactly("demo-shard-0-0");
    }

    /**
     * Returns the pods that the disruption budget selects. The mock API server does not evaluate selector expressions.
     */
    private List<String> podsInBudget() {
        LabelSelector selector = api.client()
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace("ns")
                .withName("demo-shard-0")
                .require()
                .getSpec()
                .getSelector();
        LabelSelectorRequirement excluded = selector.getMatchExpressions().get(0);
        assertThat(excluded.getOperator()).isEqualTo("NotIn");
        return redisPods().stream()
                .filter(pod -> !excluded.getValues()
                        .contains(pod.getMetadata().getLabels().get(excluded.getKey())))
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    @Test
    void aTerminatingPodStaysDrained() {
        List<Pod> terminating = redisPods();
        terminating.forEach(pod -> pod.getMetadata().setDeletionTimestamp(now.toString()));
        new PodMaintenance(new Applier(api.client()), terminating)
                .undoDrainsOfRestartedAgents(coordinators, coordinators.view());
        assertThat(coordinators.drained()).containsExactly(POD);
    }
}
