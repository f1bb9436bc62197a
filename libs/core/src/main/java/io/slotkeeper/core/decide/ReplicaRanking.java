package io.slotkeeper.core.decide;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.analysis.VersionSkew;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ranks the replicas that nothing excludes: by replication offset, then those that would accept writes, those with the oldest server version, the
 * zone with the fewest primaries, and the lowest node id. While the primary is up with its data no write is at stake, so accepting writes and the
 * version come before the offset. Pure.
 *
 * @param view the shard
 * @param maxLagBytes exclude replicas further behind than this
 * @param primariesByZone number of primaries of other shards by zone
 * @param barred replicas that are not promoted although nothing else is wrong with them
 * @param lastResort whether replicas count that were not linked to the primary since they started: what they have read from disk may
 *     be old; the others come first
 */
public record ReplicaRanking(
        ShardView view,
        long maxLagBytes,
        Map<String, Integer> primariesByZone,
        Map<NodeId, Exclusion> barred,
        boolean lastResort) {
    /** The least that Redis takes for {@code repl-backlog-size}. */
    private static final long SHORTEST_BACKLOG_BYTES = 16_384;

    /** Replicas that can be promoted, best first. */
    public List<NodeSight> eligible() {
        Comparator<NodeSight> best = Comparator.comparing((NodeSight replica) -> lastResort && holdsKeys(replica))
                .thenComparingLong(replica -> lastResort ? covered(replica) : 0)
                .thenComparing(ReplicaRanking::isSynced)
                .thenComparing(replica -> view.primary().isUp()
                        && !lastResort
                        && replica.obstacle().isEmpty())
                .thenComparing(replica -> view.primary().isUp() && !lastResort && servesAllReplicas(replica))
                .thenComparingLong(NodeSight::offset)
                .thenComparing(replica -> replica.obstacle().isEmpty())
                .thenComparing(this::servesAllReplicas)
                .reversed()
                .thenComparingInt(r -> primariesByZone.getOrDefault(r.node().zone(), 0))
                .thenComparing(NodeSight::id);
        return view.replicas().stream()
                .filter(replica -> exclusion(replica).isEmpty())
                .sorted(best)
                .toList();
    }

    /** No other replica runs an older server, which could not load a full sync from this one. */
    private boolean servesAllReplicas(NodeSight candidate) {
        return VersionSkew.olderThan(view, candidate).stream().allMatch(view.primary()::equals);
    }

    private static boolean holdsKeys(NodeSight replica) {
        return replica.view().filter(view -> view.keys() > 0).isPresent();
    }

    /** Offsets of data from different disks cannot be compared, their lineages can. */
    private long covered(NodeSight replica) {
        Optional<Lineage> lineage = replica.data().flatMap(DataReport::lineage);
        return view.replicas().stream()
                .flatMap(other -> other.data().flatMap(DataReport::lineage).stream())
                .filter(other -> lineage.filter(mine -> mine.covers(other)).isPresent())
                .count();
    }

    private static boolean isSynced(NodeSight replica) {
        return replica.view().filter(NodeView::synced).isPresent();
    }

    /** The primary is up without its data, and this replica is empty or has synced from the restarted process. */
    private boolean isNoBetter(NodeSight replica, NodeView state) {
        return view.primary().isUp()
                && (state.keys() == 0 || (view.lagBytes(replica) >= 0 && Evidence.restartedEmpty(view)));
    }

    /**
     * It was to copy the primary anew, has deleted all it had, and has got nothing yet: perhaps because it cannot read what a newer
     * version sends. It stands at the very beginning then, further behind than any backlog is short. A leader that has never heard the
     * primary goes by the offset alone: servers tell 1 for "none", and no command is that short.
     */
    private boolean isEmptied(NodeSight replica, NodeView state) {
        long lag = view.lagBytes(replica);
        return state.keys() == 0
                && (lag < 0 || (state.offset() <= 1 && lag > SHORTEST_BACKLOG_BYTES))
                && view.primary().view().map(primary -> primary.keys() > 0).orElse(state.offset() == 1);
    }

    /** A primary without clients writes nothing but signs of life. */
    private boolean lacksWrites(NodeSight replica) {
        long signsOfLife = replica.cutOffMillis() / 1000 + 2;
        long lag = view.lagBytes(replica);
        return lag < 0 || lag > signsOfLife * NodeView.SIGN_OF_LIFE_BYTES;
    }

    /** Why a replica cannot be promoted; empty when it can. */
    public Optional<Exclusion> exclusion(NodeSight replica) {
        if (!replica.agentAlive()) {
            return Optional.of(Exclusion.AGENT_SILENT);
        }
        if (!replica.isUp()) {
            return Optional.of(Exclusion.NOT_UP);
        }
        if (!replica.isUpAs(NodeRole.REPLICA)) {
            return Optional.of(Exclusion.NOT_A_REPLICA);
        }
        NodeView state = replica.view().orElseThrow();
        if (!state.primary().equals(Optional.of(view.primary().id()))) {
            return Optional.of(Exclusion.FOLLOWS_ANOTHER);
        }
        if (lastResort ? isNoBetter(replica, state) : !state.synced() || isEmptied(replica, state)) {
            return Optional.of(Exclusion.NOT_SYNCED);
        }
        Exclusion bar = barred.get(replica.id());
        if (bar != null && (bar != Exclusion.CUT_OFF || (!lastResort && lacksWrites(replica)))) {
            return Optional.of(bar);
        }
        return view.lagBytes(replica) > maxLagBytes ? Optional.of(Exclusion.LAGGING) : Optional.empty();
    }
}
