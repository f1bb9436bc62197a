package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.FakeCoordinators;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests updates of an unhealthy cluster, which is when users change the resource most. The update must neither destroy
 * the last copy of the data nor wait forever.
 */
class UnhealthyClusterUpdateTest extends ReconcilerFixture {
    private static final String PRIMARY = "demo-shard-0-0";
    private static final String REPLICA = "demo-shard-0-1";
    private static final String CHANGED = "shards: 1\nredis: {image: 'redis:8'}";

    private Map<String, String> before;

    @BeforeEach
    void oneShard() {
        coordinators = new FakeCoordinators("demo", 1, 2);
        coordinators.registered(() -> uids().keySet());
        applySpec("shards: 1");
        settle();
        before = uids();
    }

    @Test
    void serversWhoseAgentsCrashKeepTheirKeys() {
        for (String pod : before.keySet()) {
            pods.crashAgent(pod);
            coordinators.silence(pod);
        }
        applySpec(CHANGED);
        settle();
        assertBlockedBy(REPLICA + " may hold the only copy");
    }

    @Test
    void aReplicaWhoseAgentCrashesIsReplacedWhileItsPrimaryServes() {
        pods.crashAgent(REPLICA);
        coordinators.silence(REPLICA);
        coordinators.finding("s1", "AGENT_LOST: No heartbeats from agent " + REPLICA);
        applySpec(CHANGED);
        reconcileOnce();
        assertThat(uids()).containsOnlyKeys(PRIMARY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY_RESTARTED_EMPTY", "COPY_WITHHELD"})
    void aReplicaThatMayHoldMoreThanItsPrimaryStays(String diagnosis) {
        pods.loseReadiness(REPLICA);
        coordinators.finding("s1", diagnosis + ": details");
        applySpec(CHANGED);
        settle();
        assertBlockedBy(REPLICA + " may hold the only copy");
    }

    @Test
    void noPodIsReplacedWhileTheCoordinatorsHaveNoMap() {
        coordinators.formed(false);
        applySpec(CHANGED);
        settle();
        assertBlockedBy("lost the slot map");
    }

    @Test
    void aShardThatTheCoordinatorsDoNotKnowKeepsItsKeys() {
        coordinators = new FakeCoordinators("demo", 2, 2);
        coordinators.registered(() -> uids().keySet());
        applySpec("shards: 2");
        settle();
        coordinators.forget("s2");
        coordinators.refuse(Optional.of("the nodes hold keys"));
        coordinators.finding("s1", "REPLICA_DOWN: so that the other shard is next");
        before = uids();
        applySpec("shards: 2\nredis: {image: 'redis:8'}");
        settle();
        assertThat(uids()).isEqualTo(before);
    }

    @Test
    void aNewShardIsFormedOfPodsThatWereCorrected() {
        addAShardThatCannotStart();
        pods.repairPod("demo-shard-1-0");
        pods.repairPod("demo-shard-1-1");
        applySpec("shards: 2\nredis: {image: 'redis:8'}");
        settle();
        assertThat(coordinators.startedOperations()).containsExactly("add-shard [demo-shard-1-0, demo-shard-1-1]");
    }

    @Test
    void theUpdateDoesNotWaitForPodsOfARemovedShard() {
        addAShardThatCannotStart();
        applySpec("shards: 2\nredis: {image: 'redis:8'}\nmaintenanceWindows: [{start: '02:00', minutes: 60}]");
        settle();
        assertThat(cluster().getStatus().update()).hasSize(2);
        applySpec("shards: 1");
        settle();
        assertThat(cluster().getStatus().update()).isEmpty();
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
    }

    private void addAShardThatCannotStart() {
        pods.breakPod("demo-shard-1-0");
        pods.breakPod("demo-shard-1-1");
        applySpec("shards: 2");
        settle();
    }

    private void assertBlockedBy(String text) {
        assertThat(uids()).isEqualTo(before);
        assertThat(status("UpdateBlocked")).isEqualTo("True ShardNotSafe");
        assertThat(condition("UpdateBlocked").getMessage()).contains(text);
    }
}
