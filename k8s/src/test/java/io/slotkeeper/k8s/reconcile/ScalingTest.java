package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.FakeCoordinators;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that coordinator operations scale the cluster to the size in the spec. */
class ScalingTest extends ReconcilerFixture {
    @BeforeEach
    void podsRegister() {
        coordinators.registered(() ->
                redisPods().stream().map(pod -> pod.getMetadata().getName()).toList());
    }

    @Test
    void sizeFollowsTheSpecUntilTheClusterIsFormed() {
        coordinators.formed(false);
        applySpec("shards: 5");
        settle();
        assertThat(sizes())
                .containsExactly(
                        "demo-shard-0 2", "demo-shard-1 2", "demo-shard-2 2", "demo-shard-3 2", "demo-shard-4 2");
        PodTemplateSpec first = coordinatorTemplate();
        applySpec("shards: 3");
        reconcileOnce();
        assertThat(shardSets()).hasSize(3);
        assertThat(coordinators.startedOperations()).isEmpty();
        PodTemplateSpec second = coordinatorTemplate();
        assertThat(second).as("coordinators read the size when they start").isNotEqualTo(first);

        coordinators.formed(true);
        applySpec("shards: 4");
        reconcileOnce();
        assertThat(coordinatorTemplate())
                .as("coordinators of a formed cluster are not restarted")
                .isEqualTo(second);
    }

    @Test
    void aNewShardIsFormedOfTheNewPods() {
        formCluster();
        applySpec("shards: 4");
        reconcileOnce();
        assertThat(shardSets()).hasSize(4);
        assertThat(coordinators.startedOperations())
                .as("the new pods do not exist yet")
                .isEmpty();
        assertThat(status("Progressing")).isEqualTo("True Scaling");
        pods.run();
        reconcileOnce();
        assertThat(coordinators.startedOperations()).containsExactly("add-shard [demo-shard-3-0, demo-shard-3-1]");
        reconcileOnce();
        assertThat(cluster().getStatus().operation().kind()).isEqualTo("add-shard");
        assertThat(cluster().getStatus().operation().progress()).isEqualTo("512 of 4096 slots");
        completeOperation();
        assertThat(coordinators.startedOperations()).hasSize(1);
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
        assertThat(cluster().getStatus().replicas()).isEqualTo(4);
        assertThat(cluster().getStatus().operation()).isNull();
    }

    @Test
    void aShardIsRemovedBeforeItsPodsAre() {
        formCluster();
        applySpec("shards: 2");
        reconcileOnce();
        assertThat(coordinators.startedOperations()).containsExactly("remove-shard s3 []");
        coordinators.shards().remove("s3");
        reconcileOnce();
        assertThat(shardSets()).as("the operation is still emptying the nodes").hasSize(3);
        completeOperation();
        assertThat(sizes()).containsExactly("demo-shard-0 2", "demo-shard-1 2");
        assertThat(status("ScalingBlocked")).isEqualTo("False AsExpected");
        assertThat(redisPods()).hasSize(6);
        pods.run();
        assertThat(redisPods()).hasSize(4);
    }

    /** This happens after the coordinators are restored from a backup that is older than the shard. */
    @Test
    void podsWithKeysAreKeptEvenIfTheyAreNotInTheSlotMap() {
        formCluster();
        coordinators.forget("s3");
        applySpec("shards: 2");
        reconcileOnce();

        assertThat(shardSets()).hasSize(3);
        assertThat(status("ScalingBlocked")).isEqualTo("True KeysInNoShard");
    }

    @Test
    void replicasJoinAndLeave() {
        coordinators = new FakeCoordinators("demo", 1, 2);
        podsRegister();
        applySpec("shards: 1");
        settle();
        applySpec("{shards: 1, replicasPerShard: 2}");
        reconcileOnce();
        assertThat(sizes()).containsExactly("demo-shard-0 3");
        pods.run();
        reconcileOnce();
        assertThat(coordinators.startedOperations()).containsExactly("add-replica s1 [demo-shard-0-2]");
        completeOperation();

        coordinators.switchover("s1", "demo-shard-0-2");
        applySpec("{shards: 1, replicasPerShard: 0}");
        reconcileOnce();
        assertThat(coordinators.primary("s1"))
                .as("the remaining pod is the primary")
                .isEqualTo("demo-shard-0-0");
        reconcileOnce();
        assertThat(coordinators.startedOperations())
                .last()
                .isEqualTo("remove-replica [demo-shard-0-1, demo-shard-0-2]");
        assertThat(sizes()).containsExactly("demo-shard-0 3");
        completeOperation();
        assertThat(sizes()).containsExactly("demo-shard-0 1");
    }

