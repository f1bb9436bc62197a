package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.slotkeeper.k8s.FakeCoordinators;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Tests changes of {@code redis.config}. Directives that servers accept at runtime replace no pod. */
class RedisConfigUpdaterTest extends ReconcilerFixture {
    @Test
    void runtimeDirectivesAreAppliedWithoutReplacingPods() {
        applySpec("redis: {config: {maxmemory: 1gb}}");
        settle();
        List<String> before = pods();
        List<String> fingerprints = fingerprints();
        applySpec("redis: {config: {maxmemory: 2gb, save: 60 1000, notify-keyspace-events: '\"KEA\"'}}");
        settle();
        assertThat(coordinators.settingRequests())
                .containsExactly("maxmemory=2gb", "notify-keyspace-events=KEA", "save=60 1000");
        assertThat(file()).contains("maxmemory 2gb\n", "save 60 1000\n");

        applySpec("{}");
        settle();
        assertThat(coordinators.settings())
                .as("removed settings are no longer managed")
                .containsOnly(Map.entry("save", ""));
        assertThat(coordinators.settingRequests())
                .endsWith(
                        "maxmemory=0",
                        "maxmemory reset",
                        "notify-keyspace-events=",
                        "notify-keyspace-events reset",
                        "save=");
        assertThat(file()).doesNotContain("maxmemory").contains("save \"\"\n");
        assertThat(fingerprints()).isEqualTo(fingerprints);
        assertThat(pods()).isEqualTo(before);
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
    }

    /** The pod may have started with the old file, and would keep the value if the setting were no longer managed. */
    @Test
    void aRemovedSettingStaysManagedWhileAPodIsNotReady() {
        applySpec("redis: {config: {maxclients: 777}}");
        settle();
        pods.makeNeverReady("demo-shard-1-1");
        recreate("demo-shard-1-1");
        applySpec("{}");
        reconcileUntil(() -> !file().contains("maxclients"));
        reconcileOnce();
        assertThat(coordinators.settingRequests()).containsExactly("maxclients=10000");

        pods.repairPod("demo-shard-1-1");
        recreate("demo-shard-1-1");
        settle();
        assertThat(coordinators.settings()).isEmpty();
    }

    @Test
    void startupDirectivesReplaceEachPodOnce() {
        applySpec("{}");
        settle();
        List<String> before = pods();
        applySpec("redis: {config: {maxmemory: 2gb}}");
        settle();
        applySpec("redis: {config: {maxmemory: 2gb, tcp-backlog: 1024}}");
        reconcileUntil(() -> pods().stream().noneMatch(before::contains));
        List<String> rolled = pods();
        settle();
        assertThat(pods()).isEqualTo(rolled);
        assertThat(coordinators.switchovers()).containsExactly("s1", "s2", "s3");
        assertThat(coordinators.settingRequests()).containsExactly("maxmemory=2gb");
    }

