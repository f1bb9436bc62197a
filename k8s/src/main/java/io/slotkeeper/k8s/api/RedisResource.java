package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * A custom resource that the Kubernetes operator reconciles. A {@link RedisGroup} presents itself as a cluster with one
 * shard, and a {@link RedisCoordinatorSet} as one without shards, so all kinds share the rendering, the updates, the scaling and the conditions.
 */
// Jackson would otherwise prefer the untyped deserializer that HasMetadata inherits to that of CustomResource.
@JsonDeserialize(using = JsonDeserializer.None.class)
public sealed interface RedisResource extends HasMetadata permits RedisCluster, RedisGroup, RedisCoordinatorSet {
    /** Returns the desired state, with all defaults. */
    RedisClusterSpec clusterSpec();

    /** Returns the status, which is {@linkplain RedisClusterStatus#empty empty} before the first reconciliation. */
    RedisClusterStatus clusterStatus();

    /** Replaces the status of this object, without calling the API server. */
    void replaceStatus(RedisClusterStatus status);

    /** Returns the name of the group for agents and Sentinel clients; empty if the servers run in cluster mode. */
    default Optional<String> masterName() {
        return Optional.empty();
    }
}
