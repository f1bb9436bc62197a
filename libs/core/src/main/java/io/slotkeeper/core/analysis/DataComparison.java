package io.slotkeeper.core.analysis;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.ReplicationHistory;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/**
 * The result of comparing the data of a primary that blocks full syncs, after a restart or a promotion, with the data
 * of a replica. The comparison is pure, and the first matching row applies. "History" means the {@link ReplicationHistory} stored
 * in the data.
 *
 * <pre>
 * condition                                                                                   result
 * the replica is empty, or has the primary's current replication id                           ALL
 * the primary was elected after it started, so a low key count may be correct:
 *     it started from an old RDB, and the replica has more of the later writes                LESS
 *     the replica does not have far more keys                                                 ALL
 *     both have a history, and the primary's covers the replica's                             ALL
 *     both have a history, otherwise                                                          LESS
 *     no history, and the primary is empty                                                    LESS
 *     no history, otherwise                                                                   UNKNOWN
 * the replica has the replication id of the primary's RDB, and stopped before that RDB        ALL
 * the primary is empty                                                                        LESS
 * the replica has the replication id of the primary's RDB, and has more of the later writes   LESS
 * both started from RDBs with the same replication id, and the replica's RDB is newer:
 *     the primary has accepted few writes since                                               LESS
 *     otherwise                                                                               DIVERGED
 * an agent has not yet reported how old its node's data is                                    AWAITED
 * both have a history:
 *     the primary's history is empty, and the primary has far fewer keys                      LESS
 *     only the replica's history is empty, and it has synced since it started                 UNKNOWN
 *     the histories are equal, and the primary started from an RDB:
 *         the replica's offset is ahead of the primary's                                      LESS
 *         each has writes after that RDB                                                      DIVERGED
 *     the histories are equal, the primary's file has no end offset, and the replica has
 *     writes after the last marker:
 *         the primary has no more keys, and has accepted no write since it started            LESS
 *         otherwise                                                                           UNKNOWN
 *     the primary's history covers the replica's                                              ALL
 *     the replica's history covers the primary's, which has accepted few writes since         LESS
 *     otherwise                                                                               DIVERGED
 * no history (Redis 6.2):
 *     the replica has the replication id of the primary's RDB                                 DIVERGED
 *     the replica has far more keys                                                           LESS
 *     an agent cannot read its node's data                                                    ALL
 *     the replica has never synced, and started no earlier than the primary                   ALL
 *     the replica was connected until the primary's previous process exited, and the
 *     primary has accepted few writes since                                                   LESS
 *     otherwise                                                                               UNKNOWN
 * </pre>
 */
public enum DataComparison {
    /** The primary has all of the replica's data, so a full sync is safe. */
    ALL,
    /** The primary has less data. The replica must be promoted, or its writes are lost. */
    LESS,
    /** The data has diverged: each node has writes that the other lacks. The operator has to choose. */
    DIVERGED,
    /** The data cannot be compared. The operator has to choose. */
    UNKNOWN,
    /** The comparison needs a report that an agent is about to send. */
    AWAITED;

    /**
     * A replica with more than this multiple of the primary's keys is assumed to hold data that the primary has lost.
     */
    private static final long FAR_MORE_KEYS_FACTOR = 2;

    /**
     * The amount of writes since the primary's start that may be discarded, without asking the operator, to keep the
     * replica's data.
     */
    private static final long FEW_BYTES = 1 << 20;

    private static final long FRESH_SECONDS = 60;

    /**
     * If a replication link broke at most this long before the primary's new process started, the exit of the old
     * process is assumed to be the cause.
     */
    private static final long RESTART_SECONDS = 15;

    /** Returns whether the operator has to choose which data to keep. */
    boolean isUndecided() {
        return this == DIVERGED || this == UNKNOWN;
    }

