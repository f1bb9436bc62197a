package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.slotkeeper.k8s.api.RedisClusterSpec.VolumePolicy;
import java.util.List;

/** The desired state of shared coordinators. The fields are those of {@link RedisGroupSpec}, and get their defaults in {@link #asCluster}. */
public record RedisCoordinatorSetSpec(
        @JsonPropertyDescription("The coordinators, which control failovers and answer Sentinel clients.")
        @Default("{}")
        CoordinatorsSpec coordinators,

        @JsonPropertyDescription("Settings for failure detection and failover in all groups.") @Default("{}")
        FailoverSpec failover,

        @JsonPropertyDescription(
                "Encryption of the connections to the coordinators. Default: mutual TLS between agents and"
                        + " coordinators for a new resource.")
        EncryptionSpec encryption,

        @JsonPropertyDescription(
                "Password of the Sentinel port. Default: the port accepts every client, with any password.")
        AuthSpec auth,

        @JsonPropertyDescription("TLS for the Sentinel port. Default: its connections are not encrypted.")
        TlsSpec tls,

        @JsonPropertyDescription("Scheduling constraints of the pods.") @Default("{}")
        PlacementSpec placement,

        @JsonPropertyDescription(
                "Secrets in the same namespace that are used to pull the images of all pods. Default: none.")
        @Size(max = 16)
        List<LocalObjectReference> imagePullSecrets,

        @JsonPropertyDescription(
                "Overrides of the security context of all pods. If it is set, the pods get no fixed user"
                        + " ID, so {} lets OpenShift choose one. Default: user and group 999, and the restricted Pod Security Standard.")
        PodSecurityContext podSecurityContext,

        @JsonPropertyDescription("Overrides of the security context of all containers."
                + " Default: no capabilities, no privilege escalation, and a read-only root file system.")
        SecurityContext containerSecurityContext,

        @JsonPropertyDescription("Periods in which running pods may be restarted for an update. Default: any time.")
        @Size(max = 16)
        List<MaintenanceWindow> maintenanceWindows,

        @JsonPropertyDescription("Optional resources for Prometheus and Grafana.") @Default("{}")
        MonitoringSpec monitoring,

        @JsonPropertyDescription("Network policies, and addresses for clients outside Kubernetes.") @Default("{}")
        NetworkSpec network,

        @JsonPropertyDescription(
                "Whether the volumes are kept (Retain) or deleted (Delete) when this resource is deleted.")
        @Default("Retain")
        VolumePolicy whenDeleted,

        @JsonPropertyDescription(
                "If true, the Kubernetes operator stops applying this spec and only reports the status.")
        @Default("false")
        Boolean paused,

        @JsonPropertyDescription("Labels and annotations of all volume claims. Default: none.")
        MetadataSpec volumeClaimMetadata) {
    /** Returns the spec of a cluster without shards that has the same coordinators. */
    RedisClusterSpec asCluster() {
        return new RedisClusterSpec(
                0,
                0,
                null,
                null,
                placement,
                imagePullSecrets,
                podSecurityContext,
                containerSecurityContext,
                auth,
                null,
                coordinators,
                null,
                failover,
                null,
                null,
                tls,
                null,
                maintenanceWindows,
                monitoring,
                network,
                whenDeleted,
                paused,
                volumeClaimMetadata,
                null,
                encryption);
    }
}
