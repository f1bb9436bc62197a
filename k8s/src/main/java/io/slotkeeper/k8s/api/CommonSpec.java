package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.slotkeeper.k8s.api.RedisClusterSpec.VolumePolicy;
import java.util.List;

/** Describes the fields that the specs of all kinds have. Their record components inherit the annotations. */
interface CommonSpec {
    @JsonPropertyDescription("Scheduling constraints of the pods.")
    @Default("{}")
    PlacementSpec placement();

    @JsonPropertyDescription(
            "Secrets in the same namespace that are used to pull the images of all pods. Default: none.")
    @Size(max = 16)
    List<LocalObjectReference> imagePullSecrets();

    @JsonPropertyDescription(
            "Overrides of the security context of all pods. If it is set, the pods get no fixed user"
                    + " ID, so {} lets OpenShift choose one. Default: user and group 999, and the restricted Pod Security Standard.")
    PodSecurityContext podSecurityContext();

    @JsonPropertyDescription("Overrides of the security context of all containers."
            + " Default: no capabilities, no privilege escalation, and a read-only root file system.")
    SecurityContext containerSecurityContext();

    @JsonPropertyDescription("Periods in which running pods may be restarted for an update. Default: any time.")
    @Size(max = 16)
    List<MaintenanceWindow> maintenanceWindows();

    @JsonPropertyDescription("Optional resources for Prometheus and Grafana.")
    @Default("{}")
    MonitoringSpec monitoring();

    @JsonPropertyDescription("Network policies, and addresses for clients outside Kubernetes.")
    @Default("{}")
    NetworkSpec network();

    @JsonPropertyDescription("Whether the volumes are kept (Retain) or deleted (Delete) when this resource is deleted.")
    @Default("Retain")
    VolumePolicy whenDeleted();

    @JsonPropertyDescription("If true, the Kubernetes operator stops applying this spec and only reports the status.")
    @Default("false")
    Boolean paused();

    @JsonPropertyDescription("Labels and annotations of all volume claims. Default: none.")
    MetadataSpec volumeClaimMetadata();

    @JsonPropertyDescription("Encryption of the connections to the coordinators. Default: mutual TLS between agents and"
            + " coordinators for a new resource.")
    EncryptionSpec encryption();

    /** Describes the further fields of the kinds that have Redis servers. */
    interface WithServers extends CommonSpec {
        @JsonPropertyDescription("Image, configuration and resources of the Redis servers.")
        @Default("{}")
        RedisSpec redis();

        @JsonPropertyDescription("Persistent volume of each Redis pod. Cannot be added or removed"
                + " later. Default: none, so a pod's data is lost with the pod.")
        StorageSpec storage();

        @JsonPropertyDescription(
                "Password of the Redis servers. Cannot be added or removed later. Default: no password.")
        AuthSpec auth();

        @JsonPropertyDescription("ACL users that are kept identical on all nodes. Changes do"
                + " not restart any pod. Default: only the user named default.")
        @Size(max = 100)
        List<UserSpec> users();

        @JsonPropertyDescription("The agent, which runs as a sidecar in every Redis pod.")
        @Default("{}")
        AgentSpec agent();

        @JsonPropertyDescription("Settings for failure detection and failover.")
        @Default("{}")
        FailoverSpec failover();

        @JsonPropertyDescription("Scheduled backups. Default: no backups.")
        BackupSpec backup();

        @JsonPropertyDescription("TLS for the Redis servers. Cannot be added or removed"
                + " later. Default: connections are not encrypted.")
        TlsSpec tls();
    }
}