    /** Compares a primary with one of its replicas. Both nodes must have a reported state. */
    public static DataComparison of(ObservedNode primary, ObservedNode replica) {
        ReportedNodeState primaryState = primary.reportedState().orElseThrow();
        ReportedNodeState otherState = replica.reportedState().orElseThrow();
        if (otherState.keys() == 0 || otherState.replicationId().equals(primaryState.replicationId())) {
            return ALL;
        }
        if (primaryState.isElected()) {
            return ofElected(primary, replica);
        }
        boolean sameReplicationIdAsRdb =
                primaryState.resumePoint().replicationId().equals(otherState.replicationId());
        if (sameReplicationIdAsRdb
                && otherState.offset() < primaryState.resumePoint().offset()) {
            return ALL;
        }
        if (primaryState.keys() == 0 || primaryState.lacksWritesOf(otherState)) {
            return LESS;
        }
        if (otherState.resumePoint().isAheadOf(primaryState.resumePoint())) {
            return lessOrDiverged(primary, replica);
        }
        boolean linked = otherState.synced() && otherState.linkUp();
        if (linked
                || isAwaited(primary, replica)
                || replica.data().filter(data -> data.isOutdated(otherState)).isPresent()) {
            // A link that is reported as up is stale: it led to the primary's previous process.
            return AWAITED;
        }
        Optional<ReplicationHistory> primaryHistory = primary.data().flatMap(DataReport::history);
        Optional<ReplicationHistory> replicaHistory = replica.data().flatMap(DataReport::history);
        if (primaryHistory.isPresent() && replicaHistory.isPresent()) {
            return byHistory(primary, replica, primaryHistory.get(), replicaHistory.get());
        }
        return sameReplicationIdAsRdb ? DIVERGED : byHeuristics(primary, replica);
    }

    /**
     * Compares a node that has not restarted with the primary of the slot map, which has started to replicate from that
     * node. If the node is fenced and was elected before the primary, it has won only by gossip, and has less data.
     */
    public static DataComparison ofWinner(ObservedNode winner, ObservedNode primary) {
        // A standalone former primary may only be paused, and its successor follows it because of a replicaof line.
        if (!winner.node().isStandalone()
                && winner.reportedState().filter(ReportedNodeState::fenced).isEmpty()) {
            return ALL;
        }
        if (isAwaited(winner, primary)) {
            return AWAITED;
        }
        return newestElection(winner) < newestElection(primary) ? LESS : ALL;
    }

    /**
     * Returns whether the primary's data counts although both nodes have restarted and neither is known to have newer
     * data. The primary has served since its restart, but writes no marker until its full syncs are enabled.
     */
    public static boolean isAtLeastAsCurrent(ObservedNode primary, ObservedNode winner) {
        ReportedNodeState primaryState = primary.reportedState().orElseThrow();
        ReportedNodeState otherState = winner.reportedState().orElseThrow();
        return primaryState.syncGuard() == SyncGuard.UNVERIFIED
                && otherState.isUnverified()
                && otherState.fenced()
                && primaryState.keys() > 0
                && !primaryState.replicationId().equals(otherState.replicationId())
                && of(primary, winner) == ALL;
    }

    private static long newestElection(ObservedNode node) {
        return node.data()
                .flatMap(DataReport::history)
                .map(ReplicationHistory::newestElection)
                .orElse(0L);
    }

    /**
     * Compares an elected primary. A former primary that restarts from an old RDB may have more keys than the current
     * data set.
     */
    private static DataComparison ofElected(ObservedNode primary, ObservedNode replica) {
        ReportedNodeState primaryState = primary.reportedState().orElseThrow();
        if (primaryState.lacksWritesOf(replica.reportedState().orElseThrow())) {
            return LESS;
        }
        if (!hasFarMoreKeys(primary, replica)) {
            return ALL;
        }
        if (isAwaited(primary, replica)) {
            return AWAITED;
        }
        Optional<ReplicationHistory> primaryHistory = primary.data().flatMap(DataReport::history);
        Optional<ReplicationHistory> replicaHistory = replica.data().flatMap(DataReport::history);
        if (primaryHistory.isPresent() && replicaHistory.isPresent()) {
            return primaryHistory.get().covers(replicaHistory.get()) ? ALL : LESS;
        }
        return primaryState.keys() == 0 ? LESS : UNKNOWN;
    }

    private static boolean isAwaited(ObservedNode primary, ObservedNode replica) {
        return primary.dataAwaited() || replica.dataAwaited();
    }

    private static DataComparison byHistory(
            ObservedNode primary,
            ObservedNode replica,
            ReplicationHistory primaryHistory,
            ReplicationHistory replicaHistory) {
        if (primaryHistory.last().isEmpty() && hasFarMoreKeys(primary, replica)) {
            // Valkey without Lua lists functions, but cannot store the history.
            return LESS;
        }
        if (primaryHistory.last().isPresent()
                && replicaHistory.last().isEmpty()
                && replica.reportedState().orElseThrow().synced()) {
            // The replica's keys may come from a primary that restarted empty and died before its first marker.
            return UNKNOWN;
        }
        if (primaryHistory.covers(replicaHistory)) {
            return replicaHistory.covers(primaryHistory) ? ofSameMarker(primary, replica) : ALL;
        }
        return replicaHistory.covers(primaryHistory) ? lessOrDiverged(primary, replica) : DIVERGED;
    }

