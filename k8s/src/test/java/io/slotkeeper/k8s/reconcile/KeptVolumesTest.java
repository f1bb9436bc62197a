package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes a cluster, and creates it again over its volumes with another spec. */
class KeptVolumesTest extends ReconcilerFixture {
    private static final String STORAGE = "storage: {size: 2Gi}\n";

    @Test
    void theWholeGroupStartsBeforeItShrinks() {
        runAndDelete(STORAGE);

        coordinators.reachable(false);
        applySpec(STORAGE + "coordinators: {count: 1}");
        settle();
        assertThat(coordinatorSetSize()).isEqualTo(3);

        coordinators.reachable(true);
        settle();
        settle();
        assertThat(coordinators.voters()).containsExactly("demo-coordinator-0");
        assertThat(coordinatorSetSize()).isEqualTo(1);
    }

    @Test
    void aGroupThatStaysWithoutLeaderIsDegraded() {
        runAndDelete(STORAGE);
        coordinators.hasLeader(false);
        applySpec(STORAGE);
        settle();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");

        // The mock API server takes the pods' creation time from the real clock.
        now = Instant.now().plusSeconds(100);
        reconcileOnce();

        assertThat(status("Degraded")).isEqualTo("True NoLeader");
    }

    @Test
    void volumesGrow() {
        runAndDelete(STORAGE);

        applySpec("storage: {size: 4Gi}\ncoordinators: {storageSize: 3Gi}");
        settle();

        assertThat(claimSizes()).containsEntry("demo-shard-0-0", "4Gi").containsEntry("demo-coordinator-2", "3Gi");
    }

    @Test
    void settingsAndUsersChangeAsInARunningCluster() {
        password("x");
        runAndDelete(
                STORAGE
                        + "redis: {config: {maxmemory: 1gb, maxclients: 50}}\nusers: [{name: old, rules: '+get', secretName: pw}]");
        assertThat(coordinators.users()).containsOnlyKeys("old");

        applySpec(STORAGE + "redis: {config: {maxmemory: 2gb}}");
        settle();

        assertThat(coordinators.settingRequests())
                .containsExactly("maxclients=10000", "maxclients reset", "maxmemory=2gb");
        assertThat(coordinators.users()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                                                                | without spec.storage",
                "{storage: {size: 2Gi}, redis: {config: {appendonly: no}}}         | appendonly yes",
                "{storage: {size: 2Gi}, redis: {config: {appendfilename: my.aof}}} | appendfilename appendonly.aof"
            })
    void serversThatWouldStartWithoutTheirKeysAreNotCreated(String spec, String cause) {
        runAndDelete(STORAGE);

        applySpec(spec);
        settle();

        assertThat(status("Degraded")).isEqualTo("True KeptVolumesDiffer");
        assertThat(condition("Degraded").getMessage()).contains(cause);
        assertThat(shardSets()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage: {size: 1Gi}", "storage: {size: 2Gi, storageClassName: fast}"})
    void aVolumeThatCannotFollowTheSpecIsReported(String spec) {
        applySpec(spec);
        RedisCluster later = cluster();
        createClaim("demo-shard-0-0", "2Gi");
        later.getMetadata().setCreationTimestamp(Instant.now().plusSeconds(60).toString());
        Claims claims = new Claims(api.client(), ResourceNames.of(later));

        assertThat(new KeptVolumes(later, List.of(), claims.of(ResourceNames.REDIS)).mismatch())
                .hasValueSatisfying(text -> assertThat(text).contains("data-demo-shard-0-0 has 2Gi of class standard"));
    }

    private void runAndDelete(String spec) {
        formGroup(3);
        createClaim("demo-shard-0-0", "2Gi");
        applySpec(spec);
        settle();
        LiveResources live = api.live(cluster());
        ClusterReconciler.WATCHED.stream()
                .flatMap(live::all)
                .toList()
                .forEach(resource -> api.client().resource(resource).delete());
        api.client().resource(cluster()).delete();
    }
}
