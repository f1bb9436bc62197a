package io.slotkeeper.k8s.coordinators;

import java.util.regex.Pattern;

/**
 * A diagnosis that the coordinators report for a shard.
 *
 * @param code the stable reason code
 * @param text one sentence for the user
 */
public record ShardFinding(String code, String text) {
    private static final Pattern FORGET_ADVICE = Pattern.compile(" [^.]*`slotkeeper forget [^`]*`[^.]*\\.");

    /** What a finding means for the shard's primary. Every finding blocks the restart of a healthy pod, whatever its impact. */
    enum Impact {
        /** The primary serves and holds all data that its replicas hold. */
        NONE,
        /** The primary keeps its role, but it rejects writes or waits for a replica before it allows full syncs. */
        PRIMARY_DEGRADED,
        /** The primary is unavailable, or a replica may hold data that the primary lacks. */
        DATA_IN_DOUBT
    }

    Impact impact() {
        return switch (code) {
            case "SHARD_LOST",
                    "PRIMARY_KILLED",
                    "PRIMARY_CRASHED",
                    "PRIMARY_RESTARTED_EMPTY",
                    "PRIMARY_LOADING",
                    "PRIMARY_HUNG",
                    "PRIMARY_BUSY",
                    "PRIMARY_UNREACHABLE",
                    "PRIMARY_PARTITIONED",
                    "CONFIRMED_WRITES_AT_RISK",
                    "COPY_WITHHELD" -> Impact.DATA_IN_DOUBT;
            case "PRIMARY_REFUSES_WRITES", "COPY_POSTPONED" -> Impact.PRIMARY_DEGRADED;
            default -> Impact.NONE;
        };
    }

    /** Returns whether the primary serves and holds all data of the shard despite this finding. */
    public boolean sparesPrimary() {
        return impact() == Impact.NONE;
    }

    /**
     * Returns {@code CODE: sentence}, for conditions and events. It omits the advice to forget a lost node, because the
     * node's pod will return with the same identity.
     */
    public String message() {
        return code + ": " + FORGET_ADVICE.matcher(text).replaceAll("");
    }
}
