package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.Objects;

/**
 * The settings for failure detection and failover.
 *
 * @param leaseMillis how long a primary may accept writes without a lease renewal, 500 to 60000
 * @param minIntervalMillis the minimum time between two failovers of the same shard, 0 to 3600000
 * @param promotePartitioned whether to fail over an unreachable primary although one of its replicas still reaches it
 * @param writeSafety how writes are stopped on a primary that is cut off by a network partition
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record FailoverSpec(
        @JsonPropertyDescription("How long a primary may accept writes without a lease renewal, in milliseconds.")
        @Min(500)
        @Max(60_000)
        @Default("1000")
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

        @JsonPropertyDescription("How writes are stopped on a primary that is cut off by a network"
                + " partition. Lease: its agent fences it when the lease expires. Strict:"
                + " the server also rejects writes by itself when it loses its replicas.")
        @Default("Lease")
        WriteSafety writeSafety) {
    /** How writes are stopped on a primary that is cut off by a network partition. */
    public enum WriteSafety {
        /** The agent fences the primary when its lease expires. */
        Lease,
        /** In addition, the server rejects writes by itself a few seconds after its last contact with a replica. */
        Strict
    }

    public FailoverSpec {
        leaseMillis = Objects.requireNonNullElse(leaseMillis, 1000);
        minIntervalMillis = Objects.requireNonNullElse(minIntervalMillis, 1000);
        promotePartitioned = Objects.requireNonNullElse(promotePartitioned, false);
        writeSafety = Objects.requireNonNullElse(writeSafety, WriteSafety.Lease);
    }
}
