package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import java.util.Objects;

/**
 * The settings for failure detection and failover.
 *
 * @param leaseMillis how long a primary may accept writes without a lease renewal, 50 to 60000
 * @param minIntervalMillis the minimum time between two failovers of the same shard, 0 to 3600000
 * @param promotePartitioned whether to fail over an unreachable primary although one of its replicas still reaches it
 * @param writeSafety how acknowledged writes are protected
 * @param uncleanRecovery whether a shard continues without a proof once all its nodes are back; null for no
 * @param allowDataLoss whether a shard serves again with the data that is present, even if that is none; null for no
 * @param preferredZone the zone in which primaries should run; null for none
 * @param failbackAfterSeconds how long a shard must be healthy before it switches over to a preferred replica, 1 to
 *     86400; null for never
 */
public record FailoverSpec(
        @JsonPropertyDescription("How long a primary may accept writes without a lease renewal, in milliseconds."
                + " The primary of a lost host is replaced about 100 ms after that."
                + " Leases lengthen while renewals are late, and last at least 1000 ms with TLS.")
        @Min(50)
        @Max(60_000)
        @Default("150")
        Integer leaseMillis,

        @JsonPropertyDescription("Minimum time between two failovers of the same shard, in milliseconds.")
        @Min(0)
        @Max(3_600_000)
        @Default("1000")
        Integer minIntervalMillis,

        @JsonPropertyDescription("Whether to fail over a primary that the coordinators"
                + " cannot reach although one of its replicas still can.")
        @Default("false")
        Boolean promotePartitioned,

        @JsonPropertyDescription("How acknowledged writes are protected. Lease: the agent of a partitioned primary"
                + " fences it when the lease expires. Strict: the server also rejects writes by itself when it"
                + " loses its replicas. Confirmed: like Lease, and a write that WAIT has confirmed survives every"
                + " automatic failover.")
        @Default("Lease")
        WriteSafety writeSafety,

        @JsonPropertyDescription(
                "With writeSafety Confirmed: whether a shard whose pods are all back continues with the"
                        + " newest data, although it may lack confirmed writes. Default: the shard waits for failover --force.")
        Boolean uncleanRecovery,

        @JsonPropertyDescription(
                "For caches: whether a shard serves again with the data that is present, even if that is none."
                        + " Default: the shard waits for a pod that may have more, or for failover --force.")
        Boolean allowDataLoss,

        @JsonPropertyDescription("Zone whose replicas are preferred for promotion: a value of the label in"
                + " placement.zoneLabel. Default: none.")
        @Pattern("^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$")
        String preferredZone,

        @JsonPropertyDescription("How long a shard must be healthy before it switches over to a replica in the"
                + " preferred zone, in seconds. Default: no failback.")
        @Min(1)
        @Max(86_400)
        Integer failbackAfterSeconds) {
    /** How acknowledged writes are protected. */
    public enum WriteSafety {
        /** The agent fences the primary when its lease expires. */
        Lease,
        /** In addition, the server rejects writes by itself a few seconds after its last contact with a replica. */
        Strict,
        /** Like {@link #Lease}. In addition, a write that {@code WAIT} has confirmed survives every automatic failover. */
        Confirmed
    }

    public FailoverSpec {
        leaseMillis = Objects.requireNonNullElse(leaseMillis, 150);
        minIntervalMillis = Objects.requireNonNullElse(minIntervalMillis, 1000);
        promotePartitioned = Objects.requireNonNullElse(promotePartitioned, false);
        writeSafety = Objects.requireNonNullElse(writeSafety, WriteSafety.Lease);
    }
}
