package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.plan.SlotPlanner;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardReassigned;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardRecovered;
import io.slotkeeper.core.raftlog.LayoutRecord.SlotsTaken;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reassigns the slots of a lost shard to other shards, by policy or at the operator's request.
 *
 * <pre>
 * shard   condition                                       action
 * active  all its agents have reported for afterMillis    reassign its slots by the hash ring;
 *         that their processes are down                   the shard becomes lost
 * active  its primary owns the slots reassigned to it     record that they are taken
 * lost    its primary is up, owns no slots, and holds     delete those keys
 *         partially imported keys
 * lost    its primary is up and owns no slots             the shard becomes active, without slots
 * </pre>
 *
 * <p>The policy relies only on reports from live agents, because nodes with silent agents may still be serving in a
 * partition. The operator may know that their hosts are lost for good.
 *
 * <p>The nodes of a lost shard get no lease. A node that comes back therefore stays fenced until it has learned the new
 * owners.
 */
public final class LostShards {
    private static final long PURGE_MILLIS = 1000;

    private static final long PROBE_MILLIS = 500;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final Leases leases;
    private final Map<String, Long> probedNanos = new HashMap<>();
    private final Map<String, Long> downSince = new HashMap<>();

    /** The shards whose primary has a pending command to delete imported keys. */
    private final Set<String> purging = new HashSet<>();

    public LostShards(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.leases = leases;
        this.context = context;
        this.dispatcher = dispatcher;
    }

