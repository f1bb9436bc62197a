package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Deletes a cluster, and immediately creates another one with the same name. */
class RecreatedClusterTest extends ReconcilerFixture {
    @Test
    void isCreatedOnceAllOldResourcesAreDeleted() {
        applySpec("{}");
        settle();
        List<StatefulSet> former =
                api.client().apps().statefulSets().inNamespace("ns").list().getItems();
        former.forEach(set -> {
            set.getMetadata().getOwnerReferences().get(0).setUid("of-the-former");
            api.client().resource(set).update();
        });
        String before = versions().get("StatefulSet/demo-shard-0");
        reconcileOnce();
        assertThat(status("Degraded")).isEqualTo("True FormerClusterRemains");
        assertThat(versions()).containsEntry("StatefulSet/demo-shard-0", before);

        former.forEach(set -> api.client().resource(set).delete());
        var claim = api.client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("data-demo-shard-0-0")
                        .withNamespace("ns")
                        .withLabels(new ResourceNames("ns", "demo", ResourceNames.Kind.CLUSTER)
                                .selector(ResourceNames.REDIS))
                        .addNewOwnerReference()
                        .withApiVersion("apps/v1")
                        .withKind("StatefulSet")
                        .withName("demo-shard-0")
                        .withUid("of-the-former")
                        .endOwnerReference()
                        .endMetadata()
                        .build())
                .create();
        reconcileOnce();
        assertThat(shardSets()).isEmpty();
        api.client().resource(claim).delete();
        settle();
        assertThat(shardSets()).hasSize(3);
        assertThat(status("Degraded")).isEqualTo("False AsExpected");
    }

    @Test
    void ignoresOldCoordinatorsThatAreStillRunning() {
        applySpec("{}");
        settle();
        LiveResources first = api.live(cluster());
        ClusterReconciler.WATCHED.stream()
                .filter(type -> type != Pod.class)
                .flatMap(first::all)
                .toList()
                .forEach(resource -> api.client().resource(resource).delete());
        api.client().resource(cluster()).delete();

        applySpec("shards: 1");
        reconcileOnce();
        reconcileOnce();
        assertThat(status("Ready")).isEqualTo("False CoordinatorsUnreachable");
        assertThat(cluster().getStatus().shards()).isEmpty();
        assertThat(shardSets()).hasSize(1);
    }
}
