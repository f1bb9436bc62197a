package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What belongs to a deleted cluster of the same name. It goes a moment after that, and must not become a part of this one. */
record FormerCluster(RedisCluster cluster, LiveResources live, Applier applier) {
    /** Whether this one has to wait. It does not for pods: one on a machine that is lost may never go. */
    boolean isThere() {
        boolean any = live.types().stream()
                .filter(type -> type != Pod.class)
                .flatMap(type -> live.all(type).map(HasMetadata.class::cast))
                .anyMatch(resource -> hasOtherOwner(
                        resource,
                        cluster.getKind(),
                        Set.of(cluster.getMetadata().getUid())));
        boolean begun = live.all(StatefulSet.class).findAny().isPresent();
        return any || (!begun && applier.hasClaimsThatGo(ResourceNames.of(cluster)));
    }

    /** Leaves out pods whose StatefulSet is gone: coordinators among them still tell of the former slot map while they end. */
    Stream<Pod> without(Stream<Pod> pods) {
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
