package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Starts and stops server-side slot imports on the target, with {@code CLUSTER MIGRATION} of Redis 8.4.
 *
 * <p>The target decides the outcome: it becomes the owner atomically, and never after its task has been cancelled.
 * However, the server retries a failed task every second, forever. A target that was partitioned could therefore take
 * slots after its shard has elected another primary. To prevent that, a task is cancelled as soon as the leader stops
 * requesting it.
 *
 * <p>A server runs one task at a time, as either the source or the target. Other migrations wait.
 */
final class SlotImport {
    private static final Request TASKS = NodeRequests.of("CLUSTER", "MIGRATION", "STATUS", "ALL");
    private static final long POLL_MILLIS = 5;
    private static final long UNASKED_MILLIS = 1000;
    private static final long LONGEST_END_MILLIS = 800;
    /** The error that the source or the target returns while it is running another task. */
    private static final String BUSY = "ASM task is already in progress";

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch node;
    /** The number of commands that are still running. */
    private int orders;

    private long unasked = -1;
    /** Counts the calls of {@link #end}. A start that overlaps such a call is abandoned. */
    private long ended;

    SlotImport(Vertx vertx, AgentOptions options, NodeWatch node) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
    }

    /**
     * One entry of {@code CLUSTER MIGRATION STATUS}. A failed task remains until it is cancelled, and blocks
     * {@code SETSLOT} for its slots.
     */
    private record Task(String id, String operation, SlotSet slots, String state, String error) {
        private static final Set<String> ENDS = Set.of("completed", "canceled");

        static Task of(Map<String, String> fields) {
            return new Task(
                    fields.getOrDefault("id", ""),
                    fields.getOrDefault("operation", ""),
                    SlotSet.parse(fields.getOrDefault("slots", "")),
                    fields.getOrDefault("state", ""),
                    fields.getOrDefault("last_error", ""));
        }

        boolean isOpen() {
            return !ENDS.contains(state);
        }

        /**
         * Returns whether the task occupies the server. A source does not retry a failed task, so it is free for other
         * slots.
         */
        boolean isUnderWay() {
            return isOpen() && (isImport() || !hasFailed());
        }

        boolean isImport() {
            return operation.equals("import");
        }

        boolean concerns(SlotSet some) {
            return slots.intersects(some);
        }

        boolean hasFailed() {
            return state.equals("failed");
        }
    }

    /**
     * A running command and its progress.
     *
     * @param endedBefore the cancellation count when the command arrived
     * @param begun whether the node has had a task for this command
     */
    private record Turn(SlotOrder.MigrateSlots order, Permit permit, long until, long endedBefore, boolean begun) {
        Turn begin() {
            return new Turn(order, permit, until, endedBefore, true);
        }
    }

    /** Starts the import as soon as the server is free, unless it is already running, and waits for it to end. */
    Future<Outcome> migrate(SlotOrder.MigrateSlots order, Permit permit) {
        orders++;
        vertx.cancelTimer(unasked);
        long until = System.nanoTime() + order.maxMillis() * 1_000_000;
        return goOn(new Turn(order, permit, until, ended, false)).onComplete(answer -> answered());
    }

    private void answered() {
        if (--orders == 0) {
            cancelUnlessAsked();
        }
    }

    private void cancelUnlessAsked() {
        vertx.cancelTimer(unasked);
        unasked = vertx.setTimer(
                UNASKED_MILLIS, over -> cancel(node, Task::isImport).onFailure(busy -> {
                    if (orders == 0) {
                        cancelUnlessAsked();
                    }
                }));
    }

    private Future<Outcome> goOn(Turn turn) {
        SlotSet slots = turn.order().slots();
        return tasks(node).compose(tasks -> {
            // The server lists the newest task first.
            Optional<Task> last =
                    tasks.stream().filter(task -> task.concerns(slots)).findFirst();
            String error = last.map(Task::error).orElse("");
            if (last.filter(task -> task.isImport() && task.hasFailed()).isPresent() && !error.contains(BUSY)) {
                return Future.succeededFuture(Outcome.failed("the server-side slot import failed: " + error));
            }
            if (tasks.stream().anyMatch(Task::isUnderWay)) {
                return later(last.filter(Task::isUnderWay).isPresent() ? turn.begin() : turn);
            }
            return node.refresh().compose(read -> {
                if (owns(slots)) {
                    return Future.succeededFuture(figures(0));
                }
                return turn.begun()
                        ? Future.succeededFuture(Outcome.failed("the server-side slot import ended, but the target does not own the slots: " + error))
                        : begin(turn);
            });
        });
    }

    private Future<Outcome> begin(Turn turn) {
        return turn.permit()
                .demanded()
                .compose(permitted -> ended == turn.endedBefore()
                        ? node.run(take(turn.order().slots()))
                        : Future.succeededFuture(NodeReply.error("the migration was cancelled before it started")))
                .compose(reply -> {
                    if (reply.isError() && !reply.error().contains(BUSY)) {
                        return Future.succeededFuture(
                                Outcome.failed("the target refused the server-side slot import: " + reply.error()));
                    }
                    return later(reply.isError() ? turn : turn.begin());
                });
    }

    private static Request take(SlotSet slots) {
        List<String> words = new ArrayList<>(List.of("MIGRATION", "IMPORT"));
        for (SlotRange range : slots.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        return NodeRequests.of("CLUSTER", words);
    }

    private Future<Outcome> later(Turn turn) {
        return System.nanoTime() - turn.until() > 0
                ? Future.succeededFuture(figures(1))
                : vertx.timer(POLL_MILLIS).compose(tick -> goOn(turn));
    }

    private boolean owns(SlotSet slots) {
        return node.clusterNodes()
                .filter(nodes -> nodes.myself().slots().containsAll(slots))
                .isPresent();
    }

    /** Returns an outcome without a key count, because the source's agent counts the keys. */
    private static Outcome figures(long left) {
        return Outcome.DONE.with(new MoveFigures(0, 0, left, 0).toMap()).read();
    }

    /** Cancels the import of these slots, and prevents commands that have already arrived from starting it. */
    Future<Void> end(SlotSet slots) {
        ended++;
        return cancel(node, slots);
    }

    /**
     * Cancels the import on the target, from the source's agent. Returns true if the target does not own the slots and
     * will not import them, and false otherwise or if it does not respond.
     */
    Future<Boolean> endAtTarget(SlotOrder.SettleSlots order) {
        Optional<ClusterNodeLine> line = node.clusterNodes().flatMap(nodes -> nodes.node(order.target()));
        if (line.isEmpty()) {
            return Future.succeededFuture(false);
        }
        RedisAddress address = RedisAddress.tcp(line.get().host(), line.get().port());
        SideConnection connection = new SideConnection(vertx, options, address);
        // A server starts no import while one of its slots is IMPORTING. The command fails if the target already owns
        // the slot.
        Request mark = SlotCommands.mark(SlotMark.Kind.IMPORTING, order.slots().first(), order.source());
        Future<NodeReply> marked = cancel(connection, order.slots()).compose(cancelled -> connection.run(mark));
        return TimeLimit.within(vertx, LONGEST_END_MILLIS, marked)
                .map(reply -> !reply.isError())
                .otherwise(false)
                .eventually(connection::close);
    }

    /** Cancels the tasks that involve any of the slots. Does nothing on a server without {@code CLUSTER MIGRATION}. */
    static Future<Void> cancel(NodeCommands server, SlotSet slots) {
        return cancel(server, task -> task.concerns(slots));
    }

    private static Future<Void> cancel(NodeCommands server, Predicate<Task> which) {
        return tasks(server).compose(tasks -> {
            List<Request> requests = tasks.stream()
                    .filter(task -> task.isOpen() && which.test(task))
                    .map(task -> NodeRequests.of("CLUSTER", "MIGRATION", "CANCEL", "ID", task.id()))
                    .toList();
            return requests.isEmpty()
                    ? Future.succeededFuture()
                    : server.run(requests).mapEmpty();
        });
    }

    /**
     * Returns the state of a source's task that may have handed over some of the slots, or empty if there is none.
     * Failed tasks are cancelled first.
     */
    static Future<Optional<String>> givenAway(NodeCommands source, SlotSet slots) {
        return cancel(source, task -> task.hasFailed() && task.concerns(slots))
                .compose(cleared -> tasks(source))
                .map(tasks -> tasks.stream()
                        .filter(task -> task.isOpen() && task.concerns(slots))
                        .findFirst()
                        .map(Task::state));
    }

    private static Future<List<Task>> tasks(NodeCommands server) {
        return new ServingNode(server).run(TASKS).map(reply -> IntStream.range(0, reply.size())
                .mapToObj(i -> Task.of(reply.element(i).fields()))
                .toList());
    }
}
