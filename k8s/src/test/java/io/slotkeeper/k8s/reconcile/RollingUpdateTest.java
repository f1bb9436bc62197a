package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests changes of the pod template. Pods are replaced one at a time, replicas first. */
class RollingUpdateTest extends LooksAtACluster {
    @Test
    void rollsReplicasFirstThenHandsOverThenTheOldPrimary() {
        user("{}");
        settle();
        user("redis: {config: {tcp-backlog: 1024}}");
        StringBuilder order = new StringBuilder();
        Map<String, String> uids = uids();
        for (int i = 0; i < 30; i++) {
            look();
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
    void kubectlRolloutRestartIsARollingUpdate() {
        user("{}");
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
            look();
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
    void rollWaitsForAShardThatIsNotSafeAndSaysWhy() {
        user("{}");
        settle();
        coordinators.finding("s1", "REPLICA_DOWN: demo-shard-0-1 is down.");
        coordinators.finding("s2", "REPLICA_DOWN: demo-shard-1-1 is down.");
        coordinators.finding("s3", "REPLICA_DOWN: demo-shard-2-1 is down.");
        user("redis: {config: {tcp-backlog: 1024}}");
        Map<String, String> before = uids();
        look();
        assertThat(uids()).isEqualTo(before);
        assertThat(status("UpdateBlocked")).isEqualTo("True ShardNotSafe");
        assertThat(condition("UpdateBlocked").getMessage())
                .isEqualTo("shard s1: REPLICA_DOWN: demo-shard-0-1 is down.");
        coordinators.finding("s3", "");
        look();
        assertThat(uids()).as("another shard that is safe goes first").hasSize(5);
    }

    @Test
    void rollStopsAtAPodThatDoesNotComeBackAndGoesOnWhenItDoes() {
        user("update: {stepTimeoutSeconds: 60}");
        settle();
        pods.breakPod("demo-shard-0-1");
        user("update: {stepTimeoutSeconds: 60}\nredis: {image: 'redis:broken'}");
        look();
        pods.run();
        now = now.plus(Duration.ofSeconds(61));
        look();
        assertThat(status("UpdateBlocked")).isEqualTo("True StepTimedOut");
        assertThat(condition("UpdateBlocked").getMessage())
                .startsWith("demo-shard-0-1 was replaced at 2026-11-25T10:00");
        assertThat(coordinators.switchovers()).isEmpty();

        // The user reverts the change. The pod that cannot start is then outdated itself, and is replaced.
        pods.mendPod("demo-shard-0-1");
        user("update: {stepTimeoutSeconds: 600}");
        for (int i = 0; i < 30; i++) {
            look();
            pods.run();
        }
        settle();
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
        assertThat(rolled()).isTrue();
    }

    @Test
    void aRefusedSwitchoverBlocksTheRollWithTheReason() {
        user("{}");
        settle();
        coordinators.refuse(Optional.of("the replica is 12 bytes behind [REPLICA_NOT_IN_SYNC]"));
        user("redis: {image: 'redis:8'}");
        for (int i = 0; i < 4; i++) {
            look();
            pods.run();
        }
        assertThat(status("UpdateBlocked")).isEqualTo("True SwitchoverRefused");
        assertThat(condition("UpdateBlocked").getMessage()).contains("12 bytes behind");
        assertThat(coordinators.primary("s1")).isEqualTo("demo-shard-0-0");
    }

    @Test
    void rollNeedsALeaderAndAWindow() {
        user("{}");
        settle();
        coordinators.reachable(false);
        user("redis: {image: 'redis:8'}");
        look();
        assertThat(status("UpdateBlocked")).isEqualTo("True CoordinatorsUnreachable");
        assertThat(status("Degraded")).isEqualTo("True CoordinatorsUnreachable");
        assertThat(redisPods()).hasSize(6);
        coordinators.reachable(true);
        user("redis: {image: 'redis:8'}\nmaintenanceWindows: [{start: '02:00', minutes: 60}]");
        look();
        assertThat(status("UpdateBlocked")).isEqualTo("True OutsideMaintenanceWindow");
        now = Instant.parse("2026-11-26T02:30:00Z");
        look();
        assertThat(redisPods()).hasSize(5);
    }

    @Test
    void anOnlyNodeIsRestartedOnlyWhenTheUserSaysSo() {
        coordinators = new FakeCoordinators("demo", 3, 1);
        user("replicasPerShard: 0");
        settle();
        user("replicasPerShard: 0\nredis: {image: 'redis:8'}");
        look();
        assertThat(status("UpdateBlocked")).isEqualTo("True NoReplica");
        assertThat(redisPods()).hasSize(3);
        user("replicasPerShard: 0\nredis: {image: 'redis:8'}\nupdate: {allowDowntime: true}");
        look();
        assertThat(redisPods()).hasSize(2);
    }

    private int missingPods() {
        return 6 - redisPods().size();
    }

    private boolean rolled() {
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