    @Test
    void aRefusalOfTheCoordinatorsIsReported() {
        formCluster();
        coordinators.refuse(Optional.of("the keys of s3 do not fit into the others"));
        applySpec("shards: 2");
        reconcileOnce();
        assertThat(status("ScalingBlocked")).isEqualTo("True NOT_ENOUGH_MEMORY");
        assertThat(condition("ScalingBlocked").getMessage()).contains("the keys of s3 do not fit");
        assertThat(shardSets()).hasSize(3);
        applySpec("shards: 3");
        reconcileOnce();
        assertThat(status("ScalingBlocked")).isEqualTo("False AsExpected");
    }

    @Test
    void aPausedOperationBlocksScalingAndAnAbortedOneIsRetried() {
        formCluster();
        applySpec("shards: 2");
        reconcileOnce();
        coordinators.setLastOperationState("paused", "TARGET_OUT_OF_MEMORY", "s1 is full", Optional.empty());
        reconcileOnce();
        assertThat(status("ScalingBlocked")).isEqualTo("True TARGET_OUT_OF_MEMORY");
        assertThat(condition("ScalingBlocked").getMessage())
                .contains("s1 is full")
                .contains("slotkeeper operations 1");
        coordinators.setLastOperationState("aborted", "ABORTED", "by a user", Optional.of(now));
        reconcileOnce();
        assertThat(coordinators.startedOperations()).hasSize(1);
        assertThat(status("ScalingBlocked")).isEqualTo("True ABORTED");
        now = now.plusSeconds(61);
        reconcileOnce();
        assertThat(coordinators.startedOperations()).hasSize(2);
    }

    @Test
    void anOperationDelaysUpdatesOfRunningPodsOnlyUntilItPauses() {
        formCluster();
        applySpec("shards: 2");
        reconcileOnce();
        pods.breakPod("demo-shard-1-1");
        api.client().pods().inNamespace("ns").withName("demo-shard-1-1").delete();
        pods.run();

        applySpec("{shards: 2, redis: {resources: {limits: {memory: 5Gi}}}}");
        reconcileOnce();
        assertThat(uids()).hasSize(5).doesNotContainKey("demo-shard-1-1");
        pods.repairPod("demo-shard-1-1");
        pods.run();
        reconcileOnce();
        assertThat(uids()).hasSize(6);

        coordinators.setLastOperationState("paused", "TARGET_OUT_OF_MEMORY", "s1 is full", Optional.empty());
        reconcileOnce();
        assertThat(uids()).hasSize(5).doesNotContainKey("demo-shard-0-1");
    }

    @Test
    void nothingShrinksWhileTheCoordinatorsAreUnreachableOrHaveNoMap() {
        formCluster();
        coordinators.reachable(false);
        applySpec("shards: 1");
        reconcileOnce();
        assertThat(shardSets()).hasSize(3);
        coordinators.reachable(true);
        coordinators.formed(false);
        settle();
        assertThat(shardSets()).as("coordinators that have lost their map").hasSize(3);
        coordinators.formed(true);
        api.client().resource(set("demo-shard-2")).delete();
        reconcileOnce();
        assertThat(shardSets()).as("the deleted StatefulSet is recreated").hasSize(3);
    }

    /** Completes the newest operation, and reconciles until nothing changes. */
    private void completeOperation() {
        coordinators.setLastOperationState("done", "DONE", "", Optional.of(now));
        reconcileOnce();
        reconcileOnce();
    }

    private void formCluster() {
        applySpec("{}");
        settle();
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
    }

    private PodTemplateSpec coordinatorTemplate() {
        return api.client()
                .apps()
                .statefulSets()
                .inNamespace("ns")
                .withName("demo-coordinator")
                .require()
                .getSpec()
                .getTemplate();
    }

    private StatefulSet set(String name) {
        return shardSets().stream()
                .filter(set -> set.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private List<String> sizes() {
        return shardSets().stream()
                .map(set -> set.getMetadata().getName() + " " + set.getSpec().getReplicas())
                .sorted()
                .toList();
    }
}
