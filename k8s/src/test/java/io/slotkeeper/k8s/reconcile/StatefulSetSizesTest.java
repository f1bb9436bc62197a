package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Shard;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StatefulSetSizesTest {
    /** There is no slot map when a cluster is recreated from the volumes of its Redis pods alone. */
    @ParameterizedTest
    @CsvSource({
        // has a slot map, node is up, node is a replica, keys, expected pods
        "false, true,  false, 7, 2",
        "false, false, false, 7, 2",
        "false, true,  true,  7, 1",
        "false, true,  false, 0, 1",
        "true,  true,  false, 7, 2",
        "true,  false, false, 7, 2",
        "true,  false, true,  7, 1",
        "true,  false, false, 0, 1"
    })
    void aSurplusPodInNoShardIsKeptWhileItHasItsOwnKeys(boolean map, boolean up, boolean replica, long keys, int pods) {
        RedisCluster cluster = Clusters.of("demo", "{shards: 1, replicasPerShard: 0}");
        List<Shard> shards = map ? List.of(new Shard("s1", "active", 16_384, List.of())) : List.of();
        Node node = new Node("demo-shard-0-1", Optional.empty(), false, up, replica, keys, Optional.empty());
        CoordinatorsView view = new CoordinatorsView(Optional.of("c"), 1, map, "", shards, List.of(node), List.of());

        assertThat(StatefulSetSizes.of(cluster.getSpec(), ResourceNames.of(cluster), List.of(), Optional.of(view), map))
                .isEqualTo(Map.of(0, pods));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPodWithAnUnknownKeyCountIsNeitherDeletedNorRecreated(int pods) {
        RedisCluster cluster = Clusters.of("demo", "{shards: 1, replicasPerShard: 0}");
        List<Shard> shards = List.of(new Shard("s1", "active", 16_384, List.of()));
        Node node = new Node(
                "demo-shard-0-1", Optional.empty(), false, false, false, Node.UNKNOWN_KEY_COUNT, Optional.empty());
        CoordinatorsView view = new CoordinatorsView(Optional.of("c"), 1, true, "", shards, List.of(node), List.of());
        StatefulSet set = new StatefulSetBuilder()
                .withNewMetadata()
                .addToLabels(ResourceNames.SHARD_SET, "0")
                .endMetadata()
                .withNewSpec()
                .withReplicas(pods)
                .endSpec()
                .build();

        assertThat(StatefulSetSizes.of(
                        cluster.getSpec(), ResourceNames.of(cluster), List.of(set), Optional.of(view), true))
                .isEqualTo(Map.of(0, pods));
    }
}
