package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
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

        EncryptionSpec encryption,

        @JsonPropertyDescription(
                "Password of the Sentinel port. Default: the port accepts every client, with any password.")
        AuthSpec auth,

        @JsonPropertyDescription("TLS for the Sentinel port. Default: its connections are not encrypted.")
        TlsSpec tls,

        PlacementSpec placement,
        List<LocalObjectReference> imagePullSecrets,
        PodSecurityContext podSecurityContext,
        SecurityContext containerSecurityContext,
        List<MaintenanceWindow> maintenanceWindows,
        MonitoringSpec monitoring,
        NetworkSpec network,
        VolumePolicy whenDeleted,
        Boolean paused,
        MetadataSpec volumeClaimMetadata)
        implements CommonSpec {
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
