package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisResource;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects resources that remain from a deleted cluster with the same name. Kubernetes removes them shortly after the
 * deletion, and they must not become part of the new cluster.
 */
record FormerCluster(RedisResource cluster, LiveResources live, Claims claims) {
    /**
     * Returns whether the new cluster has to wait for remaining resources. Pods do not count, because a pod on a lost
     * Kubernetes node may never be removed.
     */
    boolean hasRemainingResources() {
        boolean anyRemaining = live.types().stream()
                .filter(type -> type != Pod.class)
                .flatMap(type -> live.all(type).map(HasMetadata.class::cast))
                .anyMatch(resource -> hasOtherOwner(
                        resource,
                        cluster.getKind(),
                        Set.of(cluster.getMetadata().getUid())));
        boolean hasStatefulSets = live.all(StatefulSet.class).findAny().isPresent();
        return anyRemaining || (!hasStatefulSets && claims.anyPendingDeletion());
    }

    /**
     * Filters out pods whose StatefulSet no longer exists. Such coordinator pods still serve the old slot map while
     * they terminate.
     */
    Stream<Pod> excludeOldPods(Stream<Pod> pods) {
        Set<String> sets = live.all(StatefulSet.class)
                .map(set -> set.getMetadata().getUid())
                .collect(Collectors.toSet());
        return pods.filter(pod -> !hasOtherOwner(pod, HasMetadata.getKind(StatefulSet.class), sets));
    }

    private static boolean hasOtherOwner(HasMetadata resource, String kind, Set<String> uids) {
        return resource.getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals(kind))
                .map(OwnerReference::getUid)
                .anyMatch(uid -> !uids.contains(uid));
    }
}
