package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.render.ResourceNames;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests changes of the pod template. Pods are replaced one at a time, replicas first. */
class RollingUpdateTest extends ReconcilerFixture {
    @Test
    void replacesReplicasThenSwitchesOverThenReplacesTheOldPrimary() {
        applySpec("{}");
        settle();
        applySpec("redis: {config: {tcp-backlog: 1024}}");
        StringBuilder order = new StringBuilder();
        Map<String, String> uids = uids();
        for (int i = 0; i < 30; i++) {
            reconcileOnce();
            assertThat(missingPods()).as("number of missing pods").isLessThanOrEqualTo(1);
            pods.run();
            for (Map.Entry<String, String> pod : uids().entrySet()) {
                if (!pod.getValue().equals(uids.put(pod.getKey(), pod.getValue()))) {
                    order.append(pod.getKey().replace("demo-shard-", "")).append(' ');
                }
            }
        }
        assertThat(order.toString().strip()).isEqualTo("0-1 0-0 1-1 1-0 2-1 2-0");
        assertThat(coordinators.switchovers()).containsExactly("s1", "s2", "s3");
        settle();
        assertThat(cluster().getStatus().update()).isEmpty();
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
    }

    @Test
    void upgradesAClusterOfRelease04() throws IOException {
        GoldenResources golden = GoldenResources.create(api.client(), "cluster.yaml", RedisCluster.class);
        pods.run();

        for (int i = 0; i < 40; i++) {
            reconcileOnce();
            assertThat(missingPods()).as("number of missing pods").isLessThanOrEqualTo(1);
            pods.run();
        }
        // The mock has no rolling update of StatefulSets.
        api.client()
                .pods()
                .inNamespace("ns")
                .withLabel("app.kubernetes.io/component", "coordinator")
                .delete();
        pods.run();
        settle();

        assertThat(status("Progressing")).isEqualTo("False AsExpected");
        assertThat(status("Degraded")).startsWith("False");
        assertThat(redisPods())
                .hasSize(6)
                .allSatisfy(pod -> assertThat(pod.getSpec().getInitContainers())
                        .anyMatch(container -> container.getImage().equals(IMAGES.agent())));
        golden.assertKept();
    }

    @Test
    void kubectlRolloutRestartIsARollingUpdate() {
        applySpec("{}");
        settle();
        StatefulSet set = shardSets().get(1);
        set.getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .put("kubectl.kubernetes.io/restartedAt", "2026-11-25T10:00:00Z");
        api.client().resource(set).update();
        Map<String, String> before = uids();
        for (int i = 0; i < 10; i++) {
            reconcileOnce();
            assertThat(missingPods()).isLessThanOrEqualTo(1);
            pods.run();
        }
        assertThat(uids().entrySet().stream()
                        .filter(pod -> !before.containsValue(pod.getValue()))
                        .map(Map.Entry::getKey))
                .containsExactly("demo-shard-1-0", "demo-shard-1-1");
        assertThat(coordinators.switchovers()).containsExactly("s2");
    }

    @Test
    void theUpdateWaitsForAnUnsafeShardAndReportsTheReason() {
        applySpec("{}");
        settle();
        coordinators.finding("s1", "REPLICA_DOWN: demo-shard-0-1 is down.");
        coordinators.finding("s2", "REPLICA_DOWN: demo-shard-1-1 is down.");
        coordinators.finding("s3", "REPLICA_DOWN: demo-shard-2-1 is down.");
        applySpec("redis: {config: {tcp-backlog: 1024}}");
        Map<String, String> before = uids();
        reconcileOnce();
        assertThat(uids()).isEqualTo(before);
        assertThat(status("UpdateBlocked")).isEqualTo("True ShardNotSafe");
        assertThat(condition("UpdateBlocked").getMessage())
                .isEqualTo("shard s1: REPLICA_DOWN: demo-shard-0-1 is down.");
        coordinators.finding("s3", "");
        reconcileOnce();
        assertThat(uids()).as("another shard that is safe goes first").hasSize(5);
    }

