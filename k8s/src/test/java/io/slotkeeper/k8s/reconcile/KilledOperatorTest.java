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
    void whoeverComesNextFinishesTheWork() {
        int kills = 0;
        int before = -1;
        for (int write = 1; kills > before; write++) {
            before = kills;
            Life life = new Life(write);
            try {
                kills += life.live();
            } finally {
                life.stop();
            }
        }
        System.out.println("killed before each of " + kills + " writes");
        assertThat(kills).isGreaterThan(30);
    }

    private static final class Life extends LooksAtACluster {
        private static final int ENOUGH = 40;

        private final int lastWrite;
        private int writes;
        private int kills;

        /** Creates a run that kills the Kubernetes operator before the n-th write of each change. */
        Life(int n) {
            lastWrite = n;
            coordinators = new FakeCoordinators("demo", 1, 2);
            coordinators.registered(() ->
                    redisPods().stream().map(pod -> pod.getMetadata().getName()).toList());
            aMachine();
        }

        /** Applies all changes, and returns how often the Kubernetes operator was killed. */
        int live() {
            user("{shards: 1}");
            until(() -> redisPods().size() == 2);
            Map<String, String> before = uids();
            user("{shards: 1, redis: {image: 'redis:8'}}");
            until(() -> uids().values().stream().noneMatch(before::containsValue)
                    && redisPods().size() == 2);
            Map<String, String> rolled = uids();
            user("{shards: 1, redis: {image: 'redis:8', config: {maxmemory: 1gb}}}");
            until(() -> coordinators.settings().containsKey("maxmemory"));
            user("{shards: 2, redis: {image: 'redis:8', config: {maxmemory: 1gb}}}");
            until(() -> coordinators.shards().size() == 2);
            user("{shards: 1, redis: {image: 'redis:8', config: {maxmemory: 1gb}}}");
            until(() -> coordinators.shards().size() == 1 && redisPods().size() == 2);
            assertThat(uids()).as(toString()).isEqualTo(rolled);
            assertThat(shardSets()).as(toString()).hasSize(1);
            assertThat(status("ScalingBlocked")).as(toString()).isEqualTo("False AsExpected");
            assertThat(status("Degraded")).as(toString()).isEqualTo("False AsExpected");
            assertThat(coordinators.switchovers()).as(toString()).hasSizeBetween(1, 2);
            assertThat(coordinators.begun()).as(toString()).hasSize(2);
            return kills;
        }

        private void until(BooleanSupplier done) {
            writes = 0;
            for (int i = 0; i < ENOUGH; i++) {
                lookAndMaybeDie();
                pods.run();
                coordinators.finishAll(Optional.of(now));
                if (isCalm() && done.getAsBoolean()) {
                    return;
                }
            }
            throw new AssertionError(this + " does not converge: " + cluster().getStatus());
        }

        private boolean isCalm() {
            return cluster().getStatus() != null && status("Progressing").equals("False AsExpected");
        }

        private void lookAndMaybeDie() {
            api.failFromWrite(Math.max(0, lastWrite - writes));
            try {
                look();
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
