package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.plan.Ownership;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.raftlog.ForeignChangeHandled;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects slots that were migrated outside Slotkeeper, and updates the slot map to match.
 *
 * <p>The map follows under every policy: the new owner has the keys and accepts writes, so returning the slots without
 * their keys would lose data. Under {@link ForeignChangePolicy#REVERT}, an operation then migrates the slots back.
 *
 * <p>The map is updated when all of these conditions hold:
 *
 * <ul>
 *   <li>All shards are active, and all primaries are up and agree on the owner of every slot.
 *   <li>No changed slot is in the IMPORTING or MIGRATING state, or is being migrated by an operation.
 *   <li>No shard that has gained or lost slots is in a maintenance pause.
 *   <li>This state has been stable for {@link #SETTLED_MILLIS}.
 *   <li>The previous update was at least {@link #MIN_INTERVAL_MILLIS} ago.
 * </ul>
 *
 * <p>Slots that no node owns are repaired by a {@link RepairRule} instead.
 */
final class ExternalSlotChanges {
    static final long SETTLED_MILLIS = 3000;
    private static final long MIN_INTERVAL_MILLIS = 10_000;

    private final LoopContext context;
    private List<Shard> lastObserved = List.of();
    private long sinceNanos;
    private OptionalLong updatedNanos = OptionalLong.empty();

    ExternalSlotChanges(LoopContext context) {
        this.context = context;
    }

    void tick() {
        boolean differs = context.state().map().shards().stream()
                .anyMatch(shard -> context.reportedState(shard.primary())
                        .filter(nodeState -> !nodeState.slots().equals(shard.slots()))
                        .isPresent());
        List<Shard> observed = differs ? observeShards().orElse(List.of()) : List.of();
        if (!observed.equals(lastObserved)) {
            lastObserved = observed;
            sinceNanos = context.now().nanos();
        }
        boolean tooSoon =
                updatedNanos.isPresent() && context.now().millisSince(updatedNanos.getAsLong()) < MIN_INTERVAL_MILLIS;
        if (!observed.isEmpty() && !tooSoon && context.now().millisSince(sinceNanos) >= SETTLED_MILLIS) {
            follow(observed);
        }
    }

    private void follow(List<Shard> observed) {
        List<SlotMove> revertMoves = context.options().policies().foreignChange() == ForeignChangePolicy.REVERT
                ? revertMoves(observed)
                : List.of();
        String sentence = sentence(observed, !revertMoves.isEmpty());
        ManagementModeChanged follow = new ManagementModeChanged(
                context.state().map().version(),
                ManagementMode.IN_CHARGE,
                ManagementMode.IN_CHARGE,
                observed,
                new TreeMap<>(),
                new ManagementModeChanged.Reason("FOREIGN_CHANGE", sentence),
                context.now().epochMillis());
        List<OperationStarted> operations = revertMoves.isEmpty() ? List.of() : List.of(revert(revertMoves));
        if (context.propose(new ForeignChangeHandled(Optional.of(follow), operations))) {
            updatedNanos = OptionalLong.of(context.now().nanos());
            context.emit(new Effect.ReportEvent(Level.WARNING, "", "FOREIGN_CHANGE", sentence));
        }
    }

    /**
     * Plans the migrations that undo the change. Each slot goes to the shard that would have owned it after all
     * unfinished operations.
     */
    private List<SlotMove> revertMoves(List<Shard> observed) {
        Map<String, SlotSet> intendedOwners = intendedOwners();
        List<SlotMove> moves = new ArrayList<>();
        for (Shard holder : observed) {
            SlotSet gained = holder.slots().minus(slotsInMap(holder));
            intendedOwners.forEach((intendedOwner, owned) -> {
                SlotSet slots = gained.intersect(owned);
                if (!slots.isEmpty() && !holder.id().equals(intendedOwner)) {
                    moves.add(new SlotMove(slots, holder.id(), intendedOwner));
                }
            });
        }
        return moves;
    }

    private Map<String, SlotSet> intendedOwners() {
        Map<String, SlotSet> intendedOwners = new TreeMap<>();
        context.state().map().shards().forEach(shard -> intendedOwners.put(shard.id(), shard.slots()));
        context.state().operations().all().stream()
                .filter(Operation::isLive)
                .flatMap(operation -> operation.plan().moves().stream())
                .forEach(move -> {
                    intendedOwners.replaceAll((shard, slots) -> slots.minus(move.slots()));
                    intendedOwners.merge(move.to(), move.slots(), SlotSet::union);
                });
        return intendedOwners;
    }

    private OperationStarted revert(List<SlotMove> moves) {
        int slots = moves.stream().mapToInt(move -> move.slots().size()).sum();
        String text = "move back " + slots + (slots == 1 ? " slot that was" : " slots that were")
                + " migrated outside Slotkeeper.";
        return operation(context, 0, text, moves);
    }

    /**
     * Builds the record of an operation that migrates slots to the shards where they belong.
     *
     * @param index the operation's index, from 0, among the operations of one proposal
     */
    static OperationStarted operation(LoopContext context, int index, String text, List<SlotMove> moves) {
        return new OperationStarted(
                context.state().operations().nextId() + index,
                new OperationPlan(OperationKind.REVERT, "", text, moves),
                MoveSettings.DEFAULTS,
                context.now().epochMillis());
    }

    /**
     * Returns the shards with the slots that their primaries claim; empty if they match the slot map or have not
     * settled.
     */
    private Optional<List<Shard>> observeShards() {
        Map<NodeId, SlotSet> claims = new HashMap<>();
        List<ReportedNodeState> views = new ArrayList<>();
        List<Shard> shards = new ArrayList<>();
        for (Shard shard : context.state().map().shards()) {
            ObservedNode primary = context.observed(shard.primary());
            if (shard.state() != ShardState.ACTIVE || !primary.isUpAs(NodeRole.PRIMARY)) {
                return Optional.empty();
            }
            ReportedNodeState nodeState = primary.reportedState().orElseThrow();
            claims.put(primary.id(), nodeState.slots());
            views.add(nodeState);
            shards.add(shard.withSlots(nodeState.slots()));
        }
        SlotSet changed = changed(shards);
        SlotSet open = views.stream().map(v -> v.anomalies().open()).reduce(SlotSet.empty(), SlotSet::union);
        SlotSet claimed = claims.values().stream().reduce(SlotSet.empty(), SlotSet::union);
        boolean paused = shards.stream()
                .filter(shard -> !shard.slots().equals(slotsInMap(shard)))
                .anyMatch(shard -> context.state().maintenance().isPaused(shard.id()));
        boolean settled = !changed.isEmpty()
                && !paused
                && claimed.containsAll(Ownership.of(context.state().map()).covered())
                && !changed.intersects(context.movingSlots().union(open))
                && views.stream().allMatch(v -> v.viewDigest() == ViewDigest.of(claims));
        return settled ? Optional.of(shards) : Optional.empty();
    }

    /** Returns the slots whose owner differs from the slot map. */
    private SlotSet changed(List<Shard> shards) {
        return shards.stream()
                .map(shard -> shard.slots().minus(slotsInMap(shard)))
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    private String sentence(List<Shard> observed, boolean revert) {
        return observed.stream()
                .map(shard -> new Gain(shard, shard.slots().minus(slotsInMap(shard))))
                .filter(gain -> !gain.slots.isEmpty())
                .map(gain -> "slots " + gain.slots.abbreviated() + " to shard " + gain.shard.id())
                .collect(Collectors.joining(
                        ", ",
                        "A migration outside Slotkeeper has moved ",
                        ". " + (revert ? "Slotkeeper is moving them back." : "The slot map is updated to match.")));
    }

    private SlotSet slotsInMap(Shard shard) {
        return context.state().map().shard(shard.id()).orElseThrow().slots();
    }

    private record Gain(Shard shard, SlotSet slots) {}
}
