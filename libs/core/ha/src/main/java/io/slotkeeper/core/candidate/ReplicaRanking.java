package io.slotkeeper.core.candidate;

import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.Positions;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.diagnosis.VersionSkew;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ranks the replicas that are eligible for promotion. This is a pure function. The criteria are, in order:
 *
 * <ol>
 *   <li>the highest replication offset;
 *   <li>the ability to accept writes, and to use the primary's settings;
 *   <li>the oldest server version;
 *   <li>the preferred zone, and then the priority;
 *   <li>the zone with the fewest primaries;
 *   <li>the lowest node ID.
 * </ol>
 *
 * <p>While the primary is up with its data, no write can be lost, so criteria 2 to 4 come before the offset.
 *
 * @param view the shard
 * @param maxLagBytes the replication lag above which a replica is excluded
 * @param primariesByZone the number of other shards' primaries in each zone
 * @param excluded replicas that must not be promoted although they are otherwise healthy
 * @param lastResort whether to include replicas that have not synced with the primary since they started. Their data
 *     from disk may be old, so synced replicas are preferred. Stale replicas are included too
 * @param preferredZone the zone in which primaries should run; empty for none
 */
public record ReplicaRanking(
        ShardView view,
        long maxLagBytes,
        Map<String, Integer> primariesByZone,
        Map<NodeId, Exclusion> excluded,
        boolean lastResort,
        String preferredZone) {
    /** The minimum value that Redis accepts for {@code repl-backlog-size}. */
    private static final long MIN_BACKLOG_BYTES = 16_384;

    /** Returns the replicas that can be promoted, best first. */
    public List<ObservedNode> eligible() {
        Comparator<ObservedNode> preference = PrimaryPreference.order(preferredZone);
        boolean lossless = view.primary().isUp() && !lastResort && !view.hasPrimaryRestarted();
        Comparator<ObservedNode> best = Comparator.comparing(
                        (ObservedNode replica) -> lastResort && !Positions.isBlank(view, replica))
                .thenComparingLong(replica -> lastResort ? view.data().countIncluded(replica) : 0)
                .thenComparing(ReplicaRanking::isSynced)
                .thenComparing(replica -> lossless && isFit(replica))
                .thenComparing(replica -> lossless && servesAllReplicas(replica))
                .thenComparing((one, other) -> lossless ? preference.compare(one, other) : 0)
                .thenComparingLong(ObservedNode::offset)
                .thenComparing(ReplicaRanking::isFit)
                .thenComparing(this::servesAllReplicas)
                .thenComparing(preference)
                .reversed()
                .thenComparingInt(r -> primariesByZone.getOrDefault(r.node().zone(), 0))
                .thenComparing(ObservedNode::id);
        return view.replicas().stream()
                .filter(replica -> exclusion(replica).isEmpty())
                .sorted(best)
                .toList();
    }

    private static boolean isFit(ObservedNode replica) {
        return replica.obstacle().isEmpty()
                && replica.condition().flatMap(NodeCondition::settingsShortfall).isEmpty();
    }

    /**
     * Returns whether no other replica runs an older server version, which could not load a full sync from the
     * candidate.
     */
    private boolean servesAllReplicas(ObservedNode candidate) {
        return VersionSkew.olderThan(view, candidate).stream().allMatch(view.primary()::equals);
    }

    private static boolean isSynced(ObservedNode replica) {
        return replica.reports(ReportedNodeState::synced);
    }

    /**
     * Returns whether the replica offers nothing over a primary that is up without its data: the replica is empty, or
     * has already synced from the restarted process.
     */
    private boolean isNoBetter(ObservedNode replica) {
        return view.primary().isUp()
                && (Positions.isBlank(view, replica)
                        || (view.lagBytes(replica) >= 0 && ShardConditions.primaryLacksData(view)));
    }

    /**
     * Returns whether the replica has flushed its data for a full sync and has loaded nothing since, perhaps because it
     * cannot read the RDB of a newer version. Such a replica is at the start of the stream, and lags by more than the
     * smallest possible backlog.
     *
     * <p>If the leader has no report on the primary, the offset alone decides: servers report offset 1 for "no offset",
     * and no command is only one byte long.
     */
    private boolean isEmptied(ObservedNode replica, ReportedNodeState state) {
        long lag = view.lagBytes(replica);
        return state.keys() == 0
                && Positions.isBlank(view, replica)
                && (lag < 0 || (state.offset() <= 1 && lag > MIN_BACKLOG_BYTES))
                && view.primary()
                        .reportedState()
                        .map(primary -> primary.keys() > 0)
                        .orElse(state.offset() == 1);
    }

    /** Returns why the replica cannot be promoted; empty if it is eligible. */
    public Optional<Exclusion> exclusion(ObservedNode replica) {
        if (!replica.agentAlive()) {
            return Optional.of(Exclusion.AGENT_SILENT);
        }
        if (!replica.isUp()) {
            return Optional.of(Exclusion.NOT_UP);
        }
        if (!replica.isUpAs(NodeRole.REPLICA)) {
            return Optional.of(Exclusion.NOT_A_REPLICA);
        }
        ReportedNodeState state = replica.reportedState().orElseThrow();
        if (!state.primary().equals(Optional.of(view.primary().id()))) {
            return Optional.of(Exclusion.FOLLOWS_ANOTHER);
        }
        if (lastResort ? isNoBetter(replica) : !state.synced() || isEmptied(replica, state)) {
            return Optional.of(Exclusion.NOT_SYNCED);
        }
        Exclusion exclusion = excluded.get(replica.id());
        if (exclusion != null && !(lastResort && exclusion == Exclusion.STALE)) {
            return Optional.of(exclusion);
        }
        return view.lagBytes(replica) > maxLagBytes ? Optional.of(Exclusion.LAGGING) : Optional.empty();
    }

    /** Returns why the replica cannot be promoted, as a clause that follows its name; empty if it is eligible. */
    public Optional<String> describeExclusion(ObservedNode replica) {
        return exclusion(replica)
                .map(exclusion -> exclusion == Exclusion.MAY_LACK_CONFIRMED_WRITES
                        ? ConfirmedWrites.doubt(view, replica).orElse(exclusion.text())
                        : exclusion.text());
    }
}
