package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Coordinates the nodes that take a higher config epoch. The {@link ClaimTable} decides which primaries need one.
 *
 * <p>It also keeps the highest epoch on a node that claims no slots. A Redis 6.2 replica that restarts reads its primary's epoch from its file, and
 * {@code CLUSTER FAILOVER TAKEOVER} keeps an epoch that is the highest known. After a promotion, its claim would be no newer than its predecessor's.
 * Soft state of one leader.
 */
public final class ConfigEpochs {
    /** After this time every node has received the epoch that one of them took. */
    private static final long TURN_MILLIS = 2_000;

    /** Longer than a turn, so that another node is tried first. */
    private static final long NEXT_TURN_MILLIS = 3_000;

    /** A claim is outranked only after it has been the highest for this long, because it changes often during a migration. */
    private static final long STANDING_MILLIS = 1_000;

    private record Turn(NodeId helper, long sinceNanos) {}

    private final ClaimTable claims;

    /** By shard, the epoch at which its primary could not take a higher one, because it knew of none above its own. */
    private final Map<String, Long> stuckPrimaries = new HashMap<>();

    /** The replicas that have the epoch of the highest claim, and so cannot take a higher one. */
    private final Set<NodeId> level = new HashSet<>();

    /** The nodes that have not answered a command to take a higher epoch. */
    private final Set<NodeId> pending = new HashSet<>();

    private long highestClaim;
    private long highestClaimNanos;

    /** A node without slots has a higher epoch than this. */
    private long outranked;

    private Optional<Turn> turn = Optional.empty();

    ConfigEpochs(ClaimTable claims) {
        this.claims = claims;
    }

    void onClaim(long epoch, Moment now) {
        if (epoch > highestClaim) {
            highestClaim = epoch;
            highestClaimNanos = now.nanos();
            level.clear();
        }
    }

    /** The epoch of the highest claim, once it is stable and as long as no node is known to have a higher one. */
    public OptionalLong toOutrank(Moment now) {
        return highestClaim > outranked && now.millisSince(highestClaimNanos) >= STANDING_MILLIS
                ? OptionalLong.of(highestClaim)
                : OptionalLong.empty();
    }

    /** The epoch of the highest claim, as long as some nodes may not have received a higher one. */
    public OptionalLong highestClaim(Moment now) {
        boolean spread = turn.filter(last -> now.millisSince(last.sinceNanos) < TURN_MILLIS)
                .isEmpty();
        return highestClaim > outranked || !spread ? OptionalLong.of(highestClaim) : OptionalLong.empty();
    }

    /** Records that a node without slots has a higher epoch than this. */
    public void markOutranked(long epoch) {
        outranked = Math.max(outranked, epoch);
    }

    /** Records the outcome of a repair that was to raise a node's epoch above {@code above}. */
    public void onBumpCompleted(Shard shard, NodeSight node, long above, boolean raised) {
        if (node.node().equals(shard.primary())) {
            if (!raised) {
                stuckPrimaries.put(shard.id(), ClaimTable.epochOf(node));
            }
        } else if (raised) {
            markOutranked(above);
        } else if (above == highestClaim) {
            level.add(node.id());
        }
    }

    /** Whether the node could not exceed the epoch of the highest claim. */
    public boolean isLevel(NodeId node) {
        return level.contains(node);
    }

    public boolean isAnyLevel() {
        return !level.isEmpty();
    }

    void onBumpSent(NodeId node) {
        pending.add(node);
    }

    void onBumpAnswered(NodeId node) {
        pending.remove(node);
    }

    /** Whether a node may have a higher epoch than it last reported. */
    public boolean mayHaveRisen(NodeId node) {
        return pending.contains(node);
    }

    /** Whether the shard's primary needs a higher epoch, and another node has to take one first. */
    public boolean needsHelp(ShardView view) {
        return claims.epochToPass(view).isPresent()
                && stuckPrimaries.getOrDefault(view.shard().id(), -1L) == ClaimTable.epochOf(view.primary());
    }

    /**
     * Lets one node at a time take a higher epoch. Two nodes that did so together would get the same one. If they were promoted one after the other,
     * the first could win against the second.
     */
    public boolean takesTurn(NodeId helper, Moment now) {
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
