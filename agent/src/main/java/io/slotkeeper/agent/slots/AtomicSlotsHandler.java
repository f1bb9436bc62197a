package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.FunctionLibraries;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Has the node move whole slots by itself, and ends that: {@code CLUSTER MIGRATESLOTS} and {@code CLUSTER GETSLOTMIGRATIONS} of Valkey 9.
 * Redis 8.4 has the target do it: see {@link SlotImport}.
 *
 * <p>A move ends without a trace when the connection between the two nodes is closed, unless the source has granted the slots to the
 * target by then. {@code CLUSTER CANCELSLOTMIGRATIONS} ends it even so: the source would take writes that the target, which may own the slots,
 * never hears of. So that is for moves that the target has refused.
 */
public final class AtomicSlotsHandler {
    /** Tells which of the ways to move slots the server knows: as the source, or as the target. */
    static final Request COMMAND = NodeRequests.of("COMMAND", "INFO", "cluster|migrateslots", "cluster|migration");

    private static final int AS_SOURCE = 0;
    private static final int AS_TARGET = 1;

    private static final Request CANCEL = NodeRequests.of("CLUSTER", "CANCELSLOTMIGRATIONS");
    private static final Request MOVES = NodeRequests.of("CLUSTER", "GETSLOTMIGRATIONS");
    private static final long POLL_MILLIS = 5;
    private static final long LONGEST_SETTLE_NANOS = 1_000_000_000L;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch node;
    private final NodeCommands marks;
    private final SlotImport imports;
    /** How often moves were ended here. */
    private long settled;

