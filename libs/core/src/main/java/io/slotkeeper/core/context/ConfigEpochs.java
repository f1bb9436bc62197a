package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which primaries need a higher config epoch, because Redis would settle by it who owns their slots, and settle it wrongly:
 *
 * <pre>
 * a former primary of the shard claims its slots with the same epoch or a higher one    it would win as soon as the two meet
 * one has just given such a claim up                                                    see {@link LingeringClaims}
 * another shard's slots are claimed with the same epoch by a node that does not serve   when it is back, one of the two takes
 *                                                                                       the next epoch, and may win with that
 * slots come from a shard of which such a node claims them with the same epoch or a       it would take them from their new owner
 * higher one
 * a primary that has forgotten it has the same epoch or a higher one                    see {@link ForgottenOwners}
 * </pre>
 *
 * Two primaries that serve and have one epoch settle that between them, with the next message.
 *
 * <p>It also keeps the highest epoch with a node that claims nothing. A replica of Redis 6.2 that restarts takes its primary's epoch from its file, and
 * {@code CLUSTER FAILOVER TAKEOVER} keeps an epoch that is the highest known: promoted, it would have no newer claim than the primary before it.
 * Soft state of one leader.
 */
public final class ConfigEpochs {
    /** Until then every node has heard of an epoch that one of them took. */
    private static final long TURN_MILLIS = 2_000;
    /** Longer, so that another one is tried first. */
    private static final long NEXT_TURN_MILLIS = 3_000;

    /** So long a claim has to be the highest before somebody outranks it: while slots move, it often changes. */
    private static final long STANDING_MILLIS = 1_000;

    /** A node that is to take a higher epoch, for others to hear of. */
    private record Turn(NodeId helper, long sinceNanos) {}

    private final Map<String, Set<Long>> idleClaims = new HashMap<>();
    private final Map<String, Long> serving = new HashMap<>();
    /** Shards that slots are moving from, by the shard they are moving to. */
    private final Map<String, Set<String>> sources = new HashMap<>();

    private final Set<String> contested = new TreeSet<>();
    /** Config epochs of primaries that had the highest they had heard of when they were to take a higher one. */
    private final Map<String, Long> highest = new HashMap<>();

    /** Nodes that were told to take a higher epoch, and have not answered. */
    private final Set<NodeId> ordered = new HashSet<>();

    private final LingeringClaims lingering = new LingeringClaims();
    private final ForgottenOwners forgotten;

    private long highestClaim;
    private long highestClaimNanos;
    /** Some node that claims nothing has a higher epoch than this. */
    private long outranked;
    /** Replicas that have the highest claim's epoch themselves, so that they cannot take a higher one. */
    private final Set<NodeId> level = new HashSet<>();

    private Optional<Turn> turn = Optional.empty();

    ConfigEpochs(ForgottenOwners forgotten) {
        this.forgotten = forgotten;
    }

    /** Looks at the operations anew. */
    void note(Operations operations) {
        sources.clear();
        operations.windows().map(MoveWindow::move).forEach(move -> sources.computeIfAbsent(
                        move.to(), to -> new HashSet<>())
                .add(move.from()));
    }

    /** Looks at a shard anew. */
    void note(ShardView view, Moment now) {
        String shard = view.shard().id();
        Set<Long> idle = new Rivals(view).idleClaims();
        idle.forEach(claim -> noteClaim(claim, now));
        if (idle.isEmpty()) {
            idleClaims.remove(shard);
        } else {
            idleClaims.put(shard, idle);
        }
        if (view.primary().isUpAs(NodeRole.PRIMARY)) {
            serving.put(shard, epochOf(view));
            noteClaim(epochOf(view), now);
        } else {
            serving.remove(shard);
        }
        lingering.note(view, now);
        if (toPass(view).isPresent()) {
            contested.add(shard);
        } else {
            contested.remove(shard);
        }
    }

    private void noteClaim(long epoch, Moment now) {
        if (epoch > highestClaim) {
            highestClaim = epoch;
            highestClaimNanos = now.nanos();
            level.clear();
        }
    }

    /** The highest epoch with which slots are claimed, while no other node is known to have a higher one; empty otherwise. */
    public OptionalLong toOutrank(Moment now) {
        return highestClaim > outranked && now.millisSince(highestClaimNanos) >= STANDING_MILLIS
                ? OptionalLong.of(highestClaim)
                : OptionalLong.empty();
    }

