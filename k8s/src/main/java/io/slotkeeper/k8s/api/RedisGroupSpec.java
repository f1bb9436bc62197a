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

        RedisSpec redis,
        StorageSpec storage,
        PlacementSpec placement,
        List<LocalObjectReference> imagePullSecrets,
        PodSecurityContext podSecurityContext,
        SecurityContext containerSecurityContext,
        AuthSpec auth,
        List<UserSpec> users,

        @JsonPropertyDescription("The coordinators, which control failovers and answer Sentinel clients.")
        @Default("{}")
        CoordinatorsSpec coordinators,

        AgentSpec agent,
        FailoverSpec failover,
        BackupSpec backup,
        TlsSpec tls,

        @JsonPropertyDescription("Settings for rolling updates.") @Default("{}")
        GroupUpdateSpec update,

        List<MaintenanceWindow> maintenanceWindows,
        MonitoringSpec monitoring,
        NetworkSpec network,
        VolumePolicy whenDeleted,
        Boolean paused,
        MetadataSpec volumeClaimMetadata,

        @JsonPropertyDescription("Backup or running server whose data a new group starts with. Cannot be added later."
                + " Default: it starts empty.")
        BootstrapSpec bootstrap,

        EncryptionSpec encryption)
        implements CommonSpec.WithServers {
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
