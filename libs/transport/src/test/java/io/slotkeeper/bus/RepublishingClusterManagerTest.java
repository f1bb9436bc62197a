package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RepublishingClusterManagerTest {
    /** Vert.x holds the manager's monitor while it leaves the cluster, and waits for a running merge to complete. */
    @Test
    void aMergeCompletesWhileTheMemberLeaves() {
        Vertx vertx = Vertx.vertx();
        HazelcastInstance unusedMember = (HazelcastInstance) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HazelcastInstance.class}, (proxy, method, args) -> null);
        RepublishingClusterManager manager = new RepublishingClusterManager(unusedMember);
        manager.init(vertx);
        try {
            synchronized (manager) {
                assertThat(CompletableFuture.runAsync(
                                () -> manager.stateChanged(new LifecycleEvent(LifecycleState.MERGED))))
                        .succeedsWithin(Duration.ofSeconds(20));
            }
        } finally {
            vertx.close().await();
        }
    }
}
