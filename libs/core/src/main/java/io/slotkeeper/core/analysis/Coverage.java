package io.slotkeeper.core.analysis;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.Optional;

/**
 * What a primary that has started, and so holds back copies, has of what a replica holds. The first row that applies:
 *
 * <pre>
 * evidence                                                                      coverage
 * the replica holds nothing, or is of the primary's present history             ALL
 * the primary was elected since it started, so few keys may be all there are:
 *     it has started from an old dump, and the replica has more                 LESS
 *     the replica has not far more keys                                         ALL
 *     lineages: the primary's covers the replica's                              ALL
 *               any other                                                       LESS
 *     no lineages: the primary is empty                                         LESS
 *                  any other                                                    UNKNOWN
 * the primary is empty                                                          LESS
 * an agent has yet to say how old its data is                                   AWAITED
 * both come from one dump's history: the replica stopped before the dump        ALL
 *                                    the replica has taken more since           LESS
 * both started from dumps of one history, the replica from the later one, and
 * the primary has hardly been written to since                                  LESS
 *                             has been written to                               APART
 * lineages ({@link Lineage}): the primary's is empty, and it has far fewer keys LESS
 *                             alike, and the replica is beyond its dump         LESS
 *                             alike, and each has writes after that dump        APART
 *                             alike, its file does not say where it ends, the
 *                             replica has writes after the note, and
 *                                 the primary has no more keys, and has taken
 *                                 no write since its start                      LESS
 *                                 any other                                     UNKNOWN
 *                             the primary's covers the replica's                ALL
 *                             the replica's covers the primary's, and that one
 *                             has hardly been written to since                  LESS
 *                             any other                                         APART
 * no lineages (Redis 6.2):    the replica has far more keys                     LESS
 *                             an agent cannot read its node's data              ALL
 *                             it was never linked, and started no earlier than  ALL
 *                             the primary
 *                             it was linked until the primary's former process
 *                             ended, and that one has hardly been written to    LESS
 *                             any other                                         UNKNOWN
 * </pre>
 *
 * Pure.
 */
public enum Coverage {
    /** Everything: the replica may copy the primary. */
    ALL,
    /** Less: the replica has to take over, or its writes are lost. */
    LESS,
    /** Each holds writes that the other lacks: people have to choose. */
    APART,
    /** Nobody can tell: people have to choose. */
    UNKNOWN,
    /** It is about to be told. */
    AWAITED;

    /** A replica with more than so many times the keys holds data that its primary has lost. */
    private static final long FAR_MORE_KEYS = 2;

    /** What a primary may have taken since its start, and lose, so that everything else is kept without asking. */
    private static final long FEW_BYTES = 1 << 20;

    private static final long FRESH_SECONDS = 60;

    /** A link that broke so long before the primary's new process began broke because the former one had ended. */
    private static final long RESTART_SECONDS = 15;

    /** Whether people have to choose. */
    boolean isUndecided() {
        return this == APART || this == UNKNOWN;
    }

    /** Compares a primary with one of its replicas; both have reported. */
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
            // Linked: it has lost its link to the primary's former process, and nobody has said so yet.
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
     * The same for a node that has not restarted, and that the primary of the map has begun to follow: one that is fenced, and was elected before
     * that one, has won by gossip alone.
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

    /** Both have restarted, and neither's data is known to be newer: but the primary has served since, and notes nothing before it may feed others. */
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

    /** A former primary that comes back from an old dump may have more keys than there are by now. */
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

    private static Coverage byLineage(NodeSight primary, NodeSight replica, Lineage mine, Lineage theirs) {
        if (mine.last().isEmpty() && hasFarMoreKeys(primary, replica)) {
            // Valkey without Lua lists functions, but takes no note.
            return LESS;
        }
        if (mine.covers(theirs)) {
            return theirs.covers(mine) ? ofSameNote(primary, replica) : ALL;
        }
        return theirs.covers(mine) ? lessOrApart(primary, replica) : APART;
    }

    /**
     * An append-only file may end anywhere behind its last note, so the replica takes over as after any crash. But the file may be whole as well:
     * no write that the replica is seen to lack is given up for a guess.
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

    /** Its report on the data may be a second older than its view. */
    private static boolean isUntouched(NodeSight primary) {
        return primary.data().filter(DataReport::untouched).isPresent()
                && primary.view().orElseThrow().refusesWrites();
    }

    /** Offsets go on through a promotion: a primary that died before it could note one may have fed the replica under another id. */
    private static boolean isBeyondDump(NodeSight primary, NodeSight replica) {
        return replica.view().orElseThrow().synced() && replica.offset() > primary.offset();
    }

    /** The replica received more than the RDB holds, and not only pings. */
    private static boolean hasWritesAfterDump(NodeSight primary, NodeSight replica) {
        return replica.view().orElseThrow().synced()
                && replica.offset() >= primary.view().orElseThrow().resumed().offset()
                && replica.data().filter(DataReport::beyondNote).isPresent();
    }

    /** The replica holds more of what was on the disks: that counts unless the primary has been written to since. */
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
            // It may have been the primary itself, and hold what this one has lost by its restart.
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
     * Whether the primary has taken few writes since its start, or fewer than the replica had taken since the data that it started with. A
     * server that did not start from a dump counts only while a replica is connected: it may have served for long before. Redis 8 counts what it
     * has read from its append-only file too.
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
