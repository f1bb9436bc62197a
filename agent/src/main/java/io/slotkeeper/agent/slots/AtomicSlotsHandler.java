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
 * Starts and stops server-side (atomic) slot migrations, with {@code CLUSTER MIGRATESLOTS} and {@code CLUSTER
 * GETSLOTMIGRATIONS} of Valkey 9. On Redis 8.4 the target drives the migration; see {@link SlotImport}.
 *
 * <p>Closing the connection between the two nodes aborts a migration cleanly, unless the source has already granted the
 * slots to the target. {@code CLUSTER CANCELSLOTMIGRATIONS} aborts it even then. The source would then accept writes
 * that never reach the target, although the target may own the slots. That command is therefore used only after the
 * target has refused the migration.
 */
public final class AtomicSlotsHandler {
    /** Asks which kind of server-side migration the server supports: driven by the source, or driven by the target. */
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
    /**
     * Counts the commands that have stopped a migration on this source. A start that overlaps such a command is
     * abandoned.
     */
    private long settled;

    /**
     * @param marks a second connection to the same node, for commands that wait for its replicas
     */
    public AtomicSlotsHandler(Vertx vertx, AgentOptions options, NodeWatch node, NodeCommands marks) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.marks = marks;
        this.imports = new SlotImport(vertx, options, node);
    }

    /** Returns whether a reply to {@link #COMMAND} shows support for server-side migration. */
    static boolean isAble(NodeReply known) {
        return knows(known, AS_SOURCE) || knows(known, AS_TARGET);
    }

    /** Returns whether the target drives the migration, as on Redis 8.4. */
    private static boolean takesSlots(NodeReply known) {
        return knows(known, AS_TARGET);
    }

    private static boolean knows(NodeReply known, int way) {
        return known.size() > way && known.element(way).size() > 0;
    }

    /** One entry of {@code CLUSTER GETSLOTMIGRATIONS}. The server also lists migrations that have ended. */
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

    /** Starts a migration unless it is already running, and waits for it to end. */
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
                return awaitEnd(order, keys, until);
            }
            return FunctionLibraries.bring(vertx, options, new ServingNode(node), order.target())
                    .compose(brought -> permit.demanded())
                    .compose(permitted -> settled == before
                            ? node.run(begin(order.slots(), order.target().id()))
                            : Future.succeededFuture(NodeReply.error("the migration was cancelled before it started")))
                    .compose(reply -> reply.isError() ? refused(order, keys, reply) : awaitEnd(order, keys, until));
        });
    }

    /**
     * Handles a refused start. The migration of an earlier command may have completed since the slot owners were last
     * read.
     */
    private Future<Outcome> refused(SlotOrder.MigrateSlots order, long keys, NodeReply refusal) {
        return node.refresh()
                .map(read -> owns(order.target().id(), order.slots())
                        ? figures(keys, 0)
                        : Outcome.failed("the source refused the server-side slot migration: " + refusal.error()));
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

    private Future<Outcome> awaitEnd(SlotOrder.MigrateSlots order, long keys, long until) {
        return moves(order.slots()).compose(moves -> {
            if (moves.stream().allMatch(Move::isOver)) {
                return node.refresh()
                        .map(read -> owns(order.target().id(), order.slots())
                                ? figures(keys, 0)
                                : Outcome.failed(
                                        "the server-side slot migration has ended, but the target does not own the slots" + reason(moves)));
            }
            return System.nanoTime() - until > 0
                    ? Future.succeededFuture(figures(keys, 1))
                    : vertx.timer(POLL_MILLIS).compose(tick -> awaitEnd(order, keys, until));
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

    /** Returns the migrations that involve any of the slots. */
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

    /** Returns whether a node owns the slots, according to the local node's {@code CLUSTER NODES}. */
    private boolean owns(NodeId owner, SlotSet slots) {
        return node.clusterNodes()
                .flatMap(nodes -> nodes.node(owner))
                .map(ClusterNodeLine::slots)
                .filter(owned -> owned.containsAll(slots))
                .isPresent();
    }

    /**
     * Stops the migration on the local node, and reports whether the target owns the slots. A node that is neither the
     * source nor the target only reports its view.
     */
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
        return node.refresh().map(read -> ownershipOutcome(order));
    }

    private NodeId self() {
        return node.state().view().map(NodeView::id).orElseThrow();
    }

    /**
     * Cancels the import on the target from the source's side. A target that drives the migration retries forever, even
     * if its agent is down.
     */
    private Future<Boolean> refusedAtTarget(SlotOrder.SettleSlots order) {
        return new ServingNode(node)
                .run(COMMAND)
                .compose(known -> takesSlots(known) ? imports.endAtTarget(order) : Future.succeededFuture(false));
    }

    private Future<Void> cancel(SlotSet slots) {
        return node.run(CANCEL).compose(cancelled -> SlotImport.cancel(node, slots));
    }

    /**
     * Makes the target refuse the migration by setting one slot to IMPORTING. A server with such a slot accepts no
     * server-side import. It also rejects the state while an import is running, so this method retries.
     */
    private Future<Outcome> refuse(SlotOrder.SettleSlots order, long until) {
        Request mark = SlotCommands.mark(SlotMark.Kind.IMPORTING, order.slots().first(), order.source());
        return closeLinks()
                .compose(closed -> imports.end(order.slots()))
                .compose(ended -> marks.run(mark))
                .compose(marked -> node.refresh().map(read -> marked))
                .compose(marked -> {
                    if (!marked.isError() || owns(order.target(), order.slots())) {
                        return Future.succeededFuture(ownershipOutcome(order));
                    }
                    return System.nanoTime() - until > 0
                            ? Future.succeededFuture(Outcome.failed("the target is still importing slots: " + marked.error()))
                            : vertx.timer(POLL_MILLIS).compose(tick -> refuse(order, until));
                });
    }

    /**
     * Closes all migration links, because {@code CLIENT LIST} does not show which slots a link belongs to. Other
     * migrations are restarted.
     */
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
                return node.refresh().map(read -> ownershipOutcome(order));
            }
            return System.nanoTime() - until > 0
                    ? Future.succeededFuture(Outcome.failed("the source is handing over slots " + order.slots() + " (state " + state.get() + "), but the target has not confirmed that it owns them"))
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

    private Outcome ownershipOutcome(SlotOrder.SettleSlots order) {
        long taken = owns(order.target(), order.slots()) ? 1 : 0;
        return Outcome.DONE.with(Map.of(SlotOrder.SettleSlots.TAKEN, taken)).read();
    }
}
