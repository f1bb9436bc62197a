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
 * Has the node take whole slots from their owner by itself, and ends that: {@code CLUSTER MIGRATION} of Redis 8.4.
 *
 * <p>The target decides: it owns the slots from one moment to the next, and never when its task was cancelled before. But a task that fails is begun
 * again every second, for ever. A target that was cut off would so take slots when its shard has another primary already. Therefore a task is cancelled
 * when no leader asks for it any more.
 *
 * <p>A server has one task at a time, as a source or as a target; others wait for their turn.
 */
final class SlotImport {
    private static final Request TASKS = NodeRequests.of("CLUSTER", "MIGRATION", "STATUS", "ALL");
    private static final long POLL_MILLIS = 5;
    private static final long UNASKED_MILLIS = 1000;
    private static final long LONGEST_END_MILLIS = 800;
    /** How both servers say that it is not the slots' turn. */
    private static final String BUSY = "ASM task is already in progress";

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch node;
    /** Orders that have no answer yet. */
    private int orders;

    private long unasked = -1;
    /** How often tasks were ended here. */
    private long ended;

    SlotImport(Vertx vertx, AgentOptions options, NodeWatch node) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
    }

    /** What a server says of a task. One that has failed is there until it is cancelled, and nobody can mark its slots. */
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

        /** A source that has failed does not try again, and may take other slots. */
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
     * An order, and what has become of it.
     *
     * @param endedBefore tasks that had been ended when it came
     * @param begun the node has had a task for it
     */
    private record Turn(SlotOrder.MigrateSlots order, Permit permit, long until, long endedBefore, boolean begun) {
        Turn begin() {
            return new Turn(order, permit, until, endedBefore, true);
        }
    }

    /** Begins to take the slots when it is their turn, unless that is under way, and waits for the end. */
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
            // The newest is the first.
            Optional<Task> last =
                    tasks.stream().filter(task -> task.concerns(slots)).findFirst();
            String error = last.map(Task::error).orElse("");
            if (last.filter(task -> task.isImport() && task.hasFailed()).isPresent() && !error.contains(BUSY)) {
                return Future.succeededFuture(Outcome.failed("the node could not take slots: " + error));
            }
            if (tasks.stream().anyMatch(Task::isUnderWay)) {
                return later(last.filter(Task::isUnderWay).isPresent() ? turn.begin() : turn);
            }
            return node.refresh().compose(read -> {
                if (owns(slots)) {
                    return Future.succeededFuture(figures(0));
                }
                return turn.begun()
                        ? Future.succeededFuture(Outcome.failed("the node was kept from taking slots: " + error))
                        : begin(turn);
            });
        });
    }

    private Future<Outcome> begin(Turn turn) {
        return turn.permit()
                .demanded()
                .compose(permitted -> ended == turn.endedBefore()
                        ? node.run(take(turn.order().slots()))
                        : Future.succeededFuture(NodeReply.error("the move was ended before it began")))
                .compose(reply -> {
                    if (reply.isError() && !reply.error().contains(BUSY)) {
                        return Future.succeededFuture(
                                Outcome.failed("the node refused to take slots: " + reply.error()));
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

    /** The keys are the source's to count. */
    private static Outcome figures(long left) {
        return Outcome.DONE.with(new MoveFigures(0, 0, left, 0).toMap()).read();
    }

    /** The node does not go on taking these slots, nor begin to because of an order that has come already. */
    Future<Void> end(SlotSet slots) {
        ended++;
        return cancel(node, slots);
    }

    /** The same at the target, from the source. Returns whether it does not own the slots and takes them no more; false if nobody answers. */
    Future<Boolean> endAtTarget(SlotOrder.SettleSlots order) {
        Optional<ClusterNodeLine> line = node.clusterNodes().flatMap(nodes -> nodes.node(order.target()));
        if (line.isEmpty()) {
            return Future.succeededFuture(false);
        }
        RedisAddress address = RedisAddress.tcp(line.get().host(), line.get().port());
        SideConnection connection = new SideConnection(vertx, options, address);
        // A server begins nothing while it has marked a slot, and the owner of a slot refuses this mark.
        Request mark = SlotCommands.mark(SlotMark.Kind.IMPORTING, order.slots().first(), order.source());
        Future<NodeReply> marked = cancel(connection, order.slots()).compose(cancelled -> connection.run(mark));
        return TimeLimit.within(vertx, LONGEST_END_MILLIS, marked)
                .map(reply -> !reply.isError())
                .otherwise(false)
                .eventually(connection::close);
    }

    /** Cancels the tasks that have to do with some of the slots; there are none where the server knows no such thing. */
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

    /** How far a source is that has given some of the slots away, if it may have; what has failed there is cleared away. */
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
