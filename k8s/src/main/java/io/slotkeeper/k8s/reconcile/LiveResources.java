package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The cached resources of one cluster. The cache may lag slightly behind the API server. */
public interface LiveResources {
    /** Returns all resources of a type that have the cluster's label. */
    <T extends HasMetadata> Stream<T> all(Class<T> type);

    /** Returns the cached types. Nothing is known about other types. */
    Set<Class<? extends HasMetadata>> types();

    /** Returns the resource with the same type and name, or empty if it does not exist or its type is not cached. */
    default Optional<HasMetadata> find(HasMetadata like) {
        return types().contains(like.getClass())
                ? all(like.getClass())
                        .filter(live -> live.getMetadata()
                                .getName()
                                .equals(like.getMetadata().getName()))
                        .map(HasMetadata.class::cast)
                        .findFirst()
                : Optional.empty();
    }
}
