package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.RedisAddress;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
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
    private static final Request LIST_TASKS = NodeRequests.of("CLUSTER", "MIGRATION", "STATUS", "ALL");
    private static final long POLL_MILLIS = 5;
    private static final long IDLE_CANCEL_MILLIS = 1000;
    private static final long REMOTE_CANCEL_TIMEOUT_MILLIS = 800;
    /** The error that the source or the target returns while it is running another task. */
    private static final String BUSY_ERROR = "ASM task is already in progress";

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch node;
    /** The number of commands that are still running. */
    private int runningCommands;

    private long idleTimer = -1;
    /** Counts the calls of {@link #cancelImport}. A start that overlaps such a call is abandoned. */
    private long cancelCount;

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
        private static final Set<String> FINAL_STATES = Set.of("completed", "canceled");

        static Task of(Map<String, String> fields) {
            return new Task(
                    fields.getOrDefault("id", ""),
                    fields.getOrDefault("operation", ""),
                    SlotSet.parse(fields.getOrDefault("slots", "")),
                    fields.getOrDefault("state", ""),
                    fields.getOrDefault("last_error", ""));
        }

        boolean isOpen() {
            return !FINAL_STATES.contains(state);
        }

        /**
         * Returns whether the task occupies the server. A source does not retry a failed task, so it is free for other
         * slots.
         */
        boolean isActive() {
            return isOpen() && (isImport() || !hasFailed());
        }

        boolean isImport() {
            return operation.equals("import");
        }

        boolean overlaps(SlotSet other) {
            return slots.intersects(other);
        }

        boolean hasFailed() {
            return state.equals("failed");
        }
    }

    /**
     * A running command and its progress.
     *
     * @param cancelCountAtStart the cancellation count when the command arrived
     * @param started whether the node has had a task for this command
     */
    private record Attempt(
            SlotCommand.MigrateSlots command,
            Validity validity,
            long deadlineNanos,
            long cancelCountAtStart,
            boolean started) {
        Attempt begin() {
            return new Attempt(command, validity, deadlineNanos, cancelCountAtStart, true);
        }
    }

    /** Starts the import as soon as the server is free, unless it is already running, and waits for it to end. */
    Future<Outcome> migrate(SlotCommand.MigrateSlots command, Validity validity) {
        runningCommands++;
        vertx.cancelTimer(idleTimer);
        long deadlineNanos = System.nanoTime() + command.maxMillis() * 1_000_000;
        return poll(new Attempt(command, validity, deadlineNanos, cancelCount, false))
                .onComplete(answer -> onCommandDone());
    }

    private void onCommandDone() {
        if (--runningCommands == 0) {
            scheduleIdleCancel();
        }
    }

    private void scheduleIdleCancel() {
        vertx.cancelTimer(idleTimer);
        idleTimer = vertx.setTimer(
                IDLE_CANCEL_MILLIS, over -> cancel(node, Task::isImport).onFailure(busy -> {
                    if (runningCommands == 0) {
                        scheduleIdleCancel();
                    }
                }));
    }

    private Future<Outcome> poll(Attempt attempt) {
        SlotSet slots = attempt.command().slots();
        return tasks(node).compose(tasks -> {
            // The server lists the newest task first.
            Optional<Task> last =
                    tasks.stream().filter(task -> task.overlaps(slots)).findFirst();
            String error = last.map(Task::error).orElse("");
            if (last.filter(task -> task.isImport() && task.hasFailed()).isPresent() && !error.contains(BUSY_ERROR)) {
                return Future.succeededFuture(Outcome.failed("the server-side slot import failed: " + error));
            }
            if (tasks.stream().anyMatch(Task::isActive)) {
                return pollLater(last.filter(Task::isActive).isPresent() ? attempt.begin() : attempt);
            }
            return node.refresh().compose(read -> {
                if (owns(slots)) {
                    return Future.succeededFuture(progress(0));
                }
                return attempt.started()
                        ? Future.succeededFuture(Outcome.failed(
                                "the server-side slot import ended, but the target does not own the slots: " + error))
                        : begin(attempt);
            });
        });
    }

    private Future<Outcome> begin(Attempt attempt) {
        return attempt.validity()
                .requireValid()
                .compose(permitted -> cancelCount == attempt.cancelCountAtStart()
                        ? node.run(importRequest(attempt.command().slots()))
                        : Future.succeededFuture(NodeReply.error("the migration was cancelled before it started")))
                .compose(reply -> {
                    if (reply.isError() && !reply.error().contains(BUSY_ERROR)) {
                        return Future.succeededFuture(
                                Outcome.failed("the target refused the server-side slot import: " + reply.error()));
                    }
                    return pollLater(reply.isError() ? attempt : attempt.begin());
                });
    }

    private static Request importRequest(SlotSet slots) {
        List<String> words = new ArrayList<>(List.of("MIGRATION", "IMPORT"));
        for (SlotRange range : slots.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        return NodeRequests.of("CLUSTER", words);
    }

    private Future<Outcome> pollLater(Attempt attempt) {
        return System.nanoTime() - attempt.deadlineNanos() > 0
                ? Future.succeededFuture(progress(1))
                : vertx.timer(POLL_MILLIS).compose(tick -> poll(attempt));
    }

    private boolean owns(SlotSet slots) {
        return node.clusterNodes()
                .filter(nodes -> nodes.myself().slots().containsAll(slots))
                .isPresent();
    }

    /** Returns an outcome without a key count, because the source's agent counts the keys. */
    private static Outcome progress(long left) {
        return Outcome.DONE.withStats(new MoveStats(0, 0, left, 0).toMap()).markFresh();
    }

    /** Cancels the import of these slots, and prevents commands that have already arrived from starting it. */
    Future<Void> cancelImport(SlotSet slots) {
        cancelCount++;
        return cancel(node, slots);
    }

    /**
     * Cancels the import on the target, from the source's agent. Returns true if the target does not own the slots and
     * will not import them, and false otherwise or if it does not respond.
     */
    Future<Boolean> cancelAtTarget(SlotCommand.SettleSlots command) {
        Optional<ClusterNodeLine> line = node.clusterNodes().flatMap(nodes -> nodes.node(command.target()));
        if (line.isEmpty()) {
            return Future.succeededFuture(false);
        }
        RedisAddress address = RedisAddress.tcp(line.get().host(), line.get().port());
        SideConnection connection = new SideConnection(vertx, options, address);
        // A server starts no import while one of its slots is IMPORTING. The command fails if the target already owns
        // the slot.
        Request mark = SlotRequests.setMigrationState(
                SlotStateChange.Kind.IMPORTING, command.slots().first(), command.source());
        Future<NodeReply> marked = cancel(connection, command.slots()).compose(cancelled -> connection.run(mark));
        return TimeLimit.within(vertx, REMOTE_CANCEL_TIMEOUT_MILLIS, marked)
                .map(reply -> !reply.isError())
                .otherwise(false)
                .eventually(connection::close);
    }

    /** Cancels the tasks that involve any of the slots. Does nothing on a server without {@code CLUSTER MIGRATION}. */
    static Future<Void> cancel(NodeCommands server, SlotSet slots) {
        return cancel(server, task -> task.overlaps(slots));
    }

    private static Future<Void> cancel(NodeCommands server, Predicate<Task> filter) {
        return tasks(server).compose(tasks -> {
            List<Request> requests = tasks.stream()
                    .filter(task -> task.isOpen() && filter.test(task))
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
    static Future<Optional<String>> exportState(NodeCommands source, SlotSet slots) {
        return cancel(source, task -> task.hasFailed() && task.overlaps(slots))
                .compose(cleared -> tasks(source))
                .map(tasks -> tasks.stream()
                        .filter(task -> task.isOpen() && task.overlaps(slots))
                        .findFirst()
                        .map(Task::state));
    }

    private static Future<List<Task>> tasks(NodeCommands server) {
        return new ServingNode(server).run(LIST_TASKS).map(reply -> IntStream.range(0, reply.size())
                .mapToObj(i -> Task.of(reply.element(i).fields()))
                .toList());
    }
}
