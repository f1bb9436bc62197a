package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.FreeMemory;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.HistoryFork;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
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
    private static final int COMMANDS_PER_SLOT = 3;

    private final NodeWatch node;
    private final NodeCommands slowConnection;
    private final TraitsReader traits;

    /**
     * @param slowConnection a second connection to the same node, for slow commands
     */
    public OpenSlotsHandler(NodeWatch node, NodeCommands slowConnection) {
        this.node = node;
        this.slowConnection = slowConnection;
        this.traits = new TraitsReader(node);
    }

    /** A slot whose IMPORTING or MIGRATING state is to be cleared. */
    private record OpenSlot(int slot, Direction direction, NodeId peer) {}

    public Future<Outcome> count(SlotCommand.CountKeys command) {
        return node.serving()
                .run(List.of(RedisRequest.INFO_MEMORY, RedisRequest.INFO_REPLICATION))
                .compose(nodeInfo -> count(command.slots())
                        .compose(counts -> OtherDatabases.count(node, command.slots())
                                .map(others -> counted(counts, others, nodeInfo))))
                .compose(counted -> command.slots().isEmpty() ? withTraits(counted) : Future.succeededFuture(counted));
    }

    private Future<Outcome> withTraits(Outcome counted) {
        return traits.read().map(read -> {
            Map<String, Long> stats = new TreeMap<>(counted.stats());
            stats.putAll(read.toMap());
            return counted.withStats(stats);
        });
    }

    private Future<List<NodeReply>> count(SlotSet slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return HiddenKeys.areHiddenBy(node)
                .compose(
                        hides -> hides ? HiddenKeys.count(slowConnection, slots) : node.run(SlotRequests.count(slots)));
    }

    private static Outcome counted(List<NodeReply> counts, OtherDatabases others, List<NodeReply> nodeInfo) {
        Outcome outcome = Outcome.ofReplies(counts);
        long keys = others.keys() + counts.stream().mapToLong(NodeReply::number).sum();
        Map<String, Long> stats = new TreeMap<>();
        stats.put(SlotCommand.CountKeys.KEYS, keys);
        FreeMemory.parse(nodeInfo.get(0).text())
                .ifPresent(free -> stats.put(SlotCommand.CountKeys.MEMORY_LEFT, free.bytes()));
        InfoReply replication = nodeInfo.get(1).info();
        HistoryFork.of(replication.text("master_replid"), replication.resumed())
                .ifPresent(fork -> stats.putAll(fork.toMap()));
        return outcome.result() == Result.DONE ? Outcome.doneAt(keys).withStats(stats) : outcome;
    }

    public Future<Outcome> close(SlotCommand.CloseSlots command) {
        return node.refresh().compose(read -> {
            List<OpenSlot> open = open(command.slots());
            return open.isEmpty() ? closeOnReplicas(command.slots()) : close(open);
        });
    }

    /**
     * Clears the state on the replicas. Valkey replicates {@code SETSLOT} even if the slot is not open on the primary.
     */
    private Future<Outcome> closeOnReplicas(SlotSet slots) {
        if (!node.is(ReportedNodeState::mayBeValkey)) {
            return Future.succeededFuture(Outcome.DONE_FRESH);
        }
        return slowConnection
                .run(slots.stream().mapToObj(SlotRequests::setStable).toList())
                .map(replies -> Outcome.ofReplies(replies).markFresh());
    }

    private List<OpenSlot> open(SlotSet slots) {
        return node.view().stream()
                .flatMap(view -> view.anomalies().openSlots().stream())
                .flatMap(open -> open.slots().intersect(slots).stream()
                        .mapToObj(slot -> new OpenSlot(slot, open.direction(), open.peer())))
                .toList();
    }

    private Future<Outcome> close(List<OpenSlot> open) {
        List<RedisRequest> requests = new ArrayList<>();
        for (OpenSlot slot : open) {
            requests.add(SlotRequests.count(slot.slot()));
            requests.add(SlotRequests.setStable(slot.slot()));
            requests.add(SlotRequests.count(slot.slot()));
        }
        return slowConnection
                .run(requests)
                .compose(replies -> OtherDatabases.count(node, slots(open))
                        .map(OtherDatabases::slots)
                        // If the count fails, assume that the slots have keys, so that they stay open.
                        .otherwise(slots(open))
                        .map(elsewhere -> stranded(open, replies, elsewhere))
                        .compose(stranded -> stranded.isEmpty()
                                ? node.refresh().map(read -> verifyClosed(open, replies))
                                : reopen(stranded)));
    }

    private static List<OpenSlot> stranded(List<OpenSlot> open, List<NodeReply> replies, SlotSet inOtherDatabases) {
        return IntStream.range(0, open.size())
                .filter(i -> open.get(i).direction() == Direction.IMPORTING)
                .filter(i -> replies.get(COMMANDS_PER_SLOT * i).number() > 0
                        || replies.get(COMMANDS_PER_SLOT * i + 2).number() > 0
                        || inOtherDatabases.contains(open.get(i).slot()))
                .mapToObj(open::get)
                .toList();
    }

    private Future<Outcome> reopen(List<OpenSlot> stranded) {
        return slowConnection
                .run(stranded.stream()
                        .map(s -> SlotRequests.setMigrationState(SlotStateChange.Kind.IMPORTING, s.slot(), s.peer()))
                        .toList())
                .compose(again -> node.refresh())
                .map(again -> Outcome.failedFresh("the node holds keys in slots that it does not own: "
                        + slots(stranded) + "; the keys must be moved before the IMPORTING state can be cleared"));
    }

    private Outcome verifyClosed(List<OpenSlot> requested, List<NodeReply> replies) {
        SlotSet left = slots(open(slots(requested)));
        if (left.isEmpty()) {
            return Outcome.DONE_FRESH;
        }
        Outcome outcome = Outcome.ofReplies(replies);
        return outcome.text().isEmpty()
                ? Outcome.failedFresh(
                        "slots " + left + " are still IMPORTING or MIGRATING after CLUSTER SETSLOT STABLE")
                : outcome.markFresh();
    }

    private static SlotSet slots(List<OpenSlot> open) {
        return SlotSet.ofSlots(open.stream().mapToInt(OpenSlot::slot));
    }
}