    /** The same, however long it has been the highest, and as long as some nodes may not have heard of a higher one. */
    public OptionalLong highestClaim(Moment now) {
        boolean heard = turn.filter(last -> now.millisSince(last.sinceNanos) < TURN_MILLIS)
                .isEmpty();
        return highestClaim > outranked || !heard ? OptionalLong.of(highestClaim) : OptionalLong.empty();
    }

    /** A node has taken a higher epoch than this, or has it already. */
    public void isOutranked(long epoch) {
        outranked = Math.max(outranked, epoch);
    }

    /** A node was to take a higher epoch than this, and has the highest it knows of. */
    public void isLevel(NodeId node, long epoch) {
        if (epoch == highestClaim) {
            level.add(node);
        }
    }

    /** Whether the node could not take a higher epoch than the highest claim's. */
    public boolean isLevel(NodeId node) {
        return level.contains(node);
    }

    /** Whether any node could not. */
    public boolean isAnyLevel() {
        return !level.isEmpty();
    }

    /** The epoch that the shard's primary has to go beyond; empty when it need not, and while it does not serve. */
    public OptionalLong toPass(ShardView view) {
        OptionalLong claim = claimToPass(view);
        return claim.isPresent() || !view.primary().isUpAs(NodeRole.PRIMARY)
                ? claim
                : forgotten.epochToPass(view.primary().id(), epochOf(view));
    }

    private OptionalLong claimToPass(ShardView view) {
        OptionalLong claimed = new Rivals(view).epochToPass();
        OptionalLong rival = claimed.isPresent() ? claimed : lingering.toPass(view);
        if (rival.isPresent() || idleClaims.isEmpty() || !view.primary().isUpAs(NodeRole.PRIMARY)) {
            return rival;
        }
        long own = epochOf(view);
        return isClaimedIdly(view.shard().id(), own)
                ? OptionalLong.of(own)
                : sources.getOrDefault(view.shard().id(), Set.of()).stream()
                        .flatMap(source -> idleClaims.getOrDefault(source, Set.of()).stream())
                        .mapToLong(Long::longValue)
                        .filter(claim -> claim >= own)
                        .max();
    }

    /** Whether the shard's primary could lose its slots to a node if it knew it: by that one's claim, or by what others remember of it. */
    public boolean isDangerous(ShardView view, NodeId node) {
        return new Rivals(view).isRival(node) || lingering.isUnpassed(view, node);
    }

    private static long epochOf(ShardView view) {
        return view.primary().view().map(NodeView::configEpoch).orElse(0L);
    }

    /** Whether a node of a shard claims slots, and another one, of whatever shard, does so with the same epoch, rightly or not. */
    public boolean isShared(ShardView view, NodeSight node) {
        OptionalLong claim = new Rivals(view).claimOf(node);
        if (claim.isEmpty()) {
            return false;
        }
        String shard = view.shard().id();
        long epoch = claim.getAsLong();
        return view.nodes()
                        .filter(other -> !other.id().equals(node.id()))
                        .anyMatch(other -> new Rivals(view).claimOf(other).equals(claim))
                || isClaimedIdly(shard, epoch)
                || serving.entrySet().stream()
                        .anyMatch(other -> !other.getKey().equals(shard) && other.getValue() == epoch);
    }

    private boolean isClaimedIdly(String shard, long epoch) {
        return idleClaims.entrySet().stream()
                .anyMatch(claims ->
                        !claims.getKey().equals(shard) && claims.getValue().contains(epoch));
    }

    /** A node is being told to take a higher epoch. */
    public void isOrdered(NodeId node) {
        ordered.add(node);
    }

    /** The node has said what became of that. */
    public void isAnswered(NodeId node) {
        ordered.remove(node);
    }

    /** Whether a node may have a higher epoch than it last said: it was told to take one and has not answered. */
    public boolean mayHaveRisen(NodeId node) {
        return ordered.contains(node);
    }

    /** The shard's primary was ordered to take a higher epoch than this, and could not. */
    public void isHighest(String shard, long epoch) {
        highest.put(shard, epoch);
    }

    /** Whether the shard's primary needs others to take a higher epoch first. */
    public boolean needsHelp(ShardView view) {
        return toPass(view).isPresent() && highest.getOrDefault(view.shard().id(), -1L) == epochOf(view);
    }

    /**
     * Lets one node at a time help. Two that took a higher epoch in the same moment would have the same one, and keep it when they
     * are promoted one after the other: the first could win against the second.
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

    /** Shards whose primary needs a higher epoch: hardly ever any. */
    public Set<String> contested() {
        return contested;
    }
}
