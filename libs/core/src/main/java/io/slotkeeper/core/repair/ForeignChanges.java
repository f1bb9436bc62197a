package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.context.LoopContext;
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
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.record.CustodyChanged;
import io.slotkeeper.core.record.ForeignChangeAnswered;
import io.slotkeeper.core.record.OperationStarted;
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
 *   <li>The previous update was at least {@link #PAUSE_MILLIS} ago.
 * </ul>
 *
 * <p>Slots that no node owns are repaired by a {@link RepairRule} instead.
 */
final class ForeignChanges {
    static final long SETTLED_MILLIS = 3000;
    private static final long PAUSE_MILLIS = 10_000;

    private final LoopContext context;
    private List<Shard> lastReading = List.of();
    private long sinceNanos;
    private OptionalLong followedNanos = OptionalLong.empty();

    ForeignChanges(LoopContext context) {
        this.context = context;
    }

    void tick() {
        boolean differs = context.state().map().shards().stream().anyMatch(shard -> context.view(shard)
                .primary()
                .view()
                .filter(view -> !view.slots().equals(shard.slots()))
                .isPresent());
        List<Shard> reading = differs ? read().orElse(List.of()) : List.of();
        if (!reading.equals(lastReading)) {
            lastReading = reading;
            sinceNanos = context.now().nanos();
        }
        boolean rests =
                followedNanos.isPresent() && context.now().millisSince(followedNanos.getAsLong()) < PAUSE_MILLIS;
        if (!reading.isEmpty() && !rests && context.now().millisSince(sinceNanos) >= SETTLED_MILLIS) {
            follow(reading);
        }
    }

    private void follow(List<Shard> reading) {
        List<SlotMove> back =
                context.options().policies().foreignChange() == ForeignChangePolicy.REVERT ? back(reading) : List.of();
        String sentence = sentence(reading, !back.isEmpty());
        CustodyChanged follow = new CustodyChanged(
                context.state().map().version(),
                Charge.IN_CHARGE,
                Charge.IN_CHARGE,
                reading,
                new TreeMap<>(),
                new CustodyChanged.Note("FOREIGN_CHANGE", sentence),
                context.now().epochMillis());
        List<OperationStarted> operations = back.isEmpty() ? List.of() : List.of(revert(back));
        if (context.propose(new ForeignChangeAnswered(Optional.of(follow), operations))) {
            followedNanos = OptionalLong.of(context.now().nanos());
            context.emit(new Effect.Note(Level.WARNING, "", "FOREIGN_CHANGE", sentence));
        }
    }

    /**
     * Plans the migrations that undo the change. Each slot goes to the shard that would have owned it after all
     * unfinished operations.
     */
    private List<SlotMove> back(List<Shard> reading) {
        Map<String, SlotSet> homes = homes();
        List<SlotMove> moves = new ArrayList<>();
        for (Shard holder : reading) {
            SlotSet gained = holder.slots().minus(before(holder));
            homes.forEach((home, owned) -> {
                SlotSet slots = gained.intersect(owned);
                if (!slots.isEmpty() && !holder.id().equals(home)) {
                    moves.add(new SlotMove(slots, holder.id(), home));
                }
            });
        }
        return moves;
    }

    private Map<String, SlotSet> homes() {
        Map<String, SlotSet> homes = new TreeMap<>();
        context.state().map().shards().forEach(shard -> homes.put(shard.id(), shard.slots()));
        context.state().operations().all().stream()
                .filter(Operation::isLive)
                .flatMap(operation -> operation.plan().moves().stream())
                .forEach(move -> {
                    homes.replaceAll((shard, slots) -> slots.minus(move.slots()));
                    homes.merge(move.to(), move.slots(), SlotSet::union);
                });
        return homes;
    }

    private OperationStarted revert(List<SlotMove> moves) {
        int slots = moves.stream().mapToInt(move -> move.slots().size()).sum();
        String text = "move back " + slots + (slots == 1 ? " slot that was" : " slots that were") + " migrated outside Slotkeeper.";
        return operation(context, 0, text, moves);
    }

    /**
     * Builds the record of an operation that migrates slots to the shards where they belong.
     *
     * @param place the operation's index, from 0, among the operations of one proposal
     */
    static OperationStarted operation(LoopContext context, int place, String text, List<SlotMove> moves) {
        return new OperationStarted(
                context.state().operations().nextId() + place,
                new OperationPlan(OperationKind.REVERT, "", text, moves),
                MoveSettings.DEFAULTS,
                context.now().epochMillis());
    }

    /**
     * Returns the shards with the slots that their primaries claim; empty if they match the slot map or have not
     * settled.
     */
    private Optional<List<Shard>> read() {
        Map<NodeId, SlotSet> claims = new HashMap<>();
        List<NodeView> views = new ArrayList<>();
        List<Shard> shards = new ArrayList<>();
        for (Shard shard : context.state().map().shards()) {
            NodeSight primary = context.sight(shard.primary());
            if (shard.state() != ShardState.ACTIVE || !primary.isUpAs(NodeRole.PRIMARY)) {
                return Optional.empty();
            }
            NodeView view = primary.view().orElseThrow();
            claims.put(primary.id(), view.slots());
            views.add(view);
            shards.add(shard.withSlots(view.slots()));
        }
        SlotSet changed = changed(shards);
        SlotSet open = views.stream().map(v -> v.looseEnds().open()).reduce(SlotSet.empty(), SlotSet::union);
        SlotSet claimed = claims.values().stream().reduce(SlotSet.empty(), SlotSet::union);
        boolean paused = shards.stream()
                .filter(shard -> !shard.slots().equals(before(shard)))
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
        return shards.stream().map(shard -> shard.slots().minus(before(shard))).reduce(SlotSet.empty(), SlotSet::union);
    }

    private String sentence(List<Shard> reading, boolean revert) {
        return reading.stream()
                .map(shard -> new Gain(shard, shard.slots().minus(before(shard))))
                .filter(gain -> !gain.slots.isEmpty())
                .map(gain -> "slots " + gain.slots + " to shard " + gain.shard.id())
                .collect(Collectors.joining(
                        ", ",
                        "A migration outside Slotkeeper has moved ",
                        ". " + (revert ? "Slotkeeper is moving them back." : "The slot map is updated to match.")));
    }

    private SlotSet before(Shard shard) {
        return context.state().map().shard(shard.id()).orElseThrow().slots();
    }

    private record Gain(Shard shard, SlotSet slots) {}
}
