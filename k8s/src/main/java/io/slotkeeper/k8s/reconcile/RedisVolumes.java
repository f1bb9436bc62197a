package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import java.util.List;

/**
 * Decides when the volume claim of a Redis pod is deleted. Scaling a StatefulSet down never deletes a claim, because
 * users do that to stop a cluster. A claim is deleted only if the Kubernetes operator itself removes the pod.
 */
final class RedisVolumes {
    private final Applier applier;
    private final Claims claims;

    RedisVolumes(Applier applier, Claims claims) {
        this.applier = applier;
        this.claims = claims;
    }

    /** Corrects the StatefulSets of releases up to 0.2.0, which have {@code whenScaled: Delete}. No pod restarts for this. */
    void retainWhenScaled(List<StatefulSet> sets) {
        sets.stream().filter(RedisVolumes::deletesWhenScaled).forEach(applier::retainClaimsWhenScaled);
    }

    private static boolean deletesWhenScaled(StatefulSet set) {
        StatefulSetPersistentVolumeClaimRetentionPolicy policy =
                set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        return policy != null && "Delete".equals(policy.getWhenScaled());
    }

    /**
     * Deletes the claims of the pods that the operator has just removed from their StatefulSets. If the operator stops
     * before this call, the claims remain.
     *
     * @param before the Redis StatefulSets before the apply
     * @param applied the resources that the operator has applied
     */
    void deleteClaimsOfRemovedPods(List<StatefulSet> before, List<HasMetadata> applied) {
        for (StatefulSet set : before) {
            applied.stream()
                    .filter(StatefulSet.class::isInstance)
                    .map(StatefulSet.class::cast)
                    .filter(after -> after.getMetadata()
                            .getName()
                            .equals(set.getMetadata().getName()))
                    .forEach(after -> deleteFrom(after.getSpec().getReplicas(), set));
        }
    }

    private void deleteFrom(int firstOrdinal, StatefulSet set) {
        for (int ordinal = firstOrdinal; ordinal < set.getSpec().getReplicas(); ordinal++) {
            for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
                String claim = template.getMetadata().getName() + "-"
                        + set.getMetadata().getName() + "-" + ordinal;
                claims.delete(claim);
            }
        }
    }

    /**
     * Returns the size for the volume claim templates. The templates of a StatefulSet are immutable, so they keep their
     * original size and the claims are expanded afterwards.
     */
    static String templateSize(RedisClusterSpec spec, List<StatefulSet> sets) {
        return sets.stream()
                .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream())
                .map(claim -> Claims.size(claim).toString())
                .findFirst()
                .orElseGet(() -> spec.storage() == null ? "" : spec.storage().size());
    }
}
