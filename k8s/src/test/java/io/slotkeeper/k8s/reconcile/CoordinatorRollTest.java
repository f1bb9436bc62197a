package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.slotkeeper.k8s.FakeCoordinators;
import org.junit.jupiter.api.Test;

/**
 * The rolling update of a StatefulSet deletes its last pod even if earlier pods are down, so the Kubernetes operator
 * has to hold it back.
 */
class CoordinatorRollTest extends ReconcilerFixture {
    private static final String FIRST = "demo-coordinator-0";
    private static final String SMALL = "shards: 1\nreplicasPerShard: 0\n";

    @Test
    void theUpdateWaitsForACoordinatorThatIsDownAndReplacesItFirst() {
        coordinators = new FakeCoordinators("demo", 1, 1);
        applySpec(SMALL);
        reconcileOnce();
        pods.run();
        pods.breakPod(FIRST);
        first().delete();
        pods.run();

        applySpec(SMALL + "coordinators: {image: 'coordinator:2'}");
        reconcileOnce();
        assertThat(strategy()).isEqualTo("OnDelete");
        reconcileOnce();
        assertThat(status("UpdateBlocked")).isEqualTo("True CoordinatorAway");

        pods.repairPod(FIRST);
        pods.run();
        reconcileOnce();
        Pod back = first().require();
        assertThat(back.getSpec().getContainers().get(0).getImage()).isEqualTo("coordinator:2");
        assertThat(strategy()).isEqualTo("RollingUpdate");
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
    }

    private PodResource first() {
        return api.client().pods().inNamespace("ns").withName(FIRST);
    }

    private String strategy() {
        return api.client()
                .apps()
                .statefulSets()
                .inNamespace("ns")
                .withName("demo-coordinator")
                .require()
                .getSpec()
                .getUpdateStrategy()
                .getType();
    }
}
