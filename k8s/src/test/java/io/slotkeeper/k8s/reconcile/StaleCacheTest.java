package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.slotkeeper.k8s.api.RedisCluster;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The Kubernetes operator's cached copy of a cluster may be older than its own last write. */
class StaleCacheTest extends ReconcilerFixture {
    @Test
    void theStepsOfARollingUpdateAreNotForgotten() {
        applySpec("{}");
        settle();
        applySpec("redis: {image: 'redis:8'}");
        RedisCluster before = cluster();
        reconcileOnce();
        assertThat(cluster().getStatus().update()).extracting("pod").containsExactly("demo-shard-0-1");

        reconcile(before);
        assertThat(cluster().getStatus().update()).extracting("pod").containsExactly("demo-shard-0-1");
    }

    @Test
    void aDeletedClusterIsNotRecreated() {
        applySpec("{}");
        RedisCluster before = cluster();
        api.client().resource(before).delete();
        reconcile(before);
        assertThat(shardSets()).isEmpty();
    }

    private void reconcile(RedisCluster cached) {
        new ClusterReconciler.ForClusters(new ClusterReconciler.Settings(
                        IMAGES,
                        (pods, token) -> Optional.of(coordinators),
                        servers,
                        Clock.fixed(now, ZoneOffset.UTC),
                        ClusterReconciler.ResyncIntervals.DEFAULT))
                .reconcile(cached, context(cached));
    }

    /** Returns a stub with the parts of JOSDK's context that the reconciler uses. */
    @SuppressWarnings("unchecked") // The proxy of a generic interface has no type argument.
    private Context<RedisCluster> context(RedisCluster cluster) {
        return (Context<RedisCluster>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Context.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getClient" -> api.client();
                    case "getSecondaryResourcesAsStream" ->
                        api.live(cluster).all((Class<? extends HasMetadata>) arguments[0]);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
