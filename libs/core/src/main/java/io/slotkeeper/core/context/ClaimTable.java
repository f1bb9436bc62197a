package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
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
 * The slot claims of all nodes, compared with the log. Redis settles conflicting claims by config epoch and the loser deletes its keys, so a primary
 * needs a higher epoch in these cases:
 *
 * <pre>
 * another claim                                            its epoch        risk
 * a former primary claims slots of the shard               same or higher   it wins as soon as the two meet
 * it has withdrawn that claim in the last 5 s              same or higher   other nodes keep the claim, and correct the primary with it
 * a node that does not serve claims another shard's slots  same             on its return one of the two takes the next epoch
 * such a node claims slots that migrate to this shard      same or higher   it takes them from their new owner
 * a primary has forgotten this one                         same or higher   see {@link ForgottenOwners}
 * </pre>
 *
 * <p>Two serving primaries with the same epoch resolve that themselves.
 *
 * <p>The {@link SlotClaim}s of the shard in question are computed on demand from its view of this step. Those of other shards are read from an index
 * that {@link #update} maintains, so a step does not scan the cluster for every node. Soft state of one leader.
 */
public final class ClaimTable {
    /** A node does not announce that it has given up slots. After this time it follows its successor, and all nodes know that. */
    private static final long LINGER_MILLIS = 5000;

    /** How a migration affects the claim of a node of the source shard. */
    public enum MigrationState {
        NONE,
        /** The log has given slots that the node claims to another shard. The node redirects clients to the migrated keys. */
        HANDED_OVER,
        /** The log has given slots away after a bulk transfer, or may do so at any moment. A write that the node accepts would be lost. */
        SWITCHING
    }

    /** The last claim of a former primary, which other nodes may still believe. */
    private record Lingering(long configEpoch, long lastSeenNanos) {}

    private final ClusterModel model;
    private final ForgottenOwners forgotten = new ForgottenOwners();
    private final Map<NodeId, Lingering> lingering = new HashMap<>();

    /** By shard, the config epoch of its primary, if that is up. */
    private final Map<String, Long> servingEpochs = new HashMap<>();

    /** By shard, all other claims. A healthy shard has no entry. */
    private final Map<String, List<SlotClaim>> idleClaims = new HashMap<>();

    private final Set<String> contested = new TreeSet<>();

    ClaimTable(ClusterModel model) {
        this.model = model;
    }

    /** The config epoch in the node's last heartbeat; 0 if there is none. */
    public static long epochOf(NodeSight node) {
        return node.view().map(NodeView::configEpoch).orElse(0L);
    }

    /** Replaces the rows of a shard. */
    public void update(ShardView view) {
        String shard = view.shard().id();
        forgotten.note(view, model.state().map().nodeCount(), model.now());
        List<SlotClaim> idle = idleClaimsOf(view);
        if (idle.isEmpty()) {
            idleClaims.remove(shard);
        } else {
            idleClaims.put(shard, idle);
            idle.forEach(claim -> model.configEpochs().onClaim(claim.configEpoch(), model.now()));
        }
        if (view.primary().isUpAs(NodeRole.PRIMARY)) {
            servingEpochs.put(shard, epochOf(view.primary()));
            model.configEpochs().onClaim(epochOf(view.primary()), model.now());
        } else {
            servingEpochs.remove(shard);
        }
        updateLingering(view);
        if (epochToPass(view, idle).isPresent()) {
            contested.add(shard);
        } else {
            contested.remove(shard);
        }
    }

    private static List<SlotClaim> idleClaimsOf(ShardView view) {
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
        boolean hasWitnesses = !view.alone() || view.replicas().size() > 1;
        for (NodeSight node : view.replicas()) {
            if (hasWitnesses && node.isUpAs(NodeRole.PRIMARY)) {
                if (SlotClaim.of(view, node).isPresent()) {
                    lingering.put(
                            node.id(), new Lingering(epochOf(node), model.now().nanos()));
                } else {
                    // Other nodes apply an epoch that it takes later to the slots that it had.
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

    /** The shards whose primary needed a higher epoch at their last update; almost always none. */
    public Set<String> contested() {
        return contested;
    }

    /** The epoch that the shard's primary has to exceed; empty if there is none, or if the primary is not up. */
    public OptionalLong epochToPass(ShardView view) {
        return epochToPass(view, idleClaimsOf(view));
    }

    private OptionalLong epochToPass(ShardView view, List<SlotClaim> idle) {
        if (!view.primary().isUpAs(NodeRole.PRIMARY)) {
            return OptionalLong.empty();
        }
        long own = epochOf(view.primary());
        OptionalLong epoch = ofFormerPrimaries(view, idle);
        if (epoch.isEmpty() && !idleClaims.isEmpty()) {
            epoch = ofOtherShards(view.shard().id(), own);
        }
        return epoch.isPresent() ? epoch : forgotten.epochToPass(view.primary().id(), own);
    }

    private OptionalLong ofFormerPrimaries(ShardView view, List<SlotClaim> idle) {
        if ((idle.isEmpty() && lingering.isEmpty()) || !isServed(view)) {
            return OptionalLong.empty();
        }
        OptionalLong claimed = idle.stream()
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
        return isIdleEpochElsewhere(shard, own)
                ? OptionalLong.of(own)
                : migrations()
                        .map(MoveWindow::move)
                        .filter(move -> move.to().equals(shard))
                        .flatMap(move -> idleClaims.getOrDefault(move.from(), List.of()).stream())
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

    /** Whether the shard's primary could lose its slots if it met the node. That is assumed of a lost replica that has sent no heartbeat. */
    public boolean isDangerous(ShardView view, NodeId node) {
        return view.anyReplica(replica -> replica.id().equals(node) && mayWin(view, replica))
                || canWinByLingering(view, node);
    }

    private static boolean mayWin(ShardView view, NodeSight replica) {
        return replica.view().isEmpty()
                ? replica.agentLost()
                : SlotClaim.of(view, replica)
                        .filter(claim -> claim.canWin() || claim.status() == SlotClaim.Status.STALE_RUNNING)
                        .isPresent();
    }

    /** Whether a node of the shard claims slots with the same epoch as another node of any shard. */
    public boolean sharesEpoch(ShardView view, NodeSight node) {
        if (SlotClaim.of(view, node).isEmpty()) {
            return false;
        }
        String shard = view.shard().id();
        long epoch = epochOf(node);
        return view.anyNode(other -> !other.id().equals(node.id())
                        && epochOf(other) == epoch
                        && SlotClaim.of(view, other).isPresent())
                || isIdleEpochElsewhere(shard, epoch)
                || servingEpochs.entrySet().stream()
                        .anyMatch(other -> !other.getKey().equals(shard) && other.getValue() == epoch);
    }

    private boolean isIdleEpochElsewhere(String shard, long epoch) {
        return idleClaims.entrySet().stream()
                .filter(other -> !other.getKey().equals(shard))
                .flatMap(other -> other.getValue().stream())
                .anyMatch(claim -> claim.configEpoch() == epoch);
    }

    /** The migration state of a node of the shard that claims these slots. */
    public MigrationState migrationState(Shard shard, SlotSet claimed) {
        MigrationState state = MigrationState.NONE;
        for (MoveWindow batch : migrations().toList()) {
            if (batch.move().from().equals(shard.id())) {
                boolean given =
                        !batch.isOpen() && claimed.intersects(batch.move().slots());
                if (batch.state() == MoveWindow.State.SWITCHED ? given : model.isHandingOver(shard.id())) {
                    return MigrationState.SWITCHING;
                }
                state = given ? MigrationState.HANDED_OVER : state;
            }
        }
        return state;
    }

    private Stream<MoveWindow> migrations() {
        return model.state().operations().windows();
    }

    /**
     * The claimed slots that belong to another shard, both in the slot map and according to that shard's primary. The claimant has found their keys
     * in its RDB, or has inherited the claim from a former primary that did.
     *
     * @param owners selects the primaries whose slots count
     */
    public SlotSet foreignSlots(Shard shard, SlotSet claimed, Predicate<NodeSight> owners) {
        if (shard.slots().containsAll(claimed)) {
            return SlotSet.empty();
        }
        SlotSet owned = SlotSet.empty();
        for (Shard other : model.state().map().shards()) {
            NodeSight owner = model.sight(other.primary());
            if (owner.view().isPresent() && owners.test(owner)) {
                owned = owned.union(owner.view().get().slots().intersect(other.slots()));
            }
        }
        return owned.intersect(claimed).minus(shard.slots());
    }

    /** Whether a node of the shard may take a higher epoch. It must not win slots of another shard, whose primary would delete their keys. */
    public boolean mayRaiseEpoch(Shard shard, SlotSet claimed) {
        return migrationState(shard, claimed) == MigrationState.NONE
                && foreignSlots(shard, claimed, owner -> true).isEmpty();
    }
}
