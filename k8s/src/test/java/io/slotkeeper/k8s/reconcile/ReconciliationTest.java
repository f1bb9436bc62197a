package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how resources are created, kept in sync with the spec, and deleted. */
class ReconciliationTest extends ReconcilerFixture {
    @Test
    void createsEverythingAndASecondReconciliationChangesNothing() {
        applySpec("{}");
        settle();
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
        assertThat(status("Progressing")).isEqualTo("False AsExpected");
        assertThat(cluster().getStatus().replicas()).isEqualTo(3);
        assertThat(cluster().getStatus().selector())
                .isEqualTo("app.kubernetes.io/component=redis,slotkeeper.io/cluster=demo");
        assertThat(cluster().getStatus().shards())
                .extracting("primary")
                .containsExactly("demo-shard-0-0", "demo-shard-1-0", "demo-shard-2-0");

        Map<String, String> before = versions();
        int calls = api.calls().size();
        reconcileOnce();
        assertThat(versions()).isEqualTo(before);
        assertThat(api.calls().subList(calls, api.calls().size()))
                .as("only reads")
                .allMatch(call -> call.verb().equals("list") || call.verb().equals("get"));
    }

    @Test
    void podsAreAnnotatedWithTheZoneOfTheirKubernetesNode() {
        applySpec("{}");
        settle();
        assertThat(redisPods())
                .hasSize(6)
                .allSatisfy(pod ->
                        assertThat(pod.getMetadata().getAnnotations()).containsEntry(ResourceNames.ZONE, "zone-b"));
    }

    @Test
    void changedOrDeletedResourcesAreRestored() {
        applySpec("{}");
        settle();
        ConfigMap conf = api.client()
                .configMaps()
                .inNamespace("ns")
                .withName("demo-nodes")
                .get();
        String wanted = conf.getData().get("redis.conf");
        conf.getData().put("redis.conf", "port 1\n");
        api.client().resource(conf).update();
        api.client().services().inNamespace("ns").withName("demo-stream").delete();
        reconcileOnce();
        assertThat(api.client()
                        .configMaps()
                        .inNamespace("ns")
                        .withName("demo-nodes")
                        .get()
                        .getData())
                .containsEntry("redis.conf", wanted);
        assertThat(api.client()
                        .services()
                        .inNamespace("ns")
                        .withName("demo-stream")
                        .get())
                .isNotNull();
    }

    @Test
    void resourcesRemovedFromTheSpecAreDeleted() {
        applySpec("monitoring: {dashboard: true}");
        settle();
        assertThat(dashboard()).isNotNull();
        applySpec("network: {policies: false}");
        settle();
        assertThat(dashboard()).isNull();
        assertThat(api.client()
                        .network()
                        .networkPolicies()
                        .inNamespace("ns")
                        .list()
                        .getItems())
                .isEmpty();
    }

    @Test
    void aPausedClusterIsLeftAlone() {
        applySpec("{}");
        settle();
        applySpec("paused: true\nredis: {image: 'redis:8'}");
        Map<String, String> before = versions();
        api.client().services().inNamespace("ns").withName("demo-stream").delete();
        before.remove("Service/demo-stream");
        reconcileOnce();
        assertThat(versions()).isEqualTo(before);
        assertThat(status("Progressing")).isEqualTo("False Paused");
        assertThat(status("Ready")).as("still observed").isEqualTo("True AllShardsServe");
    }

    @Test
    void resourcesOfOtherOwnersAreNotChanged() {
        Service theirs = api.client()
                .resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName("demo")
                        .withNamespace("ns")
                        .endMetadata()
                        .withNewSpec()
                        .addToSelector("app", "orders")
                        .endSpec()
                        .build())
                .create();
        applySpec("{}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True NameTaken");
        assertThat(condition("Degraded").getMessage())
                .startsWith("the Service demo already exists and does not belong to this cluster");
        assertThat(api.client().resource(theirs).get()).isEqualTo(theirs);
        assertThat(shardSets()).as("nothing is created").isEmpty();
        api.client().resource(theirs).delete();
        settle();
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
    }

    @Test
    void volumesGrowAndNothingElseChanges() {
        applySpec("storage: {size: 1Gi}");
        settle();
        claim("data-demo-shard-0-0", "1Gi");
        claim("data-demo-shard-0-1", "4Gi");
        Map<String, String> before = uids();
        applySpec("storage: {size: 2Gi}");
        settle();
        assertThat(size("data-demo-shard-0-0")).isEqualTo("2Gi");
        assertThat(size("data-demo-shard-0-1")).isEqualTo("4Gi");
        assertThat(uids()).isEqualTo(before);
        assertThat(status("Degraded")).isEqualTo("False AsExpected");

        api.refuse(
                "PATCH",
                "/persistentvolumeclaims/",
                403,
                "persistentvolumeclaims \"data-demo-shard-0-0\" is forbidden: only dynamically provisioned pvc can be resized"
                        + " and the storageclass that provisions the pvc must support resize");
        applySpec("storage: {size: 3Gi}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True VolumeCannotGrow");
        assertThat(condition("Degraded").getMessage()).contains("must support resize");
    }

    private void claim(String name, String size) {
        api.client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("ns")
                        .withLabels(new ResourceNames("ns", "demo", ResourceNames.Kind.CLUSTER)
                                .selector(ResourceNames.REDIS))
                        .endMetadata()
                        .withNewSpec()
                        .withNewResources()
                        .addToRequests("storage", new Quantity(size))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
    }

    private String size(String claim) {
        return api.client()
                .persistentVolumeClaims()
                .inNamespace("ns")
                .withName(claim)
                .get()
                .getSpec()
                .getResources()
                .getRequests()
                .get("storage")
                .toString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'''save 1'': x'           | '''save 1'' is not a redis.conf directive'",
                "save: [60, 1]         | '''save'' must be a single-line string'",
                "save: \"60 1\\nport 1\" | '''save'' must be a single-line string'",
                "save: null            | '''save'' must be a single-line string'",
                "cluster-of-tomorrow: 1 | '''cluster-of-tomorrow'' is set by Slotkeeper: remove it'"
            })
    void anInvalidSpecIsRefusedEntirely(String config, String reason) {
        applySpec("redis: {config: {" + config + "}}");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True InvalidSpec");
        assertThat(condition("Degraded").getMessage()).contains(reason);
        assertThat(api.client().services().inNamespace("ns").list().getItems()).isEmpty();
    }

    private ConfigMap dashboard() {
        return api.client()
                .configMaps()
                .inNamespace("ns")
                .withName("demo-dashboard")
                .get();
    }
}
