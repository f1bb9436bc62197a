package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.k8s.api.RedisClusterSpec.VolumePolicy;
import java.util.List;
import java.util.Objects;

/**
 * The desired state of a group. The fields that it shares with {@link RedisClusterSpec} are null if they are omitted,
 * and get their defaults in {@link #asCluster}.
 *
 * @param replicas the number of replicas, 0 to 5
 * @param masterName the name that Sentinel clients ask for; cannot be changed
 * @param redis the Redis servers
 * @param storage the volume of each Redis pod; null for a cache, where a pod's data is lost with the pod
 * @param placement the scheduling constraints
 * @param imagePullSecrets the image pull secrets of all pods
 * @param podSecurityContext overrides of the pods' security context; null to run as user 999
 * @param containerSecurityContext overrides of the containers' security context; null for none
 * @param auth the Redis password; null for none
 * @param users the ACL users that are managed on all nodes
 * @param coordinators the coordinators
 * @param agent the agent sidecar
 * @param failover the settings for failure detection and failover
 * @param backup the scheduled backups; null for none
 * @param tls TLS for the Redis servers; null for unencrypted connections
 * @param update the settings for rolling updates
 * @param maintenanceWindows the periods in which pods may be restarted; empty for any time
 * @param monitoring the resources for Prometheus and Grafana
 * @param network the network policies and external addresses
 * @param whenDeleted whether the volumes are deleted together with this resource
 * @param paused whether the Kubernetes operator stops making changes and only reports the status
 * @param volumeClaimMetadata additions to all volume claims; null for none
 * @param bootstrap the data to start with; null for none
 * @param encryption the encryption of the connections to the coordinators
 */
@ValidationRule(
        value = "has(self.storage) == has(oldSelf.storage)",
        message = "storage cannot be added to or removed from an existing"
                + " group: create another RedisGroup and migrate the data",
        fieldPath = ".storage",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "has(self.auth) == has(oldSelf.auth)",
        message = "a password cannot be added to or removed from an existing"
                + " group; to rotate the password, see docs/kubernetes/security.md",
        fieldPath = ".auth",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "has(self.tls) == has(oldSelf.tls)",
        message = "TLS cannot be added to or removed from an existing"
                + " group: create another RedisGroup and migrate the data",
        fieldPath = ".tls",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "!has(self.bootstrap) || has(oldSelf.bootstrap)",
        message = "bootstrap cannot be added to an existing group: use slotkeeper restore or slotkeeper import",
        fieldPath = ".bootstrap",
        reason = "FieldValueForbidden")
public record RedisGroupSpec(
        @JsonPropertyDescription("Number of replicas, in addition to the primary."
                + " With 0, the group is unavailable while its pod is down.")
        @SpecReplicas
        @Min(0)
        @Max(RedisGroupSpec.MAX_REPLICAS)
        @Default("1")
        Integer replicas,

        @JsonPropertyDescription("Master name that Sentinel clients ask for. Cannot be changed later."
                + " With coordinators.shared, it is always the name of the resource.")
        @Default(GroupReport.DEFAULT_NAME)
        @Size(max = 64)
        @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$")
        @ValidationRule(
                value = "self == oldSelf",
                message = "the master name cannot be changed: create another RedisGroup and migrate the data",
                reason = "FieldValueForbidden")
        String masterName,

        @JsonPropertyDescription("Image, configuration and resources of the Redis servers.") @Default("{}")
        RedisSpec redis,

        @JsonPropertyDescription("Persistent volume of each Redis pod. Cannot be added or removed"
                + " later. Default: none, so a pod's data is lost with the pod.")
        StorageSpec storage,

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

        @JsonPropertyDescription(
                "Password of the Redis servers. Cannot be added or removed later. Default: no password.")
        AuthSpec auth,

        @JsonPropertyDescription("ACL users that are kept identical on all nodes. Changes do"
                + " not restart any pod. Default: only the user named default.")
        @Size(max = 100)
        List<UserSpec> users,

        @JsonPropertyDescription("The coordinators, which control failovers and answer Sentinel clients.")
        @Default("{}")
        CoordinatorsSpec coordinators,

        @JsonPropertyDescription("The agent, which runs as a sidecar in every Redis pod.") @Default("{}")
        AgentSpec agent,

        @JsonPropertyDescription("Settings for failure detection and failover.") @Default("{}")
        FailoverSpec failover,

        @JsonPropertyDescription("Scheduled backups. Default: no backups.")
        BackupSpec backup,

        @JsonPropertyDescription("TLS for the Redis servers. Cannot be added or removed"
                + " later. Default: connections are not encrypted.")
        TlsSpec tls,

        @JsonPropertyDescription("Settings for rolling updates.") @Default("{}")
        GroupUpdateSpec update,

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
        MetadataSpec volumeClaimMetadata,

        @JsonPropertyDescription("Backup or running server whose data a new group starts with. Cannot be added later."
                + " Default: it starts empty.")
        BootstrapSpec bootstrap,

        @JsonPropertyDescription(
                "Encryption of the connections to the coordinators. Default: mutual TLS between agents and"
                        + " coordinators for a new resource.")
        EncryptionSpec encryption) {
    /** The highest number of replicas. */
    public static final int MAX_REPLICAS = 5;

    /** Replaces omitted fields that only a group has with the defaults of the CRD schema. */
    public RedisGroupSpec {
        replicas = Objects.requireNonNullElse(replicas, 1);
        masterName = Objects.requireNonNullElse(masterName, GroupReport.DEFAULT_NAME);
    }

    /** Returns the spec of a cluster with one shard that has the same pods. */
    RedisClusterSpec asCluster() {
        return new RedisClusterSpec(
                1,
                replicas,
                redis,
                storage,
                placement,
                imagePullSecrets,
                podSecurityContext,
                containerSecurityContext,
                auth,
                users,
                coordinators,
                agent,
                failover,
                null,
                backup,
                tls,
                update == null ? null : new UpdateSpec(null, update.stepTimeoutSeconds(), update.allowDowntime()),
                maintenanceWindows,
                monitoring,
                network,
                whenDeleted,
                paused,
                volumeClaimMetadata,
                bootstrap,
                encryption);
    }

    /**
     * The settings for rolling updates of a group. An omitted field is null, and gets the default of {@link UpdateSpec}.
     *
     * @param stepTimeoutSeconds how long a replaced pod may take to get back in sync, 10 to 86400
     * @param allowDowntime whether to restart a primary that has no replica
     */
    public record GroupUpdateSpec(
            @JsonPropertyDescription("How long a replaced pod may take to get back in"
                    + " sync before the rolling update stops, in seconds.")
            @Min(10)
            @Max(86_400)
            @Default("600")
            Integer stepTimeoutSeconds,

            @JsonPropertyDescription("Whether to restart a primary that has no replica."
                    + " The group is unavailable during the restart.")
            @Default("false")
            Boolean allowDowntime) {}
}
