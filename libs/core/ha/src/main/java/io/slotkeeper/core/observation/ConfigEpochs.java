package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Coordinates which nodes take a higher config epoch with {@code CLUSTER BUMPEPOCH}. The {@link ClaimTable} decides
 * which primaries need a higher epoch.
 *
 * <p>This class also keeps the highest epoch on a node that claims no slots. A restarted Redis 6.2 replica reads its
 * primary's epoch from nodes.conf, and {@code CLUSTER FAILOVER TAKEOVER} keeps an epoch that is already the highest
 * known. Without this rule, the claim of such a replica would be no newer than the old primary's after a promotion.
 *
 * <p>This is in-memory state of one leadership.
 */
public final class ConfigEpochs {
    /** The time within which gossip spreads a new config epoch to all nodes. */
    private static final long TURN_MILLIS = 2_000;

    /** How long a node waits for its next turn. Longer than a turn, so that another node is tried first. */
    private static final long NEXT_TURN_MILLIS = 3_000;

    /**
     * How long a claim must have been the highest before a node is asked to exceed it. The highest claim changes often
     * during a slot migration.
     */
    private static final long STABLE_MILLIS = 1_000;

    private record Turn(NodeId helper, long sinceNanos) {}

    private final ClaimTable claims;

    /** By shard ID, the epoch at which the primary could not raise its epoch because it knew of no higher one. */
    private final Map<String, Long> stuckPrimaries = new HashMap<>();

    /** The replicas that have the same epoch as the highest claim, and therefore cannot raise it. */
    private final Set<NodeId> tiedReplicas = new HashSet<>();

    /** The nodes whose agents have not answered a command to raise the config epoch. */
    private final Set<NodeId> pendingBumps = new HashSet<>();

    private long highestClaim;
    private long highestClaimNanos;

    /** The highest epoch that a node without slots is known to exceed. */
    private long exceededEpoch;

    private Optional<Turn> turn = Optional.empty();

    ConfigEpochs(ClaimTable claims) {
        this.claims = claims;
    }

    void onClaim(long epoch, Moment now) {
        if (epoch > highestClaim) {
            highestClaim = epoch;
            highestClaimNanos = now.nanos();
            tiedReplicas.clear();
        }
    }

    /** Returns the epoch of the highest claim if that claim is stable and no node is known to have a higher epoch. */
    public OptionalLong claimToExceed(Moment now) {
        return highestClaim > exceededEpoch && now.millisSince(highestClaimNanos) >= STABLE_MILLIS
                ? OptionalLong.of(highestClaim)
                : OptionalLong.empty();
    }

    /** Returns the epoch of the highest claim, as long as some nodes may not have received a higher epoch. */
    public OptionalLong highestClaim(Moment now) {
        boolean spread = turn.filter(last -> now.millisSince(last.sinceNanos) < TURN_MILLIS)
                .isEmpty();
        return highestClaim > exceededEpoch || !spread ? OptionalLong.of(highestClaim) : OptionalLong.empty();
    }

    /** Records that a node without slots has a config epoch above the given one. */
    public void markExceeded(long epoch) {
        exceededEpoch = Math.max(exceededEpoch, epoch);
    }

    /** Records the outcome of a repair that tried to raise a node's config epoch above {@code above}. */
    public void onBumpCompleted(Shard shard, ObservedNode node, long above, boolean raised) {
        if (node.node().equals(shard.primary())) {
            if (!raised) {
                stuckPrimaries.put(shard.id(), ClaimTable.epochOf(node));
            }
        } else if (raised) {
            markExceeded(above);
        } else if (above == highestClaim) {
            tiedReplicas.add(node.id());
        }
    }

    /** Returns whether the node has failed to exceed the epoch of the highest claim. */
    public boolean isTied(NodeId node) {
        return tiedReplicas.contains(node);
    }

    public boolean isAnyTied() {
        return !tiedReplicas.isEmpty();
    }

    public void onBumpSent(NodeId node) {
        pendingBumps.add(node);
    }

    public void onBumpAnswered(NodeId node) {
        pendingBumps.remove(node);
    }

    /** Returns whether the node may have a higher config epoch than it last reported. */
    public boolean mayHaveRisen(NodeId node) {
        return pendingBumps.contains(node);
    }

    /**
     * Returns whether the shard's primary needs a higher config epoch, but can take one only after another node has.
     */
    public boolean needsHelp(ShardView view) {
        return claims.epochToExceed(view).isPresent()
                && stuckPrimaries.getOrDefault(view.shard().id(), -1L) == ClaimTable.epochOf(view.primary());
    }

    /**
     * Lets only one node at a time raise its config epoch, and returns whether it is this node's turn. Two nodes that
     * raised their epochs together would get the same value. If they were later promoted one after the other, the first
     * could win against the second.
     */
    public boolean tryTakeTurn(NodeId helper, Moment now) {
        boolean isLast = turn.filter(last -> last.helper.equals(helper)).isPresent();
        long sinceMillis = turn.map(last -> now.millisSince(last.sinceNanos)).orElse(Long.MAX_VALUE);
        if (sinceMillis < TURN_MILLIS) {
            return isLast;
        }
        if (isLast && sinceMillis < NEXT_TURN_MILLIS) {
            return false;
        }
        turn = Optional.of(new Turn(helper, now.nanos()));
        return true;
    }
}