    /**
     * Compares two nodes with the same last marker. An AOF may end anywhere after that marker, so the replica
     * is promoted, as after any crash. The AOF may also be complete, so writes that the replica visibly lacks are never
     * discarded on a guess.
     */
    private static DataComparison ofSameMarker(ObservedNode primary, ObservedNode replica) {
        if (!primary.reportedState().orElseThrow().resumePoint().replicationId().isEmpty()) {
            if (isReplicaAhead(primary, replica)) {
                return LESS;
            }
            return hasWritesAfterRdb(primary, replica) ? DIVERGED : ALL;
        }
        if (replica.data().filter(DataReport::writesAfterCheckpoint).isEmpty()) {
            return ALL;
        }
        boolean mayBeAhead = primary.reportedState().orElseThrow().keys()
                > replica.reportedState().orElseThrow().keys();
        return hasNoWritesSinceStart(primary) && !mayBeAhead ? LESS : UNKNOWN;
    }

    /**
     * Returns whether the primary has accepted no write since it started. It also checks the reported state, because
     * the data report may be a second older.
     */
    private static boolean hasNoWritesSinceStart(ObservedNode primary) {
        return primary.data().filter(DataReport::noWritesSinceStart).isPresent()
                && primary.reportedState().orElseThrow().refusesWrites();
    }

    /**
     * Compares offsets regardless of the replication id, because offsets continue across a promotion. A primary that
     * died before it could record its promotion may have replicated under another id.
     */
    private static boolean isReplicaAhead(ObservedNode primary, ObservedNode replica) {
        return replica.reportedState().orElseThrow().synced() && replica.offset() > primary.offset();
    }

    /** Returns whether the replica received writes, and not only pings, beyond the end of the primary's RDB. */
    private static boolean hasWritesAfterRdb(ObservedNode primary, ObservedNode replica) {
        return replica.reportedState().orElseThrow().synced()
                && replica.offset()
                        >= primary.reportedState().orElseThrow().resumePoint().offset()
                && replica.data().filter(DataReport::writesAfterCheckpoint).isPresent();
    }

    /**
     * Decides when the replica has more of the old data: the replica wins, unless the primary has accepted significant
     * writes since.
     */
    private static DataComparison lessOrDiverged(ObservedNode primary, ObservedNode replica) {
        return hasFarMoreKeys(primary, replica) || hasAcceptedFewWrites(primary, replica) ? LESS : DIVERGED;
    }

    private static DataComparison byHeuristics(ObservedNode primary, ObservedNode replica) {
        if (hasFarMoreKeys(primary, replica)) {
            return LESS;
        }
        ReportedNodeState otherState = replica.reportedState().orElseThrow();
        if (primary.data().isEmpty() || replica.data().isEmpty()) {
            return ALL;
        }
        long uptime = primary.data().get().uptimeSeconds();
        if (!otherState.synced()) {
            // The replica may have been the primary, and may hold data that the current primary lost in its restart.
            return replica.data().get().uptimeSeconds() > uptime ? UNKNOWN : ALL;
        }
        long linkDownBeforeStartSeconds = replica.data().get().linkDownSeconds() - uptime;
        return linkDownBeforeStartSeconds <= RESTART_SECONDS && hasAcceptedFewWrites(primary, replica) ? LESS : UNKNOWN;
    }

    private static boolean hasFarMoreKeys(ObservedNode primary, ObservedNode replica) {
        return replica.reportedState().orElseThrow().keys()
                > FAR_MORE_KEYS_FACTOR * primary.reportedState().orElseThrow().keys();
    }

    /**
     * Returns whether the primary has accepted few writes since it started, or fewer than the replica has beyond the
     * primary's starting point.
     *
     * <p>A server that did not start from an RDB advances its offset only while a replica is connected, so it may have
     * served for a long time before. Redis 8 also counts the data that it loaded from its AOF.
     */
    private static boolean hasAcceptedFewWrites(ObservedNode primary, ObservedNode replica) {
        long start = primary.data().map(DataReport::startOffset).orElse(0L);
        long uptime = primary.data().map(DataReport::uptimeSeconds).orElse(0L);
        boolean fenced =
                primary.reportedState().filter(ReportedNodeState::fenced).isPresent();
        long acceptedBytes = primary.offset() - start;
        boolean few = acceptedBytes <= FEW_BYTES && (start > 0 || fenced || uptime <= FRESH_SECONDS);
        return few || hasNoWritesSinceStart(primary) || (start > 0 && acceptedBytes < replica.offset() - start);
    }
}