    @Test
    void moreMaxmemoryWaitsForTheHigherLimitOfAllPodsUnlessItFitsTheOldOne() {
        coordinators = new FakeCoordinators("demo", 1, 2);
        String spec = "{shards: 1, redis: {config: {maxmemory: %s}, resources: {limits: {memory: %s}}}}";
        applySpec(spec.formatted("1gb", "1280Mi"));
        settle();
        List<String> before = pods();

        applySpec(spec.formatted("1200M", "5Gi"));
        reconcileOnce();
        assertThat(coordinators.settings()).containsEntry("maxmemory", "1200M");

        applySpec(spec.formatted("4000mb", "5Gi"));
        pods.run();
        reconcileOnce();
        assertThat(condition("Progressing").getMessage()).contains("maxmemory will be raised when");
        reconcileUntil(() -> coordinators.settings().containsValue("4000mb"));
        assertThat(pods()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void podsKeepTheirMemoryLimitWhileALowerMaxmemoryIsRefused() {
        coordinators = new FakeCoordinators("demo", 1, 2);
        String spec = "{shards: 1, redis: {config: {maxmemory: %s}, resources: {limits: {memory: %s}}}}";
        applySpec(spec.formatted("4gb", "5Gi"));
        settle();
        List<String> before = pods();

        coordinators.refuse(Optional.of("a maxmemory of 1024.0 MiB would make it evict keys"));
        applySpec(spec.formatted("1gb", "1280Mi"));
        for (int i = 0; i < 4; i++) {
            reconcileOnce();
            pods.run();
        }
        assertThat(status("UpdateBlocked")).isEqualTo("True SettingsNotDeclared");
        assertThat(pods()).isEqualTo(before);

        coordinators.refuse(Optional.empty());
        reconcileUntil(() -> pods().stream().noneMatch(before::contains));
        assertThat(coordinators.settings()).containsEntry("maxmemory", "1gb");
    }

    /** The default differs between server versions, so only a restart restores it. */
    @Test
    void removingASettingWithoutACommonDefaultReplacesThePods() {
        applySpec("{}");
        settle();
        for (int time = 0; time < 2; time++) {
            applySpec("redis: {config: {repl-backlog-size: 64mb}}");
            settle();
            assertThat(coordinators.settings()).containsEntry("repl-backlog-size", "64mb");
            List<String> before = pods();
            applySpec("{}");
            reconcileUntil(() -> pods().stream().noneMatch(before::contains));
            settle();
            assertThat(coordinators.settings()).isEmpty();
            assertThat(file()).doesNotContain("repl-backlog-size");
        }
    }

    /** A pod that restarts with a value that the server rejects would not start. */
    @Test
    void aRefusedValueIsNotWrittenAndTheReasonIsReported() {
        applySpec("redis: {config: {maxmemory-policy: allkeys-lru}}");
        settle();
        List<String> before = pods();
        coordinators.refuse(Optional.of("demo-shard-0-0 rejects it: argument must be one of ..."));
        applySpec("redis: {config: {maxmemory-policy: allkeys}}");
        settle();
        assertThat(status("UpdateBlocked")).isEqualTo("True SettingsNotDeclared");
        assertThat(condition("UpdateBlocked").getMessage())
                .isEqualTo("redis.config: maxmemory-policy: demo-shard-0-0 rejects it: argument must be one of ...");
        assertThat(file()).contains("maxmemory-policy allkeys-lru\n");
        assertThat(pods()).isEqualTo(before);

        coordinators.refuse(Optional.empty());
        coordinators.reachable(false);
        applySpec("redis: {config: {maxmemory-policy: allkeys-lfu}}");
        reconcileOnce();
        assertThat(condition("UpdateBlocked").getMessage()).contains("cannot be applied until a coordinator answers");
        coordinators.reachable(true);
        reconcileOnce();
        assertThat(coordinators.settings()).containsEntry("maxmemory-policy", "allkeys-lfu");
        assertThat(file()).contains("maxmemory-policy allkeys-lfu\n");
        assertThat(pods()).isEqualTo(before);
    }

    @Test
    void aChangeThatTheAgentsCannotTakeYetReplacesNoPod() {
        applySpec("redis: {config: {maxmemory: 1gb}}");
        settle();
        List<String> before = pods();
        coordinators.refuseDeclarations("WRONG_STATE");
        applySpec("redis: {config: {maxmemory: 2gb}}");
        settle();

        assertThat(pods()).isEqualTo(before);
        assertThat(status("UpdateBlocked")).isEqualTo("True SettingsNotDeclared");
    }

    /**
     * Simulates resources from the first release of the Kubernetes operator, which lack the counted-directives
     * annotation.
     */
    @Test
    void anUpgradedOperatorAppliesARuntimeChangeWithoutReplacingPods() {
        applySpec("redis: {config: {maxmemory: 1gb}}");
        settle();
        List<String> before = pods();
        removeAnnotations();
        applySpec("redis: {config: {maxmemory: 2gb}}");
        settle();
        assertThat(coordinators.settings()).containsEntry("maxmemory", "2gb");
        assertThat(pods()).isEqualTo(before);

        api.client().resource(configMap()).delete();
        settle();
        assertThat(file()).contains("maxmemory 2gb\n");
        assertThat(pods()).as("the StatefulSets have the annotation too").isEqualTo(before);
    }

    private void removeAnnotations() {
        ConfigMap file = configMap();
        file.getMetadata().getAnnotations().remove("slotkeeper.io/counted-directives");
        api.client().resource(file).update();
        shardSets().forEach(set -> {
            set.getMetadata().getAnnotations().remove("slotkeeper.io/counted-directives");
            api.client().resource(set).update();
        });
    }

    private void recreate(String name) {
        redisPods().stream()
                .filter(pod -> LivePods.name(pod).equals(name))
                .forEach(pod -> api.client().resource(pod).delete());
        pods.run();
    }

    private void reconcileUntil(BooleanSupplier done) {
        for (int i = 0; i < 30 && !done.getAsBoolean(); i++) {
            reconcileOnce();
            pods.run();
        }
        assertThat(done.getAsBoolean()).isTrue();
    }

    private List<String> pods() {
        return redisPods().stream().map(pod -> pod.getMetadata().getUid()).toList();
    }

    private List<String> fingerprints() {
        return shardSets().stream()
                .map(set -> set.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .toString())
                .toList();
    }

    private String file() {
        return configMap().getData().get("redis.conf");
    }

    private ConfigMap configMap() {
        return api.client()
                .configMaps()
                .inNamespace("ns")
                .withName("demo-nodes")
                .get();
    }
}
