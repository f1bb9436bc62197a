package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.FreeMemory;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.LooseEnds;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Counts the keys of slots, and clears IMPORTING or MIGRATING states that are no longer needed. The keys of a slot are
 * counted after its state is cleared, when no more can arrive. If an imported slot has keys, its state is restored
 * immediately. The keys are also counted just before, because Redis 8.4 hides the keys of a slot that it neither owns
 * nor imports.
 */
public final class OpenSlotsHandler {
    /** The number of commands for each slot: COUNTKEYSINSLOT, SETSLOT, COUNTKEYSINSLOT. */
    private static final int STEPS = 3;

    private static final Request INFO_MEMORY = NodeRequests.of("INFO", "memory");

    private final NodeWatch node;
    private final NodeCommands marks;
    private final TraitsReader traits;

    /**
     * @param marks a second connection to the same node, for slow commands
     */
    public OpenSlotsHandler(NodeWatch node, NodeCommands marks) {
        this.node = node;
        this.marks = marks;
        this.traits = new TraitsReader(node);
    }

    /** A slot whose IMPORTING or MIGRATING state is to be cleared. */
    private record Mark(int slot, Direction direction, NodeId peer) {}

    public Future<Outcome> count(SlotOrder.CountKeys order, Permit permit) {
        return new ServingNode(node)
                .run(List.of(AtomicSlotsHandler.COMMAND, INFO_MEMORY, NodeRequests.INFO_REPLICATION))
                .compose(about -> count(order.slots()).compose(counts -> OtherDatabases.count(node, order.slots())
                        .map(others -> counted(counts, others, about))))
                .compose(counted -> order.slots().isEmpty() ? withTraits(counted) : Future.succeededFuture(counted));
    }

    private Future<Outcome> withTraits(Outcome counted) {
        return traits.read().map(read -> {
            Map<String, Long> figures = new TreeMap<>(counted.figures());
            figures.putAll(read.toMap());
            return counted.with(figures);
        });
    }

    private Future<List<NodeReply>> count(SlotSet slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return HiddenKeys.areHiddenBy(node)
                .compose(hides -> hides ? HiddenKeys.count(marks, slots) : node.run(SlotCommands.count(slots)));
    }

    private static Outcome counted(List<NodeReply> counts, OtherDatabases others, List<NodeReply> about) {
        Outcome said = Outcome.ofReplies(counts);
        long keys = others.keys() + counts.stream().mapToLong(NodeReply::number).sum();
        Map<String, Long> figures = new TreeMap<>();
        figures.put(SlotOrder.CountKeys.KEYS, keys);
        figures.put(SlotOrder.CountKeys.ATOMIC, AtomicSlotsHandler.isAble(about.get(0)) ? 1L : 0L);
        FreeMemory.parse(about.get(1).text())
                .ifPresent(free -> figures.put(SlotOrder.CountKeys.MEMORY_LEFT, free.bytes()));
        InfoReply replication = InfoReply.parse(about.get(2).text());
        HistoryFork.of(replication.text("master_replid"), replication.resumed())
                .ifPresent(fork -> figures.putAll(fork.toMap()));
        return said.result() == Result.DONE ? Outcome.doneAt(keys).with(figures) : said;
    }

    public Future<Outcome> close(SlotOrder.CloseSlots order, Permit permit) {
        return node.refresh().compose(read -> {
            List<Mark> open = open(order.slots());
            return open.isEmpty() ? closeOnReplicas(order.slots()) : close(open);
        });
    }

    /**
     * Clears the state on the replicas. Valkey replicates {@code SETSLOT} even if the slot is not open on the primary.
     */
    private Future<Outcome> closeOnReplicas(SlotSet slots) {
        if (node.state().view().filter(NodeView::mayBeValkey).isEmpty()) {
            return Future.succeededFuture(Outcome.DONE.read());
        }
        return marks.run(slots.stream().mapToObj(SlotCommands::close).toList())
                .map(replies -> Outcome.ofReplies(replies).read());
    }

    private List<Mark> open(SlotSet slots) {
        return node.state().view().map(NodeView::looseEnds).orElse(LooseEnds.NONE).openSlots().stream()
                .flatMap(open -> open.slots().intersect(slots).stream()
                        .mapToObj(slot -> new Mark(slot, open.direction(), open.peer())))
                .toList();
    }

    private Future<Outcome> close(List<Mark> open) {
        List<Request> requests = new ArrayList<>();
        for (Mark slot : open) {
            requests.add(SlotCommands.count(slot.slot()));
            requests.add(SlotCommands.close(slot.slot()));
            requests.add(SlotCommands.count(slot.slot()));
        }
        return marks.run(requests).compose(replies -> OtherDatabases.count(node, slots(open))
                .map(OtherDatabases::slots)
                // If the count fails, assume that the slots have keys, so that they stay open.
                .otherwise(slots(open))
                .map(elsewhere -> stranded(open, replies, elsewhere))
                .compose(stranded ->
                        stranded.isEmpty() ? node.refresh().map(read -> closed(open, replies)) : reopen(stranded)));
    }

    private static List<Mark> stranded(List<Mark> open, List<NodeReply> replies, SlotSet inOtherDatabases) {
        return IntStream.range(0, open.size())
                .filter(i -> open.get(i).direction() == Direction.IMPORTING)
                .filter(i -> replies.get(STEPS * i).number() > 0
                        || replies.get(STEPS * i + 2).number() > 0
                        || inOtherDatabases.contains(open.get(i).slot()))
                .mapToObj(open::get)
                .toList();
    }

    private Future<Outcome> reopen(List<Mark> stranded) {
        return marks.run(stranded.stream()
                        .map(s -> SlotCommands.mark(SlotMark.Kind.IMPORTING, s.slot(), s.peer()))
                        .toList())
                .compose(again -> node.refresh())
                .map(again -> Outcome.failed("the node holds keys in slots that it does not own: " + slots(stranded) + "; the keys must be moved before the IMPORTING state can be cleared")
                        .read());
    }

    private Outcome closed(List<Mark> asked, List<NodeReply> replies) {
        SlotSet left = slots(open(slots(asked)));
        if (left.isEmpty()) {
            return Outcome.DONE.read();
        }
        Outcome said = Outcome.ofReplies(replies);
        return said.text().isEmpty()
                ? Outcome.failed("slots " + left + " are still IMPORTING or MIGRATING after CLUSTER SETSLOT STABLE").read()
                : said.read();
    }

    private static SlotSet slots(List<Mark> open) {
        return SlotSet.ofSlots(open.stream().mapToInt(Mark::slot));
    }
}