    /** @param marks another connection to the same node, for what waits for its replicas */
    public AtomicSlotsHandler(Vertx vertx, AgentOptions options, NodeWatch node, NodeCommands marks) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.marks = marks;
        this.imports = new SlotImport(vertx, options, node);
    }

    /** Whether a server that has answered {@link #COMMAND} so can move slots by itself. */
    static boolean isAble(NodeReply known) {
        return knows(known, AS_SOURCE) || knows(known, AS_TARGET);
    }

    /** Whether it does so as the target. */
    private static boolean takesSlots(NodeReply known) {
        return knows(known, AS_TARGET);
    }

    private static boolean knows(NodeReply known, int way) {
        return known.size() > way && known.element(way).size() > 0;
    }

    /** One entry of what the server says of its moves; it remembers those that have ended. */
    private record Move(SlotSet slots, String state, String message) {
        private static final List<String> ENDS = List.of("success", "failed", "cancelled");

        static Move of(Map<String, String> fields) {
            return new Move(
                    SlotSet.parse(fields.getOrDefault("slot_ranges", "")),
                    fields.getOrDefault("state", ""),
                    fields.getOrDefault("message", ""));
        }

        boolean isOver() {
            return ENDS.contains(state);
        }
    }

    /** Begins a move unless it is under way, and waits for its end. */
    public Future<Outcome> migrate(SlotOrder.MigrateSlots order, Permit permit) {
        NodeId target = order.target().id();
        if (self().equals(target)) {
            return imports.migrate(order, permit);
        }
        long before = settled;
        return node.refresh().compose(read -> {
            if (owns(target, order.slots())) {
                return Future.succeededFuture(figures(0, 0));
            }
            return node.run(SlotCommands.count(order.slots())).compose(counts -> {
                long keys = counts.stream().mapToLong(NodeReply::number).sum();
                return new ServingNode(node)
                        .run(COMMAND)
                        .compose(known -> takesSlots(known)
                                ? Future.succeededFuture(byTarget(keys))
                                : give(order, permit, keys, before));
            });
        });
    }

    private static Outcome byTarget(long keys) {
        Map<String, Long> figures = new HashMap<>(new MoveFigures(keys, 0, 1, 0).toMap());
        figures.put(SlotOrder.MigrateSlots.BY_TARGET, 1L);
        return Outcome.DONE.with(figures).read();
    }

    private Future<Outcome> give(SlotOrder.MigrateSlots order, Permit permit, long keys, long before) {
        long until = System.nanoTime() + order.maxMillis() * 1_000_000;
        return moves(order.slots()).compose(moves -> {
            if (moves.stream().anyMatch(move -> !move.isOver())) {
                return ended(order, keys, until);
            }
            return FunctionLibraries.bring(vertx, options, new ServingNode(node), order.target())
                    .compose(brought -> permit.demanded())
                    .compose(permitted -> settled == before
                            ? node.run(begin(order.slots(), order.target().id()))
                            : Future.succeededFuture(NodeReply.error("the move was ended before it began")))
                    .compose(reply -> reply.isError() ? refused(order, keys, reply) : ended(order, keys, until));
        });
    }

    /** The move of an earlier order may have come to its end since the node was last asked who owns the slots. */
    private Future<Outcome> refused(SlotOrder.MigrateSlots order, long keys, NodeReply refusal) {
        return node.refresh()
                .map(read -> owns(order.target().id(), order.slots())
                        ? figures(keys, 0)
                        : Outcome.failed("the node refused to move slots by itself: " + refusal.error()));
    }

    private static Request begin(SlotSet slots, NodeId target) {
        List<String> words = new ArrayList<>(List.of("MIGRATESLOTS", "SLOTSRANGE"));
        for (SlotRange range : slots.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        words.addAll(List.of("NODE", target.hex()));
        return NodeRequests.of("CLUSTER", words);
    }

    private Future<Outcome> ended(SlotOrder.MigrateSlots order, long keys, long until) {
        return moves(order.slots()).compose(moves -> {
            if (moves.stream().allMatch(Move::isOver)) {
                return node.refresh()
                        .map(read -> owns(order.target().id(), order.slots())
                                ? figures(keys, 0)
                                : Outcome.failed(
                                        "the move has ended without the target owning the slots" + reason(moves)));
            }
            return System.nanoTime() - until > 0
                    ? Future.succeededFuture(figures(keys, 1))
                    : vertx.timer(POLL_MILLIS).compose(tick -> ended(order, keys, until));
        });
    }

    private static String reason(List<Move> moves) {
        return moves.stream()
                .map(Move::message)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(text -> ": " + text)
                .orElse("");
    }

    private static Outcome figures(long keys, long left) {
        return Outcome.DONE.with(new MoveFigures(keys, 0, left, 0).toMap()).read();
    }

    /** Those that have to do with some of the slots. */
    private Future<List<Move>> moves(SlotSet slots) {
        return new ServingNode(node).run(MOVES).map(reply -> {
            List<Move> moves = new ArrayList<>();
            for (int i = 0; i < reply.size(); i++) {
                Move move = Move.of(reply.element(i).fields());
                if (move.slots().intersects(slots)) {
                    moves.add(move);
                }
            }
            return moves;
        });
    }

    /** Whether a node owns the slots, by what this one knows. */
    private boolean owns(NodeId owner, SlotSet slots) {
        return node.clusterNodes()
                .flatMap(nodes -> nodes.node(owner))
                .map(ClusterNodeLine::slots)
                .filter(owned -> owned.containsAll(slots))
                .isPresent();
    }

    /** Ends the move at the node's own end; a node that has none only says what it has heard. */
    public Future<Outcome> settle(SlotOrder.SettleSlots order, Permit permit) {
        long until = System.nanoTime() + LONGEST_SETTLE_NANOS;
        if (self().equals(order.target())) {
            return permit.demanded().compose(permitted -> refuse(order, until));
        }
        if (self().equals(order.source())) {
            settled++;
            return permit.demanded()
                    .compose(permitted -> order.refused() ? Future.succeededFuture(true) : refusedAtTarget(order))
                    .compose(refused -> refused ? cancel(order.slots()) : closeLinks())
                    .compose(ended -> given(order, until));
        }
        return node.refresh().map(read -> taken(order));
    }

    private NodeId self() {
        return node.state().view().map(NodeView::id).orElseThrow();
    }

    /** A target that takes slots by itself begins again and again, also when its agent is gone: then it is told from here. */
    private Future<Boolean> refusedAtTarget(SlotOrder.SettleSlots order) {
        return new ServingNode(node)
                .run(COMMAND)
                .compose(known -> takesSlots(known) ? imports.endAtTarget(order) : Future.succeededFuture(false));
    }

    private Future<Void> cancel(SlotSet slots) {
        return node.run(CANCEL).compose(cancelled -> SlotImport.cancel(node, slots));
    }

    /** A server that has marked a slot by hand takes none otherwise. While it takes some, it lets none be marked. */
    private Future<Outcome> refuse(SlotOrder.SettleSlots order, long until) {
        Request mark = SlotCommands.mark(SlotMark.Kind.IMPORTING, order.slots().first(), order.source());
        return closeLinks()
                .compose(closed -> imports.end(order.slots()))
                .compose(ended -> marks.run(mark))
                .compose(marked -> node.refresh().map(read -> marked))
                .compose(marked -> {
                    if (!marked.isError() || owns(order.target(), order.slots())) {
                        return Future.succeededFuture(taken(order));
                    }
                    return System.nanoTime() - until > 0
                            ? Future.succeededFuture(Outcome.failed("the node takes slots still: " + marked.error()))
                            : vertx.timer(POLL_MILLIS).compose(tick -> refuse(order, until));
                });
    }

    /** All of them: it cannot be seen which connection belongs to which slots. Other moves are begun again. */
    private Future<Void> closeLinks() {
        return new ServingNode(node).run(NodeRequests.of("CLIENT", "LIST")).compose(clients -> {
            List<Request> kills = MigrationLinks.clientIds(clients.text()).stream()
                    .map(id -> NodeRequests.of("CLIENT", "KILL", "ID", id))
                    .toList();
            return kills.isEmpty() ? Future.succeededFuture() : node.run(kills).mapEmpty();
        });
    }

    private Future<Outcome> given(SlotOrder.SettleSlots order, long until) {
        return underWay(order.slots()).compose(state -> {
            if (state.isEmpty()) {
                return node.refresh().map(read -> taken(order));
            }
            return System.nanoTime() - until > 0
                    ? Future.succeededFuture(Outcome.failed("slots " + order.slots() + " are given away (" + state.get()
                            + "), and the target has not said that it has them"))
                    : vertx.timer(POLL_MILLIS).compose(tick -> given(order, until));
        });
    }

    private Future<Optional<String>> underWay(SlotSet slots) {
        return moves(slots).compose(moves -> moves.stream()
                .filter(move -> !move.isOver())
                .findFirst()
                .map(move -> Future.succeededFuture(Optional.of(move.state())))
                .orElseGet(() -> SlotImport.givenAway(node, slots)));
    }

    private Outcome taken(SlotOrder.SettleSlots order) {
        long taken = owns(order.target(), order.slots()) ? 1 : 0;
        return Outcome.DONE.with(Map.of(SlotOrder.SettleSlots.TAKEN, taken)).read();
    }
}
