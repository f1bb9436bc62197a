package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.slotkeeper.k8s.FakeCoordinators;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Creates a cluster, updates its image, changes a setting, and scales it out and in. In run n, the Kubernetes operator
 * is killed before the n-th write of each change, and its successor continues. All runs must end in the same state.
 */
@Tag("full")
class KilledOperatorTest {
    @Test
    void aRestartedOperatorFinishesEveryChange() {
        int kills = 0;
        int before = -1;
        for (int write = 1; kills > before; write++) {
            before = kills;
            Run run = new Run(write);
            try {
                kills += run.execute();
            } finally {
                run.stop();
            }
        }
        System.out.println("killed before each of " + kills + " writes");
        assertThat(kills).isGreaterThan(30);
    }

    private static final class Run extends ReconcilerFixture {
        private static final int MAX_RECONCILIATIONS = 40;

        private final int lastWrite;
        private int writes;
        private int kills;

        /** Creates a run that kills the Kubernetes operator before the n-th write of each change. */
        Run(int n) {
            lastWrite = n;
            coordinators = new FakeCoordinators("demo", 1, 2);
            coordinators.registered(() ->
                    redisPods().stream().map(pod -> pod.getMetadata().getName()).toList());
            createKubernetesNode();
        }

        /** Applies all changes, and returns how often the Kubernetes operator was killed. */
        int execute() {
            applySpec("{shards: 1}");
            reconcileUntil(() -> redisPods().size() == 2);
            Map<String, String> before = uids();
            applySpec("{shards: 1, redis: {image: 'redis:8'}}");
            reconcileUntil(() -> uids().values().stream().noneMatch(before::containsValue)
                    && redisPods().size() == 2);
            Map<String, String> rolled = uids();
            applySpec("{shards: 1, redis: {image: 'redis:8', config: {maxmemory: 1gb}}}");
            reconcileUntil(() -> coordinators.settings().containsKey("maxmemory"));
            applySpec("{shards: 2, redis: {image: 'redis:8', config: {maxmemory: 1gb}}}");
            reconcileUntil(() -> coordinators.shards().size() == 2);
            applySpec("{shards: 1, redis: {image: 'redis:8', config: {maxmemory: 1gb}}}");
            reconcileUntil(
                    () -> coordinators.shards().size() == 1 && redisPods().size() == 2);
            assertThat(uids()).as(toString()).isEqualTo(rolled);
            assertThat(shardSets()).as(toString()).hasSize(1);
            assertThat(status("ScalingBlocked")).as(toString()).isEqualTo("False AsExpected");
            assertThat(status("Degraded")).as(toString()).isEqualTo("False AsExpected");
            assertThat(coordinators.switchovers()).as(toString()).hasSizeBetween(1, 2);
            assertThat(coordinators.startedOperations()).as(toString()).hasSize(2);
            return kills;
        }

        private void reconcileUntil(BooleanSupplier done) {
            writes = 0;
            for (int i = 0; i < MAX_RECONCILIATIONS; i++) {
                reconcileUntilKilled();
                pods.run();
                coordinators.finishAll(Optional.of(now));
                if (isSettled() && done.getAsBoolean()) {
                    return;
                }
            }
            throw new AssertionError(this + " does not converge: " + cluster().getStatus());
        }

        private boolean isSettled() {
            return cluster().getStatus() != null && status("Progressing").equals("False AsExpected");
        }

        private void reconcileUntilKilled() {
            api.failFromWrite(Math.max(0, lastWrite - writes));
            try {
                reconcileOnce();
            } catch (KubernetesClientException e) {
                kills++;
            } finally {
                writes += api.failFromWrite(0);
            }
        }

        @Override
        public String toString() {
            return "the run with a kill before write " + lastWrite;
        }
    }
}
