package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.stream.Stream;

/** The cached resources of one cluster. The cache may lag slightly behind the API server. */
public interface LiveResources {
    /** Returns all resources of a type that have the cluster's label. */
    <T extends HasMetadata> Stream<T> all(Class<T> type);

    /** Returns the resources of all watched types except pods. */
    default Stream<HasMetadata> allButPods() {
        return ClusterReconciler.WATCHED.stream()
                .filter(type -> type != Pod.class)
                .flatMap(this::all);
    }

    /** Returns the resource with the same type and name, which must be a watched type. */
    default Optional<? extends HasMetadata> find(HasMetadata like) {
        String name = name(like);
        return all(like.getClass()).filter(live -> name(live).equals(name)).findFirst();
    }
}
