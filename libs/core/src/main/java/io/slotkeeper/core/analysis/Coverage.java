package io.slotkeeper.core.analysis;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/**
 * The result of comparing the data of a primary that blocks full syncs, after a restart or a promotion, with the data
 * of a replica. The comparison is pure, and the first matching row applies. "History" means the {@link Lineage} stored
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
 *     the histories are equal, and the primary started from an RDB:
 *         the replica's offset is ahead of the primary's                                      LESS
 *         each has writes after that RDB                                                      DIVERGED
 *     the histories are equal, the primary's file has no end offset, and the replica has
 *     writes after the last checkpoint:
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
public enum Coverage {
    /** The primary has all of the replica's data, so a full sync is safe. */
    ALL,
    /** The primary has less data. The replica must be promoted, or its writes are lost. */
    LESS,
    /** The data has diverged: each node has writes that the other lacks. The operator has to choose. */
    APART,
    /** The data cannot be compared. The operator has to choose. */
    UNKNOWN,
    /** The comparison needs a report that an agent is about to send. */
    AWAITED;

    /**
     * A replica with more than this multiple of the primary's keys is assumed to hold data that the primary has lost.
     */
    private static final long FAR_MORE_KEYS = 2;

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
        return this == APART || this == UNKNOWN;
    }

    /** Compares a primary with one of its replicas. Both nodes must have a reported state. */
    public static Coverage of(NodeSight primary, NodeSight replica) {
        NodeView mine = primary.view().orElseThrow();
        NodeView theirs = replica.view().orElseThrow();
        if (theirs.keys() == 0 || theirs.replicationId().equals(mine.replicationId())) {
            return ALL;
        }
        if (mine.isElected()) {
            return ofElected(primary, replica);
        }
        boolean oneDump = mine.resumed().replicationId().equals(theirs.replicationId());
        if (oneDump && theirs.offset() < mine.resumed().offset()) {
            return ALL;
        }
        if (mine.keys() == 0 || mine.lacksWritesOf(theirs)) {
            return LESS;
        }
        if (theirs.resumed().isAheadOf(mine.resumed())) {
            return lessOrApart(primary, replica);
        }
        boolean linked = theirs.synced() && theirs.linkUp();
        if (linked
                || isAwaited(primary, replica)
                || replica.data().filter(data -> data.isOutdated(theirs)).isPresent()) {
            // A link that is reported as up is stale: it led to the primary's previous process.
            return AWAITED;
        }
        Optional<Lineage> line = primary.data().flatMap(DataReport::lineage);
        Optional<Lineage> other = replica.data().flatMap(DataReport::lineage);
        if (line.isPresent() && other.isPresent()) {
            return byLineage(primary, replica, line.get(), other.get());
        }
        return oneDump ? APART : byGuess(primary, replica);
    }

    /**
     * Compares a node that has not restarted with the primary of the slot map, which has started to replicate from that
     * node. If the node is fenced and was elected before the primary, it has won only by gossip, and has less data.
     */
    public static Coverage ofWinner(NodeSight winner, NodeSight primary) {
        if (winner.view().filter(NodeView::fenced).isEmpty()) {
            return ALL;
        }
        if (isAwaited(winner, primary)) {
            return AWAITED;
        }
        return newestElection(winner) < newestElection(primary) ? LESS : ALL;
    }

    /**
     * Returns whether the primary's data counts although both nodes have restarted and neither is known to have newer
     * data. The primary has served since its restart, but writes no checkpoint until its full syncs are enabled.
     */
    public static boolean isAsGood(NodeSight primary, NodeSight winner) {
        NodeView mine = primary.view().orElseThrow();
        NodeView theirs = winner.view().orElseThrow();
        return mine.syncGuard() == SyncGuard.UNVERIFIED
                && theirs.isUnproven()
                && theirs.fenced()
                && mine.keys() > 0
                && !mine.replicationId().equals(theirs.replicationId())
                && of(primary, winner) == ALL;
    }

    private static long newestElection(NodeSight node) {
        return node.data()
                .flatMap(DataReport::lineage)
                .map(Lineage::newestElection)
                .orElse(0L);
    }

    /**
     * Compares an elected primary. A former primary that restarts from an old RDB may have more keys than the current
     * data set.
     */
    private static Coverage ofElected(NodeSight primary, NodeSight replica) {
        NodeView mine = primary.view().orElseThrow();
        if (mine.lacksWritesOf(replica.view().orElseThrow())) {
            return LESS;
        }
        if (!hasFarMoreKeys(primary, replica)) {
            return ALL;
        }
        if (isAwaited(primary, replica)) {
            return AWAITED;
        }
        Optional<Lineage> line = primary.data().flatMap(DataReport::lineage);
        Optional<Lineage> other = replica.data().flatMap(DataReport::lineage);
        if (line.isPresent() && other.isPresent()) {
            return line.get().covers(other.get()) ? ALL : LESS;
        }
        return mine.keys() == 0 ? LESS : UNKNOWN;
    }

    private static boolean isAwaited(NodeSight primary, NodeSight replica) {
        return primary.dataAwaited() || replica.dataAwaited();
    }

    private static Coverage byLineage(NodeSight primary, NodeSight replica, Lineage primaryHistory, Lineage replicaHistory) {
        if (primaryHistory.last().isEmpty() && hasFarMoreKeys(primary, replica)) {
            // Valkey without Lua lists functions, but cannot store the history.
            return LESS;
        }
        if (primaryHistory.covers(replicaHistory)) {
            return replicaHistory.covers(primaryHistory) ? ofSameNote(primary, replica) : ALL;
        }
        return replicaHistory.covers(primaryHistory) ? lessOrApart(primary, replica) : APART;
    }

    /**
     * Compares two nodes with the same last checkpoint. An AOF may end anywhere after that checkpoint, so the replica
     * is promoted, as after any crash. The AOF may also be complete, so writes that the replica visibly lacks are never
     * discarded on a guess.
     */
    private static Coverage ofSameNote(NodeSight primary, NodeSight replica) {
        if (!primary.view().orElseThrow().resumed().replicationId().isEmpty()) {
            if (isBeyondDump(primary, replica)) {
                return LESS;
            }
            return hasWritesAfterDump(primary, replica) ? APART : ALL;
        }
        if (replica.data().filter(DataReport::beyondNote).isEmpty()) {
            return ALL;
        }
        boolean mayBeAhead = primary.view().orElseThrow().keys()
                > replica.view().orElseThrow().keys();
        return isUntouched(primary) && !mayBeAhead ? LESS : UNKNOWN;
    }

    /**
     * Returns whether the primary has accepted no write since it started. It also checks the reported state, because
     * the data report may be a second older.
     */
    private static boolean isUntouched(NodeSight primary) {
        return primary.data().filter(DataReport::untouched).isPresent()
                && primary.view().orElseThrow().refusesWrites();
    }

    /**
     * Compares offsets regardless of the replication id, because offsets continue across a promotion. A primary that
     * died before it could record its promotion may have replicated under another id.
     */
    private static boolean isBeyondDump(NodeSight primary, NodeSight replica) {
        return replica.view().orElseThrow().synced() && replica.offset() > primary.offset();
    }

    /** Returns whether the replica received writes, and not only pings, beyond the end of the primary's RDB. */
    private static boolean hasWritesAfterDump(NodeSight primary, NodeSight replica) {
        return replica.view().orElseThrow().synced()
                && replica.offset() >= primary.view().orElseThrow().resumed().offset()
                && replica.data().filter(DataReport::beyondNote).isPresent();
    }

    /**
     * Decides when the replica has more of the old data: the replica wins, unless the primary has accepted significant
     * writes since.
     */
    private static Coverage lessOrApart(NodeSight primary, NodeSight replica) {
        return hasFarMoreKeys(primary, replica) || hasTakenLess(primary, replica) ? LESS : APART;
    }

    private static Coverage byGuess(NodeSight primary, NodeSight replica) {
        if (hasFarMoreKeys(primary, replica)) {
            return LESS;
        }
        NodeView theirs = replica.view().orElseThrow();
        if (primary.data().isEmpty() || replica.data().isEmpty()) {
            return ALL;
        }
        long uptime = primary.data().get().uptimeSeconds();
        if (!theirs.synced()) {
            // The replica may have been the primary, and may hold data that the current primary lost in its restart.
            return replica.data().get().uptimeSeconds() > uptime ? UNKNOWN : ALL;
        }
        long apart = replica.data().get().linkDownSeconds() - uptime;
        return apart <= RESTART_SECONDS && hasTakenLess(primary, replica) ? LESS : UNKNOWN;
    }

    private static boolean hasFarMoreKeys(NodeSight primary, NodeSight replica) {
        return replica.view().orElseThrow().keys()
                > FAR_MORE_KEYS * primary.view().orElseThrow().keys();
    }

    /**
     * Returns whether the primary has accepted few writes since it started, or fewer than the replica has beyond the
     * primary's starting point.
     *
     * <p>A server that did not start from an RDB advances its offset only while a replica is connected, so it may have
     * served for a long time before. Redis 8 also counts the data that it loaded from its AOF.
     */
    private static boolean hasTakenLess(NodeSight primary, NodeSight replica) {
        long start = primary.data().map(DataReport::startOffset).orElse(0L);
        long uptime = primary.data().map(DataReport::uptimeSeconds).orElse(0L);
        boolean fenced = primary.view().filter(NodeView::fenced).isPresent();
        long taken = primary.offset() - start;
        boolean few = taken <= FEW_BYTES && (start > 0 || fenced || uptime <= FRESH_SECONDS);
        return few || isUntouched(primary) || (start > 0 && taken < replica.offset() - start);
    }
}