    @Test
    void theUpdateStopsAtAPodThatCannotStartAndResumesLater() {
        applySpec("update: {stepTimeoutSeconds: 60}");
        settle();
        pods.breakPod("demo-shard-0-1");
        applySpec("update: {stepTimeoutSeconds: 60}\nredis: {image: 'redis:broken'}");
        reconcileOnce();
        pods.run();
        now = now.plus(Duration.ofSeconds(61));
        reconcileOnce();
        assertThat(status("UpdateBlocked")).isEqualTo("True StepTimedOut");
        assertThat(condition("UpdateBlocked").getMessage())
                .startsWith("demo-shard-0-1 was replaced at 2026-11-25T10:00");
        assertThat(coordinators.switchovers()).isEmpty();

        // The user reverts the change. The pod that cannot start is then outdated itself, and is replaced.
        pods.repairPod("demo-shard-0-1");
        applySpec("update: {stepTimeoutSeconds: 600}");
        for (int i = 0; i < 30; i++) {
            reconcileOnce();
            pods.run();
        }
        settle();
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
        assertThat(areAllPodsUpdated()).isTrue();
    }

    @Test
    void aRefusedSwitchoverBlocksTheRollWithTheReason() {
        applySpec("{}");
        settle();
        coordinators.refuse(Optional.of("the replica is 12 bytes behind [REPLICA_NOT_IN_SYNC]"));
        applySpec("redis: {image: 'redis:8'}");
        for (int i = 0; i < 4; i++) {
            reconcileOnce();
            pods.run();
        }
        assertThat(status("UpdateBlocked")).isEqualTo("True SwitchoverRefused");
        assertThat(condition("UpdateBlocked").getMessage()).contains("12 bytes behind");
        assertThat(coordinators.primary("s1")).isEqualTo("demo-shard-0-0");
    }

    @Test
    void theUpdateNeedsALeaderAndAMaintenanceWindow() {
        applySpec("{}");
        settle();
        coordinators.reachable(false);
        applySpec("redis: {image: 'redis:8'}");
        reconcileOnce();
        assertThat(status("UpdateBlocked")).isEqualTo("True CoordinatorsUnreachable");
        assertThat(status("Degraded")).isEqualTo("True CoordinatorsUnreachable");
        assertThat(redisPods()).hasSize(6);
        coordinators.reachable(true);
        applySpec("redis: {image: 'redis:8'}\nmaintenanceWindows: [{start: '02:00', minutes: 60}]");
        reconcileOnce();
        assertThat(status("UpdateBlocked")).isEqualTo("True OutsideMaintenanceWindow");
        now = Instant.parse("2026-11-26T02:30:00Z");
        reconcileOnce();
        assertThat(redisPods()).hasSize(5);
    }

    @Test
    void aNodeWithoutAReplicaIsRestartedOnlyIfDowntimeIsAllowed() {
        coordinators = new FakeCoordinators("demo", 3, 1);
        applySpec("replicasPerShard: 0");
        settle();
        applySpec("replicasPerShard: 0\nredis: {image: 'redis:8'}");
        reconcileOnce();
        assertThat(status("UpdateBlocked")).isEqualTo("True NoReplica");
        assertThat(redisPods()).hasSize(3);
        applySpec("replicasPerShard: 0\nredis: {image: 'redis:8'}\nupdate: {allowDowntime: true}");
        reconcileOnce();
        assertThat(redisPods()).hasSize(2);
    }

    private int missingPods() {
        return 6 - redisPods().size();
    }

    private boolean areAllPodsUpdated() {
        Map<String, String> wanted = new TreeMap<>();
        shardSets()
                .forEach(set -> wanted.put(
                        set.getMetadata().getName(),
                        set.getSpec()
                                .getTemplate()
                                .getMetadata()
                                .getAnnotations()
                                .get(ResourceNames.RENDERED)));
        return redisPods().size() == 6
                && redisPods().stream().allMatch(pod -> {
                    String name = pod.getMetadata().getName();
                    return pod.getMetadata()
                            .getAnnotations()
                            .get(ResourceNames.RENDERED)
                            .equals(wanted.get(name.substring(0, name.lastIndexOf('-'))));
                });
    }
}
