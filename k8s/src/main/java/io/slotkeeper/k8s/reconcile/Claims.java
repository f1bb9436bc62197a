package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.label;
import static io.slotkeeper.k8s.reconcile.LivePods.name;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.slotkeeper.k8s.api.MetadataSpec;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes the volume claims of one cluster. An instance serves one reconciliation, and lists them once. Methods block. */
final class Claims {
    private static final Logger LOG = LoggerFactory.getLogger(Claims.class);
    private static final String ADDED_LABELS = "slotkeeper.io/added-labels";
    private static final String ADDED_ANNOTATIONS = "slotkeeper.io/added-annotations";

    private final KubernetesClient client;
    private final Applier applier;
    private final ResourceNames names;
    private List<PersistentVolumeClaim> all;

    Claims(KubernetesClient client, ResourceNames names) {
        this.client = client;
        this.applier = new Applier(client);
        this.names = names;
    }

    private List<PersistentVolumeClaim> all() {
        if (all == null) {
            all = client.persistentVolumeClaims()
                    .inNamespace(names.namespace())
                    .withLabel(names.ownerLabel(), names.cluster())
                    .list()
                    .getItems();
        }
        return all;
    }

    /** Returns the claims of a component's pods, sorted by name and without those that are being deleted. */
    List<PersistentVolumeClaim> of(String component) {
        return all().stream()
                .filter(claim -> component.equals(label(claim, ResourceNames.COMPONENT)))
                .filter(claim -> name(claim).matches(names.dataVolume() + "-.*-[0-9]{1,4}"))
                .filter(claim -> !claim.isMarkedForDeletion())
                .sorted(Comparator.comparing(claim -> name(claim)))
                .toList();
    }

    /**
     * Returns whether claims of a deleted cluster with the same name are still being deleted, or will be deleted together
     * with their StatefulSets.
     */
    boolean anyPendingDeletion() {
        return all().stream()
                .anyMatch(claim -> claim.isMarkedForDeletion()
                        || !claim.getMetadata().getOwnerReferences().isEmpty());
    }

    /** Requests the expansion of a component's volumes that are smaller than the given size. */
    void expand(String component, String size) {
        for (PersistentVolumeClaim claim : of(component)) {
            // The API server refuses to change a claim that has no volume yet.
            boolean pending = claim.getStatus() != null
                    && "Pending".equals(claim.getStatus().getPhase());
            if (!pending && size(claim).compareTo(new Quantity(size)) < 0) {
                LOG.info("Expanding the volume claim {}/{} to {}.", names.namespace(), name(claim), size);
                applier.merge(claim, Map.of("spec", Map.of("resources", Map.of("requests", Map.of("storage", size)))));
            }
        }
    }

    static Quantity size(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().get("storage");
    }

    /** Sets annotations, unless the claim has them already or has been replaced since it was listed. */
    void annotate(PersistentVolumeClaim claim, Map<String, String> annotations) {
        ObjectMeta metadata = claim.getMetadata();
        if (!metadata.getAnnotations().entrySet().containsAll(annotations.entrySet())) {
            applier.mergeMetadata(claim, Map.of("uid", metadata.getUid(), "annotations", annotations));
        }
    }

    /**
     * Gives all claims the user's labels and annotations, because the claim templates of a StatefulSet cannot change. An annotation lists
     * the keys, so that they can be removed later.
     */
    void addMetadata(MetadataSpec desired) {
        for (PersistentVolumeClaim claim : Stream.concat(
                        of(ResourceNames.REDIS).stream(), of(ResourceNames.COORDINATOR).stream())
                .toList()) {
            ObjectMeta metadata = claim.getMetadata();
            Map<String, String> annotations =
                    changes(metadata, ADDED_ANNOTATIONS, metadata.getAnnotations(), desired.annotations());
            Map<String, String> labels = changes(metadata, ADDED_LABELS, metadata.getLabels(), desired.labels());
            if (!annotations.isEmpty() || !labels.isEmpty()) {
                annotations.put(
                        ADDED_ANNOTATIONS,
                        String.join(",", desired.annotations().keySet()));
                annotations.put(ADDED_LABELS, String.join(",", desired.labels().keySet()));
                // In a merge patch, null removes a key. Only a tree keeps it through the serialization.
                ObjectNode change = JsonNodeFactory.instance.objectNode().put("uid", metadata.getUid());
                annotations.forEach(change.putObject("annotations")::put);
                labels.forEach(change.putObject("labels")::put);
                applier.mergeMetadata(claim, change);
            }
        }
    }

    /** Returns the entries to set, and null for those that were added earlier and are no longer desired. */
    private static Map<String, String> changes(
            ObjectMeta metadata, String addedKeys, Map<String, String> live, Map<String, String> desired) {
        Map<String, String> changes = new TreeMap<>();
        Stream.of(metadata.getAnnotations().getOrDefault(addedKeys, "").split(",", -1))
                .forEach(key -> changes.put(key, null));
        changes.putAll(desired);
        changes.entrySet().removeIf(entry -> Objects.equals(live.get(entry.getKey()), entry.getValue()));
        return changes;
    }

    /** Deletes a claim if it exists. Kubernetes keeps the claim until its pod has stopped. */
    void delete(String name) {
        LOG.info("Deleting the volume claim {}/{} of a removed pod.", names.namespace(), name);
        var claim =
                client.persistentVolumeClaims().inNamespace(names.namespace()).withName(name);
        if (Applier.unlessForbidden(claim::delete).isEmpty()) {
            LOG.warn(
                    "The Kubernetes operator is not permitted to delete the volume claim"
                            + " {}/{}. Delete the claim manually, and reapply the operator's ClusterRole.",
                    names.namespace(),
                    name);
        }
    }

    /**
     * Deletes the claims of the pods that the operator has just removed from a StatefulSet. If the operator stops before this
     * call, the claims remain. Scaling a StatefulSet down never deletes a claim, because users do that to stop a cluster.
     *
     * @param before the StatefulSet before the apply
     */
    void deleteOfRemovedPods(StatefulSet before, int remainingPods) {
        for (int ordinal = remainingPods; ordinal < before.getSpec().getReplicas(); ordinal++) {
            for (PersistentVolumeClaim template : before.getSpec().getVolumeClaimTemplates()) {
                delete(name(template) + "-" + name(before) + "-" + ordinal);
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
                .map(claim -> size(claim).toString())
                .findFirst()
                .orElseGet(() -> spec.storage() == null ? "" : spec.storage().size());
    }
}
