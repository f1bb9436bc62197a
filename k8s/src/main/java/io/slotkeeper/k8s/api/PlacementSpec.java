package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The scheduling constraints of the pods.
 *
 * @param zoneLabel the Kubernetes node label whose value is the failure domain
 * @param zones how strictly the pods of a shard are spread over zones
 * @param hosts how strictly the pods of a shard are spread over Kubernetes nodes
 * @param nodeSelector the labels that a Kubernetes node must have
 * @param tolerations the tolerations of the pods
 */
public record PlacementSpec(
        @JsonPropertyDescription("Kubernetes node label whose value is the failure domain (zone).")
        @Default(PlacementSpec.ZONE_LABEL)
        @Size(max = 317)
        String zoneLabel,

        @JsonPropertyDescription(
                "How strictly the pods of a shard, and the coordinators, are spread over zones. Preferred:"
                        + " best effort. Required: a pod stays Pending if it would make the spread uneven.")
        @Default("Preferred")
        Spread zones,

        @JsonPropertyDescription("How strictly the pods of a shard, and the coordinators, are spread over Kubernetes"
                + " nodes. Preferred: best effort. Required: a pod stays Pending rather than share a node.")
        @Default("Preferred")
        Spread hosts,

        @JsonPropertyDescription("Labels that a Kubernetes node must have to run the pods. Default: any node.")
        Map<String, String> nodeSelector,

        @JsonPropertyDescription("Tolerations of the pods. Default: none.") @Size(max = 32)
        List<Toleration> tolerations) {
    /** The standard zone label, which Kubernetes and the cloud providers set. */
    static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    /** How strictly pods are spread. */
    public enum Spread {
        /** The scheduler spreads the pods as far as it can. */
        Preferred,
        /** A pod stays {@code Pending} until the scheduler can satisfy the constraint. */
        Required
    }

    public PlacementSpec {
        zoneLabel = Objects.requireNonNullElse(zoneLabel, ZONE_LABEL);
        zones = Objects.requireNonNullElse(zones, Spread.Preferred);
        hosts = Objects.requireNonNullElse(hosts, Spread.Preferred);
        nodeSelector = nodeSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        tolerations = tolerations == null ? List.of() : List.copyOf(tolerations);
    }
}
