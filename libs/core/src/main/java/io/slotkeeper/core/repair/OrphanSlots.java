package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.ForeignChangeAnswered;
import io.slotkeeper.core.record.OperationStarted;
import io.slotkeeper.core.record.ProposalSubject;
import io.slotkeeper.core.repair.Orphans.Orphan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Closes slots that are open although no operation moves them ({@link Orphans}): somebody opened them by hand, or another tool stopped half-way.
 * One after the other, the one that has been open for longest first.
 *
 * <pre>
 * 1 wait     until it has been open for the delay of {@link SlotRepair#CLOSE_ORPHAN} and its owner in the map owns it and is up
 * 2 count    its keys on every other primary that has it open, or that it was opened to. None that has just started from its disk is
 *            asked: a replica may have what it lacks. One that has lost its mark, and may hide the keys, gets the mark back first
 * 3 close    if there are none: on the owner, which then answers for all its keys, and after that on the others
 *   keep     else: closed, those keys would read as missing. The slot stays open, and people are told
 *   finish   if another primary still holds as many keys of it at the next count, an operation finishes the move that was
 *            begun by hand; under {@link ForeignChangePolicy#REVERT} a second one then moves the slots back
 * </pre>
 *
 * A slot of an open migration belongs to its operation and is left alone, as is one that is open on a shard in a maintenance pause.
 */
final class OrphanSlots {
    private static final long AGAIN_AFTER_MILLIS = 3000;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final Orphans orphans;
    private Optional<Work> work = Optional.empty();

    /** What is being done about one slot. */
    private static final class Work {
        private final Orphan orphan;
        private final Shard owner;
        private final List<Node> others;
        private int open;
        private long keys;
        private final List<Node> holders = new ArrayList<>();

        private Work(Orphan orphan, Shard owner, List<Node> others) {
            this.orphan = orphan;
            this.owner = owner;
            this.others = others;
        }
    }

    OrphanSlots(LoopContext context, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.orphans = new Orphans(context);
    }

    /** Also during a pause, in which nothing is done about them. */
    void watch() {
        orphans.look();
    }

    void tick() {
        if (work.isEmpty()) {
            orphans.due().flatMap(orphan -> begin(orphan).stream()).findFirst().ifPresent(this::count);
        }
    }

    /** Empty while the slot has to wait: somebody who may hold keys of it cannot be asked. */
    private Optional<Work> begin(Orphan orphan) {
        SlotMap map = context.state().map();
        Optional<Shard> owner = map.ownerOf(orphan.slot).filter(shard -> owns(shard, orphan.slot));
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        Set<Node> others = new HashSet<>();
        for (Shard shard : map.shards()) {
            Optional<OpenSlotGroup> mark = mark(shard.primary(), orphan.slot);
            if (context.outdatedCopiesAt(shard.id()).contains(orphan.slot)) {
                return Optional.empty();
            }
            if (mark.isPresent() || (orphan.targets.contains(shard.id()) && shard.state() != ShardState.LOST)) {
                others.add(shard.primary());
            }
            mark.flatMap(open -> map.shardOf(open.peer())).map(Shard::primary).ifPresent(others::add);
        }
        others.remove(owner.get().primary());
        boolean paused = Stream.concat(Stream.of(owner.get().primary()), others.stream())
                .flatMap(node -> map.shardOf(node.id()).stream())
                .anyMatch(shard -> dispatcher.isPaused(SlotRepair.CLOSE_ORPHAN, shard.id()));
        List<Node> inOrder =
                others.stream().sorted(Comparator.comparing(Node::id)).toList();
        return !paused && others.stream().allMatch(other -> mayBeAsked(other, orphan, owner.get()))
                ? Optional.of(new Work(orphan, owner.get(), inOrder))
                : Optional.empty();
    }

    private boolean owns(Shard shard, int slot) {
        NodeSight primary = context.sight(shard.primary());
        return shard.state() == ShardState.ACTIVE
                && primary.isUpAs(NodeRole.PRIMARY)
                && primary.view().filter(view -> view.slots().contains(slot)).isPresent();
    }

    /** With a mark comes a higher config epoch, which nobody may take who gives slots away, or while the owner is forgotten. */
    private boolean mayBeAsked(Node node, Orphan orphan, Shard owner) {
        return speaksForItsShard(node)
                && (!mayHideKeys(node, orphan) || !(givesSlotsAway(node) || context.isBanned(owner.primary())));
    }

    private boolean givesSlotsAway(Node node) {
        return context.sight(node).view().orElseThrow().slots().intersects(context.movingSlots());
    }

    /** Whether what it does not hold, no node of its shard does. */
    private boolean speaksForItsShard(Node node) {
        NodeSight sight = context.sight(node);
        return sight.isUpAs(NodeRole.PRIMARY)
                && !sight.view().orElseThrow().isUnproven()
                && context.state()
                        .map()
                        .shardOf(node.id())
                        .filter(shard -> shard.primary().equals(node)
                                && context.state().election(shard.id()).isEmpty()
                                && !context.isProposing(ProposalSubject.shard(shard.id())))
                        .isPresent();
    }

    private Optional<OpenSlotGroup> mark(Node node, int slot) {
        return context.sight(node).view().map(NodeView::looseEnds).stream()
                .flatMap(ends -> ends.openSlots().stream())
                .filter(open -> open.slots().contains(slot))
                .findFirst();
    }

    private void count(Work begun) {
        work = Optional.of(begun);
        begun.open = begun.others.size();
        if (begun.open == 0) {
            close(begun);
        }
        for (Node other : begun.others) {
            if (mayHideKeys(other, begun.orphan)) {
                reopen(begun, other);
            } else {
                countAt(begun, other);
            }
        }
    }

    private boolean mayHideKeys(Node node, Orphan orphan) {
        return mark(node, orphan.slot).isEmpty() && context.news().has(node, Capability.MAY_HIDE_KEYS);
    }

    private void reopen(Work begun, Node target) {
        SlotMark mark = new SlotMark(
                SlotMark.Kind.IMPORTING,
                begun.orphan.slots(),
                begun.owner.primary().id());
        send(begun, target, new SlotOrder.SetSlots(List.of(mark)), outcome -> countAt(begun, target));
    }

    private void countAt(Work begun, Node other) {
        send(begun, other, new SlotOrder.CountKeys(begun.orphan.slots()), outcome -> {
            if (!outcome.done() || !speaksForItsShard(other) || mayHideKeys(other, begun.orphan)) {
                later(begun);
                return;
            }
            begun.keys += outcome.offset();
            if (outcome.offset() > 0) {
                begun.holders.add(other);
            }
            if (--begun.open == 0) {
                counted(begun);
            }
        });
    }

    private void counted(Work counted) {
        Orphan orphan = counted.orphan;
        if (counted.keys == 0) {
            close(counted);
            return;
        }
        orphan.holder = counted.holders.size() == 1
                ? context.state().map().shardOf(counted.holders.get(0).id()).map(Shard::id)
                : Optional.empty();
        if (counted.keys != orphan.keys) {
            orphan.keys = counted.keys;
            context.note(
                    Level.WARNING,
                    counted.owner.id(),
                    "OPEN_SLOT_KEPT",
                    "Slot " + orphan.slot + " was opened by hand, and " + counted.keys + " of its keys are at "
                            + counted.holders.stream().map(Node::label).collect(Collectors.joining(", "))
                            + "; it stays open, since they would read as missing otherwise.");
        } else if (orphan.holder.isPresent()
                && context.state().operations().current().isEmpty()) {
            finish(orphans.rest(orphan));
        }
        later(counted);
    }

    /** Keys that nobody moves any more: whoever began has given up. From here on the log knows of them. */
    private void finish(SlotMove rest) {
        String what = (rest.slots().size() == 1 ? "slot " : "slots ") + rest.slots();
        List<OperationStarted> operations = new ArrayList<>();
        operations.add(ForeignChanges.operation(
                context,
                0,
                "finish the move of " + what + " to shard " + rest.to() + " that somebody began by hand.",
                List.of(rest)));
        if (context.options().policies().foreignChange() == ForeignChangePolicy.REVERT) {
            operations.add(ForeignChanges.operation(
                    context,
                    1,
                    "move " + what + " back to shard " + rest.from() + ".",
                    List.of(new SlotMove(rest.slots(), rest.to(), rest.from()))));
        }
        context.propose(new ForeignChangeAnswered(Optional.empty(), operations));
    }

    /** The owner first: while it still sends clients to others, these must take them in. */
    private void close(Work counted) {
        if (Stream.concat(Stream.of(counted.owner.primary()), counted.others.stream())
                .allMatch(node -> mark(node, counted.orphan.slot).isEmpty())) {
            // Whoever opened it has closed it.
            forget(counted);
            return;
        }
        send(counted, counted.owner.primary(), new SlotOrder.CloseSlots(counted.orphan.slots()), outcome -> {
            if (outcome.done()) {
                closeOthers(counted, 0);
            } else {
                later(counted);
            }
        });
    }

    private void closeOthers(Work closing, int next) {
        if (next == closing.others.size()) {
            closed(closing);
            return;
        }
        send(closing, closing.others.get(next), new SlotOrder.CloseSlots(closing.orphan.slots()), outcome -> {
            if (outcome.done()) {
                closeOthers(closing, next + 1);
            } else {
                later(closing);
            }
        });
    }

    private void closed(Work closed) {
        forget(closed);
        String others = closed.others.stream().map(Node::address).collect(Collectors.joining(", "));
        context.note(
                Level.INFO,
                closed.owner.id(),
                "OPEN_SLOT_CLOSED",
                "Slot " + closed.orphan.slot + " was open without an operation; it is closed again on "
                        + closed.owner.primary().address() + (others.isEmpty() ? "" : ", " + others)
                        + ". No other node held keys of it.");
        tick();
    }

    private void forget(Work ended) {
        work = Optional.empty();
        orphans.closed(ended.orphan);
    }

    private void later(Work undone) {
        work = Optional.empty();
        undone.orphan.dueNanos = context.now().nanosAfter(AGAIN_AFTER_MILLIS);
    }

    private void send(Work forWork, Node node, Order order, Consumer<CommandOutcome> then) {
        Shard shard = context.state().map().shardOf(node.id()).orElse(forWork.owner);
        SlotRepair repair = order instanceof SlotOrder.SetSlots ? SlotRepair.REOPEN_ORPHAN : SlotRepair.CLOSE_ORPHAN;
        dispatcher.send(repair, new RepairIntent(shard, node, order), outcome -> {
            if (work.filter(w -> w == forWork).isPresent()) {
                then.accept(outcome);
            }
        });
    }
}
