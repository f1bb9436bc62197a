package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.ForeignChangeHandled;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.repair.OrphanSlotTracker.Orphan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Closes orphan slots: slots in the IMPORTING or MIGRATING state that no operation is migrating (see {@link OrphanSlotTracker}).
 * They were opened manually, or by a tool that stopped halfway. Slots are handled one at a time, the longest open
 * first.
 *
 * <ol>
 *   <li>Wait until the slot has been open for the delay of {@link SlotRepair#CLOSE_ORPHAN}, and its owner in the slot
 *       map is up and claims it.
 *   <li>Count the slot's keys on every other primary that has it open or was its target. A primary that has just
 *       restarted from disk is not queried, because its replica may have keys that it lacks. A primary that has lost
 *       its IMPORTING state, and may therefore hide the keys, gets that state back first.
 *   <li>If there are no such keys, close the slot: first on the owner, which then serves all its keys, then on the
 *       other nodes.
 *   <li>Otherwise keep the slot open and warn the operator, because closing it would make those keys unreachable.
 *   <li>If another primary still holds the same number of keys at the next count, start an operation that completes the
 *       manual migration. Under {@link ForeignChangePolicy#REVERT}, a second operation then migrates the slots back.
 * </ol>
 *
 * <p>A slot of an open slot batch belongs to its operation and is left alone. So is a slot that is open on a shard in a
 * maintenance pause.
 */
final class OrphanSlotRepair {
    private static final long RETRY_MILLIS = 3000;

    private final LoopContext context;
    private final RepairDispatcher dispatcher;
    private final OrphanSlotTracker orphans;
    private Optional<Work> work = Optional.empty();

    /** The repair in progress for one slot. */
    private static final class Work {
        private final Orphan orphan;
        private final Shard owner;
        private final List<Node> others;
        private int pendingCounts;
        private long keys;
        private final List<Node> holders = new ArrayList<>();

        private Work(Orphan orphan, Shard owner, List<Node> others) {
            this.orphan = orphan;
            this.owner = owner;
            this.others = others;
        }
    }

    OrphanSlotRepair(LoopContext context, RepairDispatcher dispatcher) {
        this.context = context;
        this.dispatcher = dispatcher;
        this.orphans = new OrphanSlotTracker(context);
    }

    /**
     * Tracks open slots. This also runs during a maintenance pause, when they are not repaired.
     *
     * @param due the shards that are due for a check, including all that have changed recently
     */
    void track(Collection<Shard> due) {
        orphans.refresh(due);
    }

    void tick() {
        if (work.isEmpty()) {
            orphans.due().flatMap(orphan -> begin(orphan).stream()).findFirst().ifPresent(this::count);
        }
    }

    /**
     * Prepares the repair of a slot. Returns empty while it has to wait, as when a node that may hold its keys cannot
     * be queried.
     */
    private Optional<Work> begin(Orphan orphan) {
        SlotMap map = context.state().map();
        Optional<Shard> owner = map.ownerOf(orphan.slot).filter(shard -> owns(shard, orphan.slot));
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        Set<Node> others = new HashSet<>();
        for (Shard shard : map.shards()) {
            Optional<OpenSlotGroup> mark = mark(shard.primary(), orphan.slot);
            if (context.leftoverKeysAt(shard.id()).contains(orphan.slot)) {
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
        return !paused && others.stream().allMatch(other -> canCountOn(other, orphan, owner.get()))
                ? Optional.of(new Work(orphan, owner.get(), inOrder))
                : Optional.empty();
    }

    private boolean owns(Shard shard, int slot) {
        ObservedNode primary = context.observed(shard.primary());
        return shard.state() == ShardState.ACTIVE
                && primary.isUpAs(NodeRole.PRIMARY)
                && primary.reports(nodeState -> nodeState.slots().contains(slot));
    }

    /**
     * Returns whether the node's keys can be counted now. Restoring an IMPORTING state raises the node's config epoch,
     * which is unsafe while the node is handing over slots or the owner is on the {@code CLUSTER FORGET} blacklist.
     */
    private boolean canCountOn(Node node, Orphan orphan, Shard owner) {
        return isVerifiedPrimary(node)
                && (!mayHideKeys(node, orphan)
                        || !(isHandingOverSlots(node) || context.isBlacklisted(owner.primary())));
    }

    private boolean isHandingOverSlots(Node node) {
        return context.observed(node).reportedState().orElseThrow().slots().intersects(context.movingSlots());
    }

    /**
     * Returns whether the node is its shard's stable, verified primary, so that no other node of the shard has keys
     * that it lacks.
     */
    private boolean isVerifiedPrimary(Node node) {
        ObservedNode observed = context.observed(node);
        return observed.isUpAs(NodeRole.PRIMARY)
                && !observed.reportedState().orElseThrow().isUnverified()
                && context.state()
                        .map()
                        .shardOf(node.id())
                        .filter(shard -> shard.primary().equals(node)
                                && context.state().election(shard.id()).isEmpty()
                                && !context.isProposing(ProposalSubject.shard(shard.id())))
                        .isPresent();
    }

    private Optional<OpenSlotGroup> mark(Node node, int slot) {
        return context.observed(node).reportedState().map(ReportedNodeState::anomalies).stream()
                .flatMap(ends -> ends.openSlots().stream())
                .filter(open -> open.slots().contains(slot))
                .findFirst();
    }

    private void count(Work begun) {
        work = Optional.of(begun);
        begun.pendingCounts = begun.others.size();
        if (begun.pendingCounts == 0) {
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
        return mark(node, orphan.slot).isEmpty() && context.heartbeats().hasCapability(node, Capability.MAY_HIDE_KEYS);
    }

    private void reopen(Work begun, Node target) {
        SlotStateChange stateChange = new SlotStateChange(
                SlotStateChange.Kind.IMPORTING,
                begun.orphan.slots(),
                begun.owner.primary().id());
        send(begun, target, new SlotCommand.SetSlots(List.of(stateChange)), outcome -> countAt(begun, target));
    }

    private void countAt(Work begun, Node other) {
        send(begun, other, new SlotCommand.CountKeys(begun.orphan.slots()), outcome -> {
            if (!outcome.done() || !isVerifiedPrimary(other) || mayHideKeys(other, begun.orphan)) {
                retryLater(begun);
                return;
            }
            begun.keys += outcome.offset();
            if (outcome.offset() > 0) {
                begun.holders.add(other);
            }
            if (--begun.pendingCounts == 0) {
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
            context.recordEvent(
                    Level.WARNING,
                    counted.owner.id(),
                    "OPEN_SLOT_KEPT",
                    "Slot " + orphan.slot + " is in an unfinished manual migration, with " + counted.keys
                            + " of its keys on "
                            + counted.holders.stream().map(Node::label).collect(Collectors.joining(", "))
                            + ". The slot stays open, because closing it would make those keys unreachable.");
        } else if (orphan.holder.isPresent()
                && context.state().operations().current().isEmpty()) {
            finish(orphans.remainingMove(orphan));
        }
        retryLater(counted);
    }

    /** Starts an operation that completes an abandoned manual migration. From then on, the log tracks these slots. */
    private void finish(SlotMove remainder) {
        String slotsText = (remainder.slots().size() == 1 ? "slot " : "slots ") + remainder.slots();
        List<OperationStarted> operations = new ArrayList<>();
        operations.add(ExternalSlotChanges.operation(
                context,
                0,
                "complete the manual migration of " + slotsText + " to shard " + remainder.to() + ".",
                List.of(remainder)));
        if (context.options().policies().foreignChange() == ForeignChangePolicy.REVERT) {
            operations.add(ExternalSlotChanges.operation(
                    context,
                    1,
                    "move " + slotsText + " back to shard " + remainder.from() + ".",
                    List.of(new SlotMove(remainder.slots(), remainder.to(), remainder.from()))));
        }
        context.propose(new ForeignChangeHandled(Optional.empty(), operations));
    }

    /**
     * Closes the slot, first on the owner. The other nodes must accept redirected clients for as long as the owner
     * redirects them.
     */
    private void close(Work counted) {
        if (Stream.concat(Stream.of(counted.owner.primary()), counted.others.stream())
                .allMatch(node -> mark(node, counted.orphan.slot).isEmpty())) {
            // The slot was closed outside Slotkeeper in the meantime.
            forget(counted);
            return;
        }
        send(counted, counted.owner.primary(), new SlotCommand.CloseSlots(counted.orphan.slots()), outcome -> {
            if (outcome.done()) {
                closeOthers(counted, 0);
            } else {
                retryLater(counted);
            }
        });
    }

    private void closeOthers(Work closing, int next) {
        if (next == closing.others.size()) {
            closed(closing);
            return;
        }
        send(closing, closing.others.get(next), new SlotCommand.CloseSlots(closing.orphan.slots()), outcome -> {
            if (outcome.done()) {
                closeOthers(closing, next + 1);
            } else {
                retryLater(closing);
            }
        });
    }

    private void closed(Work closed) {
        forget(closed);
        String others = closed.others.stream().map(Node::address).collect(Collectors.joining(", "));
        context.recordEvent(
                Level.INFO,
                closed.owner.id(),
                "OPEN_SLOT_CLOSED",
                "Slot " + closed.orphan.slot
                        + " was left in the IMPORTING or MIGRATING state without an operation. It is now closed on "
                        + closed.owner.primary().address() + (others.isEmpty() ? "" : ", " + others)
                        + ". Only its owner held keys of the slot.");
        tick();
    }

    private void forget(Work ended) {
        work = Optional.empty();
        orphans.onClosed(ended.orphan);
    }

    private void retryLater(Work undone) {
        work = Optional.empty();
        undone.orphan.dueNanos = context.now().nanosAfter(RETRY_MILLIS);
    }

    private void send(Work forWork, Node node, AgentCommand command, Consumer<CommandOutcome> callback) {
        Shard shard = context.state().map().shardOf(node.id()).orElse(forWork.owner);
        SlotRepair repair =
                command instanceof SlotCommand.SetSlots ? SlotRepair.REOPEN_ORPHAN : SlotRepair.CLOSE_ORPHAN;
        dispatcher.send(repair, new RepairIntent(shard, node, command), outcome -> {
            if (work.filter(w -> w == forWork).isPresent()) {
                callback.accept(outcome);
            }
        });
    }
}
