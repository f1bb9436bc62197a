package io.slotkeeper.core.observation;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the slot claims of all nodes with the Raft log. Redis resolves conflicting claims by config epoch, and the
 * losing node deletes its keys. A primary therefore needs a higher config epoch in these cases:
 *
 * <pre>
 * situation                                   other epoch     risk
 * a former primary claims the shard's slots   same or higher  it wins as soon as the two nodes meet
 * it withdrew that claim in the last 5 s      same or higher  other nodes still hold the claim, and send
 *                                                             it to the primary in an UPDATE message
 * a non-serving node claims the slots of      same            when it returns, one of the two nodes
 * another shard                                               takes the next epoch
 * a non-serving node claims slots that are    same or higher  it takes the slots from their new owner
 * migrating to this shard
 * another primary has forgotten this primary  same or higher  see {@link ForgottenOwners}
 * </pre>
 *
 * <p>Two serving primaries with the same config epoch resolve the collision themselves.
 *
 * <p>The {@link SlotClaim}s of the queried shard are computed on demand from its current view. The claims of other
 * shards come from an index that {@link #update} maintains, so that a step of the control loop does not scan the whole
 * cluster for every node. This is in-memory state of one leadership.
 */
public final class ClaimTable {
    /**
     * How long other nodes may still hold a withdrawn claim. A node does not announce that it has given up slots. After
     * this time it replicates from its successor, and all nodes know that.
     */
    private static final long LINGER_MILLIS = 5000;

    /** How a slot migration affects the claim of a node in the source shard. */
    public enum MigrationState {
        NONE,
        /**
         * The Raft log has assigned claimed slots to another shard. The node redirects clients to the migrated keys.
         */
        HANDED_OVER,
        /**
         * The Raft log has reassigned slots after a bulk copy, or may do so at any moment. Any write that the node
         * accepts would be lost.
         */
        SWITCHING
    }

    /** The last claim of a former primary, which other nodes may still hold. */
    private record Lingering(long configEpoch, long lastSeenNanos) {}

    private final ClusterModel model;
    private final ForgottenOwners forgotten = new ForgottenOwners();
    private final Map<NodeId, Lingering> lingering = new HashMap<>();

    /** The config epoch of each primary that is up, by shard ID. */
    private final Map<String, Long> servingEpochs = new HashMap<>();

    /** The claims of non-serving nodes, by shard ID. A healthy shard has no entry. */
    private final Map<String, List<SlotClaim>> nonServingClaims = new HashMap<>();

    private final Set<String> contestedShards = new TreeSet<>();

    ClaimTable(ClusterModel model) {
        this.model = model;
    }

    /** Returns the config epoch in the node's last report, or 0 if there is no report. */
    public static long epochOf(ObservedNode node) {
        return node.reportedState().map(ReportedNodeState::configEpoch).orElse(0L);
    }

    /** Replaces the indexed claims of a shard. */
    public void update(ShardView view) {
        String shard = view.shard().id();
        forgotten.update(view, model.state().map().nodeCount(), model.now());
        List<SlotClaim> nonServing = nonServingClaimsOf(view);
        if (nonServing.isEmpty()) {
            nonServingClaims.remove(shard);
        } else {
            nonServingClaims.put(shard, nonServing);
            nonServing.forEach(claim -> model.configEpochs().onClaim(claim.configEpoch(), model.now()));
        }
        if (view.primary().isUpAs(NodeRole.PRIMARY)) {
            servingEpochs.put(shard, epochOf(view.primary()));
            model.configEpochs().onClaim(epochOf(view.primary()), model.now());
        } else {
            servingEpochs.remove(shard);
        }
        updateLingering(view);
        if (epochToExceed(view, nonServing).isPresent()) {
            contestedShards.add(shard);
        } else {
            contestedShards.remove(shard);
        }
    }

    private static List<SlotClaim> nonServingClaimsOf(ShardView view) {
        if (view.primary().isUp()
                && !view.anyReplica(replica -> SlotClaim.of(view, replica).isPresent())) {
            return List.of();
        }
        return view.nodes()
                .flatMap(node -> SlotClaim.of(view, node).stream())
                .filter(claim -> claim.status() != SlotClaim.Status.SERVING)
                .toList();
    }

    private void updateLingering(ShardView view) {
        if (!lingering.isEmpty()) {
            lingering.values().removeIf(claim -> model.now().millisSince(claim.lastSeenNanos) > LINGER_MILLIS);
        }
        boolean hasWitnesses = !view.isOnlyShard() || view.replicas().size() > 1;
        for (ObservedNode node : view.replicas()) {
            if (hasWitnesses && node.isUpAs(NodeRole.PRIMARY)) {
                if (SlotClaim.of(view, node).isPresent()) {
                    lingering.put(
                            node.id(), new Lingering(epochOf(node), model.now().nanos()));
                } else {
                    // Other nodes apply any later config epoch of this node to the slots that it used to claim.
                    lingering.computeIfPresent(node.id(), (id, old) -> new Lingering(epochOf(node), old.lastSeenNanos));
                }
            }
        }
    }

    /** Finds the primaries that other primaries have forgotten. */
    void findForgottenOwners() {
        forgotten.find(model);
    }

    boolean isForgotten(NodeId primary) {
        return forgotten.contains(primary);
    }

    /** Returns the shards whose primary needed a higher config epoch at their last update. Almost always empty. */
    public Set<String> contestedShards() {
        return contestedShards;
    }

    /**
     * Returns the config epoch that the shard's primary must exceed. Empty if there is none, or if the primary is not
     * up.
     */
    public OptionalLong epochToExceed(ShardView view) {
        return epochToExceed(view, nonServingClaimsOf(view));
    }

    private OptionalLong epochToExceed(ShardView view, List<SlotClaim> nonServing) {
        if (!view.primary().isUpAs(NodeRole.PRIMARY)) {
            return OptionalLong.empty();
        }
        long own = epochOf(view.primary());
        OptionalLong epoch = ofFormerPrimaries(view, nonServing);
        if (epoch.isEmpty() && !nonServingClaims.isEmpty()) {
            epoch = ofOtherShards(view.shard().id(), own);
        }
        return epoch.isPresent()
                ? epoch
                : forgotten.epochToExceed(view.primary().id(), own);
    }

    private OptionalLong ofFormerPrimaries(ShardView view, List<SlotClaim> nonServing) {
        if ((nonServing.isEmpty() && lingering.isEmpty()) || !isServed(view)) {
            return OptionalLong.empty();
        }
        OptionalLong claimed = nonServing.stream()
                .filter(SlotClaim::canWin)
                .mapToLong(SlotClaim::configEpoch)
                .max();
        return claimed.isPresent()
                ? claimed
                : view.replicas().stream()
                        .filter(replica -> canWinByLingering(view, replica.id()))
                        .mapToLong(replica -> lingering.get(replica.id()).configEpoch)
                        .max();
    }

    private OptionalLong ofOtherShards(String shard, long own) {
        return isNonServingEpochElsewhere(shard, own)
                ? OptionalLong.of(own)
                : migrations()
                        .map(SlotBatch::move)
                        .filter(move -> move.to().equals(shard))
                        .flatMap(move -> nonServingClaims.getOrDefault(move.from(), List.of()).stream())
                        .mapToLong(SlotClaim::configEpoch)
                        .filter(epoch -> epoch >= own)
                        .max();
    }

    private static boolean isServed(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE
                && view.primary().isUp()
                && SlotClaim.of(view, view.primary()).isPresent();
    }

    private boolean canWinByLingering(ShardView view, NodeId node) {
        Lingering claim = lingering.get(node);
        return claim != null
                && !view.primary().id().equals(node)
                && isServed(view)
                && claim.configEpoch >= epochOf(view.primary());
    }

    /**
     * Returns whether the shard's primary could lose its slots if it met the given node. This is assumed for a replica
     * whose agent is lost and has never reported the node's state.
     */
    public boolean couldTakeSlots(ShardView view, NodeId node) {
        return view.anyReplica(replica -> replica.id().equals(node) && mayWin(view, replica))
                || canWinByLingering(view, node);
    }

    private static boolean mayWin(ShardView view, ObservedNode replica) {
        return replica.reportedState().isEmpty()
                ? replica.agentLost()
                : SlotClaim.of(view, replica)
                        .filter(claim -> claim.canWin() || claim.status() == SlotClaim.Status.STALE_RUNNING)
                        .isPresent();
    }

    /** Returns whether the node claims slots with the same config epoch as another node of any shard. */
    public boolean sharesEpoch(ShardView view, ObservedNode node) {
        if (SlotClaim.of(view, node).isEmpty()) {
            return false;
        }
        String shard = view.shard().id();
        long epoch = epochOf(node);
        return view.anyNode(other -> !other.id().equals(node.id())
                        && epochOf(other) == epoch
                        && SlotClaim.of(view, other).isPresent())
                || isNonServingEpochElsewhere(shard, epoch)
                || servingEpochs.entrySet().stream()
                        .anyMatch(other -> !other.getKey().equals(shard) && other.getValue() == epoch);
    }

    private boolean isNonServingEpochElsewhere(String shard, long epoch) {
        for (Map.Entry<String, List<SlotClaim>> other : nonServingClaims.entrySet()) {
            for (SlotClaim claim : other.getValue()) {
                if (claim.configEpoch() == epoch && !other.getKey().equals(shard)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the migration state of a node of the shard that claims the given slots. */
    public MigrationState migrationState(Shard shard, SlotSet claimed) {
        MigrationState state = MigrationState.NONE;
        for (SlotBatch batch : migrations().toList()) {
            if (batch.move().from().equals(shard.id())) {
                boolean given =
                        !batch.isOpen() && claimed.intersects(batch.move().slots());
                if (batch.state() == SlotBatch.State.SWITCHED ? given : model.isInCutover(shard.id())) {
                    return MigrationState.SWITCHING;
                }
                state = given ? MigrationState.HANDED_OVER : state;
            }
        }
        return state;
    }

    private Stream<SlotBatch> migrations() {
        return model.state().operations().batches();
    }

    /**
     * Returns the claimed slots that belong to another shard, both in the slot map and according to that shard's
     * primary. The claimant found keys of these slots in its RDB, or inherited the claim from a former primary that
     * did.
     *
     * @param owners selects the primaries whose slots count
     */
    public SlotSet foreignSlots(Shard shard, SlotSet claimed, Predicate<ObservedNode> owners) {
        if (shard.slots().containsAll(claimed)) {
            return SlotSet.empty();
        }
        SlotSet owned = SlotSet.empty();
        for (Shard other : model.state().map().shards()) {
            ObservedNode owner = model.observed(other.primary());
            if (owner.reportedState().isPresent() && owners.test(owner)) {
                owned = owned.union(owner.reportedState().get().slots().intersect(other.slots()));
            }
        }
        return owned.intersect(claimed).minus(shard.slots());
    }

    /**
     * Returns whether a node of the shard may take a higher config epoch. The node must not win slots of another shard,
     * because the primary of that shard would delete their keys.
     */
    public boolean mayRaiseEpoch(Shard shard, SlotSet claimed) {
        return migrationState(shard, claimed) == MigrationState.NONE
                && foreignSlots(shard, claimed, owner -> true).isEmpty();
    }
}