    public void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        if (shard.state() == ShardState.LOST) {
            recover(view);
        } else if (shard.state() == ShardState.ACTIVE) {
            recordTakenSlots(view);
            reassignWhenDue(view);
            probeSilent(view);
        } else {
            downSince.remove(shard.id());
        }
    }

    private void recover(ShardView view) {
        boolean back = view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().reports(v -> v.slots().isEmpty());
        if (!back) {
            return;
        }
        Optional<OpenSlotGroup> staleImport = view.primary().reportedState().stream()
                .flatMap(v -> v.anomalies().openSlots().stream())
                .filter(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING)
                .findFirst();
        if (staleImport.isPresent()) {
            purge(view, staleImport.get());
        } else {
            context.propose(new ShardRecovered(view.shard().id(), context.now().epochMillis()));
        }
    }

    /** Deletes the keys that the shard was importing when it was lost, because they are stale by now. */
    private void purge(ShardView view, OpenSlotGroup staleImport) {
        Shard shard = view.shard();
        Optional<Permit<Facts.Purge>> permit =
                view.evidence().purge(staleImport.slots()).permit();
        if (permit.isPresent() && purging.add(shard.id())) {
            PermittedCommand purge =
                    PermittedCommands.purge(permit.get(), staleImport.slots(), staleImport.peer(), PURGE_MILLIS);
            dispatcher.send(
                    SlotRepair.PURGE_LOST_SHARD,
                    RepairIntent.onPrimary(shard, purge),
                    ended -> purging.remove(shard.id()));
        }
    }

    private void recordTakenSlots(ShardView view) {
        SlotSet untaken = context.state().unclaimedSlots(view.shard().id());
        boolean owns = view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary()
                        .reportedState()
                        .map(ReportedNodeState::slots)
                        .filter(slots -> slots.containsAll(untaken))
                        .isPresent();
        if (!untaken.isEmpty() && owns) {
            context.propose(new SlotsTaken(view.shard().id()));
        }
    }

    private void reassignWhenDue(ShardView view) {
        Shard shard = view.shard();
        Policies policies = context.options().policies();
        boolean due =
                (policies.shardLoss().reassign() || policies.disposableData().includes(shard.id()))
                        && !shard.isStandalone()
                        && !shard.slots().isEmpty()
                        && view.nodes().allMatch(ObservedNode::isDown)
                        && !context.state().maintenance().isPaused(shard.id());
        if (!due) {
            downSince.remove(shard.id());
            return;
        }
        long since = downSince.computeIfAbsent(shard.id(), id -> context.now().nanos());
        if (context.now().millisSince(since)
                >= context.options().policies().shardLoss().afterMillis()) {
            reassign(shard);
        }
    }

    /**
     * Probes replicas whose agents are silent. Whether they still hold the data matters if the primary may have lost
     * it.
     */
    private void probeSilent(ShardView view) {
        boolean primaryHealthy = view.primary().isUp()
                && view.primary()
                        .reportedState()
                        .filter(ReportedNodeState::fullSyncBlocked)
                        .isEmpty();
        if (primaryHealthy || view.replicas().stream().noneMatch(ObservedNode::agentLost)) {
            probedNanos.remove(view.shard().id());
            return;
        }
        Long last = probedNanos.get(view.shard().id());
        if (last == null || context.now().millisSince(last) >= PROBE_MILLIS) {
            probedNanos.put(view.shard().id(), context.now().nanos());
            view.replicas().stream()
                    .filter(ObservedNode::agentLost)
                    .forEach(replica -> SilentNodeProbe.start(context, view, replica));
        }
    }

    /**
     * Builds the record that reassigns a shard's slots, for an operator who knows that the shard's data is lost for
     * good.
     *
     * @throws RefusedException if a node of the shard may still hold the data, or no other shard can take the slots
     */
    public ShardReassigned reassignment(Shard shard) {
        String id = shard.id();
        if (shard.isStandalone()) {
            throw new RefusedException(
                    RefusalCode.NO_SLOTS, "group " + id + " runs without cluster mode, so it has no slots to reassign");
        }
        if (shard.slots().isEmpty()) {
            throw new RefusedException(
                    RefusalCode.NOTHING_TO_DO,
                    "shard " + id + " has no slots to reassign; to remove it, run `slotkeeper remove-shard " + id
                            + "`");
        }
        if (shard.state() != ShardState.ACTIVE) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "shard " + id + " is " + shard.state().label() + "; try again in a moment");
        }
        ShardView view = context.view(shard);
        Optional<ObservedNode> alive =
                view.nodes().filter(node -> !node.isPresumedDead()).findFirst();
        if (alive.isPresent()) {
            throw new RefusedException(
                    RefusalCode.NODE_ALIVE,
                    alive.get().name() + " is not known to be down and may still hold the keys of shard " + id
                            + "; run `slotkeeper failover " + id
                            + "` to promote a surviving replica, or stop the node if its data is not needed");
        }
        if (view.primary().agentLost() && !leases.isExpired(shard.primary())) {
            throw new RefusedException(
                    RefusalCode.PRIMARY_NOT_FENCED,
                    "the lease of primary " + view.primary().name() + " has not expired yet; try again in a second");
        }
        SortedMap<String, SlotSet> targets = targets(shard)
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.LAST_SHARD,
                        "no other shard is serving, so none can take the slots of shard " + id
                                + "; create one from new nodes with `slotkeeper add-shard`, then try again"));
        return new ShardReassigned(id, shard.epoch(), targets, context.now().epochMillis());
    }

    private void reassign(Shard shard) {
        // If no other shard is serving, keep waiting. The findings in the status report that.
        targets(shard)
                .ifPresent(targets -> context.propose(new ShardReassigned(
                        shard.id(), shard.epoch(), targets, context.now().epochMillis())));
    }

    private Optional<SortedMap<String, SlotSet>> targets(Shard shard) {
        SortedMap<String, SlotSet> targets = new TreeMap<>();
        try {
            SlotPlanner.reassign(context.state().map(), shard.id(), Placement.RING, servingShardWeights())
                    .moves()
                    .forEach(move -> targets.merge(move.to(), move.slots(), SlotSet::union));
        } catch (PlanRefusedException noTargetLeft) {
            return Optional.empty();
        }
        ownedByOtherShards(shard).forEach((holder, held) -> {
            targets.replaceAll((target, slots) -> slots.minus(held));
            targets.merge(holder, held, SlotSet::union);
        });
        targets.values().removeIf(SlotSet::isEmpty);
        return Optional.of(targets);
    }

    /**
     * Returns the lost shard's slots that other shards already own. They were migrated manually with their keys, and
     * the slot map has yet to follow, so they stay where they are.
     */
    private SortedMap<String, SlotSet> ownedByOtherShards(Shard lost) {
        SortedMap<String, SlotSet> held = new TreeMap<>();
        for (Shard other : context.state().map().shards()) {
            ObservedNode primary = context.observed(other.primary());
            if (other.state() == ShardState.ACTIVE
                    && !other.id().equals(lost.id())
                    && primary.isUpAs(NodeRole.PRIMARY)) {
                SlotSet slots = primary.reportedState().orElseThrow().slots().intersect(lost.slots());
                if (!slots.isEmpty()) {
                    held.put(other.id(), slots);
                }
            }
        }
        return held;
    }

    /** Returns the placement weights: 1 for a serving shard, and 0 for any other, which then receives no slots. */
    private Map<String, Double> servingShardWeights() {
        Map<String, Double> weights = new HashMap<>();
        for (Shard other : context.state().map().shards()) {
            boolean serves = other.state() == ShardState.ACTIVE
                    && context.observed(other.primary()).isUpAs(NodeRole.PRIMARY);
            weights.put(other.id(), serves ? 1.0 : 0.0);
        }
        return weights;
    }
}
