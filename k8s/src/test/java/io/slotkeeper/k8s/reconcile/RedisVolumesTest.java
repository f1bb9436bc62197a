package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.slotkeeper.k8s.FakeCoordinators;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a volume claim is deleted only when the Kubernetes operator removes its pod. */
class RedisVolumesTest extends ReconcilerFixture {
    private static final String SPEC = "{shards: 1, storage: {size: 1Gi}%s}";
    private static final String FIRST = "data-demo-shard-0-0";
    private static final String SECOND = "data-demo-shard-0-1";

    @BeforeEach
    void oneShardWithOneReplica() {
        coordinators = new FakeCoordinators("demo", 1, 2);
        coordinators.registered(() ->
                redisPods().stream().map(pod -> pod.getMetadata().getName()).toList());
        applySpec(SPEC.formatted(""));
        settle();
        List.of(FIRST, SECOND).forEach(this::createClaim);
    }

    @Test
    void clusterThatIsStoppedByScalingToZeroKeepsItsClaims() {
        assertThat(whenScaled()).isEqualTo("Retain");
        applySpec(SPEC.formatted(", paused: true"));
        patchSet("{'replicas':0}");
        reconcileOnce();

        applySpec(SPEC.formatted(""));
        reconcileOnce();

        assertThat(set().getSpec().getReplicas()).isEqualTo(2);
        assertThat(claims()).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    @Test
    void policyOfAnEarlierReleaseIsCorrectedWhileTheClusterIsPaused() {
        applySpec(SPEC.formatted(", paused: true"));
        patchSet("{'persistentVolumeClaimRetentionPolicy':{'whenScaled':'Delete'}}");
        assertThat(whenScaled()).isEqualTo("Delete");

        reconcileOnce();

        assertThat(whenScaled()).isEqualTo("Retain");
    }

    @Test
    void claimOfARemovedReplicaIsDeletedAfterItHasLeftItsShard() {
        applySpec(SPEC.formatted(", replicasPerShard: 0"));
        reconcileOnce();
        assertThat(coordinators.startedOperations()).containsExactly("remove-replica [demo-shard-0-1]");
        assertThat(claims()).containsExactlyInAnyOrder(FIRST, SECOND);

        coordinators.setLastOperationState("done", "DONE", "", Optional.of(now));
        reconcileOnce();
        reconcileOnce();

        assertThat(claims()).containsExactly(FIRST);
    }

    private StatefulSet set() {
        return shardSets().get(0);
    }

    private String whenScaled() {
        return set().getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenScaled();
    }

    private void patchSet(String spec) {
        api.client()
                .resource(set())
                .patch(PatchContext.of(PatchType.JSON_MERGE), ("{'spec':" + spec + "}").replace('\'', '"'));
    }

    private void createClaim(String name) {
        api.client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("ns")
                        .endMetadata()
                        .build())
                .create();
    }

    private List<String> claims() {
        return api.client().persistentVolumeClaims().inNamespace("ns").list().getItems().stream()
                .map(claim -> claim.getMetadata().getName())
                .toList();
    }
}
