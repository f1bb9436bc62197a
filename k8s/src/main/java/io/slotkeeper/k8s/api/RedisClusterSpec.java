package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import java.util.Objects;

/**
 * The desired state of a cluster. Omitted fields get the same defaults here as from the CRD schema on the API server.
 *
 * @param shards the number of shards, 1 to 500
 * @param replicasPerShard the number of replicas of each shard, 0 to 5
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
 * @param migration the settings for slot migrations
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
                + " cluster: create another RedisCluster and migrate the data",
        fieldPath = ".storage",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "has(self.auth) == has(oldSelf.auth)",
        message = "a password cannot be added to or removed from an existing"
                + " cluster; to rotate the password, see docs/kubernetes/security.md",
        fieldPath = ".auth",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "has(self.tls) == has(oldSelf.tls)",
        message = "TLS cannot be added to or removed from an existing"
                + " cluster: create another RedisCluster and migrate the data",
        fieldPath = ".tls",
        reason = "FieldValueForbidden")
@ValidationRule(
        value = "!has(self.bootstrap) || has(oldSelf.bootstrap)",
        message = "bootstrap cannot be added to an existing cluster: use slotkeeper restore or slotkeeper import",
        fieldPath = ".bootstrap",
        reason = "FieldValueForbidden")
public record RedisClusterSpec(
        @JsonPropertyDescription("Number of shards. Each shard owns a share of the hash slots.")
        @SpecReplicas
        @Min(1)
        @Max(500)
        @Default("3")
        Integer shards,

        @JsonPropertyDescription(
                "Number of replicas of each shard. With 0, a shard is unavailable while its pod is down.")
        @Min(0)
        @Max(5)
        @Default("1")
        Integer replicasPerShard,

        RedisSpec redis,
        StorageSpec storage,
        PlacementSpec placement,
        List<LocalObjectReference> imagePullSecrets,
        PodSecurityContext podSecurityContext,
        SecurityContext containerSecurityContext,
        AuthSpec auth,
        List<UserSpec> users,

        @JsonPropertyDescription("The coordinators, which control failovers, switchovers and slot migrations.")
        @Default("{}")
        CoordinatorsSpec coordinators,

        AgentSpec agent,
        FailoverSpec failover,

        @JsonPropertyDescription("Settings for the slot migrations that follow a change in the number of shards.")
        @Default("{}")
        MigrationSpec migration,

        BackupSpec backup,
        TlsSpec tls,

        @JsonPropertyDescription("Settings for rolling updates.") @Default("{}")
        UpdateSpec update,

        List<MaintenanceWindow> maintenanceWindows,
        MonitoringSpec monitoring,
        NetworkSpec network,
        VolumePolicy whenDeleted,
        Boolean paused,
        MetadataSpec volumeClaimMetadata,

        @JsonPropertyDescription("Backup or running server whose data a new cluster starts with. Cannot be added later."
                + " Default: it starts empty.")
        BootstrapSpec bootstrap,

        EncryptionSpec encryption)
        implements CommonSpec.WithServers {

    /** Replaces omitted fields with the defaults of the CRD schema. */
    public RedisClusterSpec {
        shards = Objects.requireNonNullElse(shards, 3);
        replicasPerShard = Objects.requireNonNullElse(replicasPerShard, 1);
        redis = Objects.requireNonNullElseGet(redis, () -> new RedisSpec(null, null, null, null, null));
        placement = Objects.requireNonNullElseGet(placement, () -> new PlacementSpec(null, null, null, null, null));
        imagePullSecrets = imagePullSecrets == null ? List.of() : List.copyOf(imagePullSecrets);
        users = users == null ? List.of() : List.copyOf(users);
        coordinators = Objects.requireNonNullElseGet(
                coordinators, () -> new CoordinatorsSpec(null, null, null, null, null, null, null, null));
        agent = Objects.requireNonNullElseGet(agent, () -> new AgentSpec(null, null));
        failover = Objects.requireNonNullElseGet(
                failover, () -> new FailoverSpec(null, null, null, null, null, null, null, null));
        migration = Objects.requireNonNullElseGet(migration, () -> new MigrationSpec(null, null, null));
        update = Objects.requireNonNullElseGet(update, () -> new UpdateSpec(null, null, null));
        maintenanceWindows = maintenanceWindows == null ? List.of() : List.copyOf(maintenanceWindows);
        monitoring = Objects.requireNonNullElseGet(monitoring, () -> new MonitoringSpec(null, null, null, null));
        network = Objects.requireNonNullElseGet(network, () -> new NetworkSpec(null, null, null, null));
        whenDeleted = Objects.requireNonNullElse(whenDeleted, VolumePolicy.Retain);
        paused = Objects.requireNonNullElse(paused, false);
        encryption = Objects.requireNonNullElseGet(encryption, () -> new EncryptionSpec(null, null, null));
    }

    /** Returns the number of Redis pods in each shard: the primary and its replicas. */
    public int podsPerShard() {
        return replicasPerShard + 1;
    }

    /**
     * The retention policy for volumes whose StatefulSet is deleted. The constants have the same names as in Kubernetes.
     */
    public enum VolumePolicy {
        /** The volumes are kept, and a new pod with the same name finds its data again. */
        Retain,
        /** The volumes are deleted. */
        Delete
    }
}
