package io.slotkeeper.core.raftlog;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The catalog of the reason codes that a {@link HistoryEntry} can have, with their severities.
 *
 * <p>Codes that never reach the history, such as most refusals, are not listed. {@code ReasonCodeCatalogTest} compares
 * this catalog with the sources and with {@code docs/troubleshooting.md}.
 */
public final class ReasonCodes {
    private static final String ROUTINE = """
            CLUSTER_INITIALIZED FORMATION_PLANNED SHARD_FORMED NODE_REGISTERED NODE_CHANGED NODE_MISSING UNKNOWN_NODE
            EPOCH_COLLISION BOOT_FENCE_LIFTED SYNC_HELD WRITE_SAFETY CONFIG_DRIFT LEASE_LONGER LEASE_SHORTER
            OUTSIDE_ADDRESS_CHANGED REPLICA_ATTACHED
            """;

    private static final String INFO = """
            RECOVERED SHARD_RECOVERED SWITCHOVER_REQUESTED WRITES_NEED_A_REPLICA SIZE_CHANGED ADDRESS_CHANGED
            NODE_DROPPED NODE_RETIRED OLD_VIEW OPEN_SLOT_CLOSED OUTDATED_COPIES_DELETED
            MAINTENANCE_PAUSE RESUMED PAUSE_OVER NODE_DRAINED DRAIN_RESTARTED DRAIN_UNDONE DRILL
            OPERATION_QUEUED OPERATION_STARTED OPERATION_DONE OPERATION_ABORTED OPERATION_REPLANNED OPERATION_TUNED
            PAUSE_REQUESTED RESUME_REQUESTED ABORT_REQUESTED
            OBSERVE_REQUESTED OBSERVED ADOPT_REQUESTED ADOPTED RELEASE_REQUESTED RELEASED
            DECLARED DECLARATION_REMOVED IMPORT_RUNNING ELECTION_OPEN
            IN_SYNC_SET_CHANGED REPLICAS_BARRED STANDBY_CHANGED FAILBACK
            """;

    private static final String WARNING = """
            PRIMARY_BUSY PRIMARY_REPLACED PRIMARY_KEPT FAILOVER_REQUESTED FENCED_IN_VAIN AGENT_LOST COPY_POSTPONED
            REPLICA_DOWN REPLICA_CUT_OFF REPLICA_REFUSES_WRITES SHARD_WITHOUT_REPLICA WRITES_NEED_NO_REPLICA
            WRONG_PRIMARY SCRIPT_KILLED OPEN_SLOT OPEN_SLOT_KEPT FOREIGN_CHANGE OLD_VIEW_KEPT REPAIR_REPEATED
            MIN_INTERVAL REPLICA_AWAITED LEASE_NOT_OVER LEADER_ISOLATED LEADER_OVERLOADED MASS_SILENCE
            PROMOTION_FAILED CANDIDATE_GONE FENCE_FAILED PAUSE_FAILED HISTORY_CHANGED SWITCHOVER_TIMED_OUT
            NODE_UNUSABLE NODE_NOT_REDIS NODE_CLUSTER_DISABLED NODE_UNSUPPORTED_VERSION NODE_WRONG_PASSWORD
            NODE_NO_PERMISSION NODE_DATA_WITHOUT_SLOTS NODE_FOREIGN_CLUSTER NODE_CLUSTER_ENABLED
            AGENT_NAME_TAKEN AGENT_TOO_OLD NODE_ALREADY_GUARDED BOOT_GUARD_MISSING MIXED_VERSIONS DRAIN_FAILED
            TARGET_OUT_OF_MEMORY BUSY_KEY TARGET_REFUSES SOURCE_REFUSES OTHER_DATABASES INDEXES_MISSING MOVED_BY_HAND
            KEYS_CHANGE_TOO_FAST KEY_TOO_LARGE BIG_KEY TARGET_WITHOUT_REPLICA PLAN_OUTDATED NODE_NOT_JOINED
            NODE_NOT_RETIRED NODES_DISAGREE NODE_UNREACHABLE SLOTS_SKIPPED
            ADOPTION_FAILED RELEASE_ABORTED SUPERSEDED WOULD_PROMOTE WOULD_REPAIR
            CHANGED_BY_HAND DECLARATION_NOT_TAKEN USERS_DIFFER FUNCTIONS_DIFFER IMPORT_INCOMPLETE CUT_OVER_FENCE
            IN_SYNC_SET_ENDED CANDIDATE_BEHIND
            GROUP_CONFLICT GROUP_MISMATCH CHAINED_REPLICA REPLICA_WITHOUT_AGENT MIXED_MODES
            FOREIGN_REPLICA FAILOVER_WOULD_WAIT CONFIRMED_WRITES_INACTIVE ONLY_STANDBY_REPLICAS PREFERRED_ZONE_EMPTY
            NODE_HIDDEN REPLICA_DIVERGED SETTINGS_DIFFER CHANGES_WITHHELD WRITES_UNCONFIRMED
            """;

    /** The refusals that are recorded when the automatic switchover from a primary that rejects writes fails. */
    private static final String FAILED_SWITCHOVER = """
            REPLICA_NOT_IN_SYNC PRIMARY_DOWN PRIMARY_NOT_FENCED OPERATION_IN_PROGRESS TIMED_OUT OUTCOME_UNKNOWN
            """;

    private static final String CRITICAL = """
            SHARD_LOST PRIMARY_KILLED PRIMARY_CRASHED PRIMARY_RESTARTED_EMPTY PRIMARY_LOADING PRIMARY_HUNG
            PRIMARY_UNREACHABLE PRIMARY_PARTITIONED PRIMARY_REFUSES_WRITES PRIMARY_RESTARTED PRIMARY_DEMOTED
            SPLIT_CLAIM COPY_WITHHELD NO_ELIGIBLE_REPLICA REPLICAS_LAG PARTITION_POLICY CANNOT_FENCE
            CANDIDATE_CUT_OFF SLOTS_GIVEN_UP FOREIGN_SENTINEL FOREIGN_DATA CONFIRMED_WRITES_AT_RISK FAILOVER_FORCED
            UNCLEAN_RECOVERY
            """;

    private static final Map<String, Severity> SEVERITIES = Map.of(
                    ROUTINE, Severity.ROUTINE,
                    INFO, Severity.INFO,
                    WARNING, Severity.WARNING,
                    FAILED_SWITCHOVER, Severity.WARNING,
                    CRITICAL, Severity.CRITICAL)
            .entrySet()
            .stream()
            .flatMap(group -> Arrays.stream(group.getKey().strip().split("\\s+", -1))
                    .map(code -> Map.entry(code, group.getValue())))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private ReasonCodes() {}

    /** Returns the severity of a code. An unknown code, such as one of another release, is {@link Severity#INFO}. */
    public static Severity severityOf(String code) {
        return SEVERITIES.getOrDefault(code, Severity.INFO);
    }

    /** Returns whether this release can write the code to the history. Codes are in upper case. */
    public static boolean isKnown(String code) {
        return SEVERITIES.containsKey(code);
    }

    /** Returns all known codes, in no particular order. */
    public static Set<String> all() {
        return SEVERITIES.keySet();
    }
}
