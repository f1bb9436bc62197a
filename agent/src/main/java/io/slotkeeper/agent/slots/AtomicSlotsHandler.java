package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.FunctionLibraries;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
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
    static final Request SUPPORT_QUERY =
            NodeRequests.of("COMMAND", "INFO", "cluster|migrateslots", "cluster|migration");

    private static final int SOURCE_DRIVEN = 0;
    private static final int TARGET_DRIVEN = 1;

    private static final Request CANCEL = NodeRequests.of("CLUSTER", "CANCELSLOTMIGRATIONS");
    private static final Request GET_MIGRATIONS = NodeRequests.of("CLUSTER", "GETSLOTMIGRATIONS");
    private static final long POLL_MILLIS = 5;
    private static final long SETTLE_TIMEOUT_NANOS = 1_000_000_000L;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeWatch node;
    private final NodeCommands slowConnection;
    private final SlotImport imports;
    /**
     * Counts the commands that have stopped a migration on this source. A start that overlaps such a command is
     * abandoned.
     */
    private long settleCount;

    /**
     * @param slowConnection a second connection to the same node, for commands that wait for its replicas
     */
    public AtomicSlotsHandler(Vertx vertx, AgentOptions options, NodeWatch node, NodeCommands slowConnection) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.slowConnection = slowConnection;
        this.imports = new SlotImport(vertx, options, node);
    }

    /** Returns whether a reply to {@link #SUPPORT_QUERY} shows support for server-side migration. */
    static boolean isSupported(NodeReply commandInfo) {
        return hasCommand(commandInfo, SOURCE_DRIVEN) || hasCommand(commandInfo, TARGET_DRIVEN);
    }

    /** Returns whether the target drives the migration, as on Redis 8.4. */
    private static boolean isTargetDriven(NodeReply commandInfo) {
        return hasCommand(commandInfo, TARGET_DRIVEN);
    }

    private static boolean hasCommand(NodeReply commandInfo, int index) {
        return commandInfo.size() > index && commandInfo.element(index).size() > 0;
    }

    /** One entry of {@code CLUSTER GETSLOTMIGRATIONS}. The server also lists migrations that have ended. */
    private record Migration(SlotSet slots, String state, String message) {
        private static final List<String> FINAL_STATES = List.of("success", "failed", "cancelled");

        static Migration of(Map<String, String> fields) {
            return new Migration(
                    SlotSet.parse(fields.getOrDefault("slot_ranges", "")),
                    fields.getOrDefault("state", ""),
                    fields.getOrDefault("message", ""));
        }

        boolean hasEnded() {
            return FINAL_STATES.contains(state);
        }
    }

    /** Starts a migration unless it is already running, and waits for it to end. */
    public Future<Outcome> migrate(SlotCommand.MigrateSlots command, Validity validity) {
        NodeId target = command.target().id();
        if (localNodeId().equals(target)) {
            return imports.migrate(command, validity);
        }
        long settleCountAtStart = settleCount;
        return node.refresh().compose(read -> {
            if (owns(target, command.slots())) {
                return Future.succeededFuture(progress(0, 0));
            }
            return node.run(SlotRequests.count(command.slots())).compose(counts -> {
                long keys = counts.stream().mapToLong(NodeReply::number).sum();
                return new ServingNode(node)
                        .run(SUPPORT_QUERY)
                        .compose(commandInfo -> isTargetDriven(commandInfo)
                                ? Future.succeededFuture(delegateToTarget(keys))
                                : migrateFromSource(command, validity, keys, settleCountAtStart));
            });
        });
    }

    private static Outcome delegateToTarget(long keys) {
        Map<String, Long> progress = new HashMap<>(new MoveStats(keys, 0, 1, 0).toMap());
        progress.put(SlotCommand.MigrateSlots.BY_TARGET, 1L);
        return Outcome.DONE.withStats(progress).markFresh();
    }

    private Future<Outcome> migrateFromSource(
            SlotCommand.MigrateSlots command, Validity validity, long keys, long settleCountAtStart) {
        long deadlineNanos = System.nanoTime() + command.maxMillis() * 1_000_000;
        return migrations(command.slots()).compose(migrations -> {
            if (migrations.stream().anyMatch(migration -> !migration.hasEnded())) {
                return awaitEnd(command, keys, deadlineNanos);
            }
            return FunctionLibraries.copyToTarget(vertx, options, new ServingNode(node), command.target())
                    .compose(librariesCopied -> validity.requireValid())
                    .compose(permitted -> settleCount == settleCountAtStart
                            ? node.run(migrateSlotsRequest(
                                    command.slots(), command.target().id()))
                            : Future.succeededFuture(NodeReply.error("the migration was cancelled before it started")))
                    .compose(reply ->
                            reply.isError() ? refused(command, keys, reply) : awaitEnd(command, keys, deadlineNanos));
        });
    }

    /**
     * Handles a refused start. The migration of an earlier command may have completed since the slot owners were last
     * read.
     */
    private Future<Outcome> refused(SlotCommand.MigrateSlots command, long keys, NodeReply errorReply) {
        return node.refresh()
                .map(read -> owns(command.target().id(), command.slots())
                        ? progress(keys, 0)
                        : Outcome.failed("the source refused the server-side slot migration: " + errorReply.error()));
    }

    private static Request migrateSlotsRequest(SlotSet slots, NodeId target) {
        List<String> words = new ArrayList<>(List.of("MIGRATESLOTS", "SLOTSRANGE"));
        for (SlotRange range : slots.ranges()) {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        }
        words.addAll(List.of("NODE", target.hex()));
        return NodeRequests.of("CLUSTER", words);
    }

    private Future<Outcome> awaitEnd(SlotCommand.MigrateSlots command, long keys, long deadlineNanos) {
        return migrations(command.slots()).compose(migrations -> {
            if (migrations.stream().allMatch(Migration::hasEnded)) {
                return node.refresh()
                        .map(read -> owns(command.target().id(), command.slots())
                                ? progress(keys, 0)
                                : Outcome.failed(
                                        "the server-side slot migration has ended, but the target does not own the slots"
                                                + reason(migrations)));
            }
            return System.nanoTime() - deadlineNanos > 0
                    ? Future.succeededFuture(progress(keys, 1))
                    : vertx.timer(POLL_MILLIS).compose(tick -> awaitEnd(command, keys, deadlineNanos));
        });
    }

    private static String reason(List<Migration> migrations) {
        return migrations.stream()
                .map(Migration::message)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(text -> ": " + text)
                .orElse("");
    }

    private static Outcome progress(long keys, long left) {
        return Outcome.DONE.withStats(new MoveStats(keys, 0, left, 0).toMap()).markFresh();
    }

    /** Returns the migrations that involve any of the slots. */
    private Future<List<Migration>> migrations(SlotSet slots) {
        return new ServingNode(node).run(GET_MIGRATIONS).map(reply -> {
            List<Migration> migrations = new ArrayList<>();
            for (int i = 0; i < reply.size(); i++) {
                Migration migration = Migration.of(reply.element(i).fields());
                if (migration.slots().intersects(slots)) {
                    migrations.add(migration);
                }
            }
            return migrations;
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
    public Future<Outcome> settle(SlotCommand.SettleSlots command, Validity validity) {
        long deadlineNanos = System.nanoTime() + SETTLE_TIMEOUT_NANOS;
        if (localNodeId().equals(command.target())) {
            return validity.requireValid().compose(permitted -> refuseImport(command, deadlineNanos));
        }
        if (localNodeId().equals(command.source())) {
            settleCount++;
            return validity.requireValid()
                    .compose(permitted -> command.refused() ? Future.succeededFuture(true) : cancelAtTarget(command))
                    .compose(refused -> refused ? cancel(command.slots()) : closeLinks())
                    .compose(ended -> awaitSourceSettled(command, deadlineNanos));
        }
        return node.refresh().map(read -> ownershipOutcome(command));
    }

    private NodeId localNodeId() {
        return node.state().nodeState().map(ReportedNodeState::id).orElseThrow();
    }

    /**
     * Cancels the import on the target from the source's side. A target that drives the migration retries forever, even
     * if its agent is down.
     */
    private Future<Boolean> cancelAtTarget(SlotCommand.SettleSlots command) {
        return new ServingNode(node)
                .run(SUPPORT_QUERY)
                .compose(commandInfo ->
                        isTargetDriven(commandInfo) ? imports.cancelAtTarget(command) : Future.succeededFuture(false));
    }

    private Future<Void> cancel(SlotSet slots) {
        return node.run(CANCEL).compose(cancelled -> SlotImport.cancel(node, slots));
    }

    /**
     * Makes the target refuse the migration by setting one slot to IMPORTING. A server with such a slot accepts no
     * server-side import. It also rejects the state while an import is running, so this method retries.
     */
    private Future<Outcome> refuseImport(SlotCommand.SettleSlots command, long deadlineNanos) {
        Request mark = SlotRequests.setMigrationState(
                SlotStateChange.Kind.IMPORTING, command.slots().first(), command.source());
        return closeLinks()
                .compose(closed -> imports.cancelImport(command.slots()))
                .compose(ended -> slowConnection.run(mark))
                .compose(marked -> node.refresh().map(read -> marked))
                .compose(marked -> {
                    if (!marked.isError() || owns(command.target(), command.slots())) {
                        return Future.succeededFuture(ownershipOutcome(command));
                    }
                    return System.nanoTime() - deadlineNanos > 0
                            ? Future.succeededFuture(
                                    Outcome.failed("the target is still importing slots: " + marked.error()))
                            : vertx.timer(POLL_MILLIS).compose(tick -> refuseImport(command, deadlineNanos));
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

    private Future<Outcome> awaitSourceSettled(SlotCommand.SettleSlots command, long deadlineNanos) {
        return runningMigrationState(command.slots()).compose(state -> {
            if (state.isEmpty()) {
                return node.refresh().map(read -> ownershipOutcome(command));
            }
            return System.nanoTime() - deadlineNanos > 0
                    ? Future.succeededFuture(Outcome.failed("the source is handing over slots " + command.slots()
                            + " (state " + state.get() + "), but the target has not confirmed that it owns them"))
                    : vertx.timer(POLL_MILLIS).compose(tick -> awaitSourceSettled(command, deadlineNanos));
        });
    }

    private Future<Optional<String>> runningMigrationState(SlotSet slots) {
        return migrations(slots).compose(migrations -> migrations.stream()
                .filter(migration -> !migration.hasEnded())
                .findFirst()
                .map(migration -> Future.succeededFuture(Optional.of(migration.state())))
                .orElseGet(() -> SlotImport.exportState(node, slots)));
    }

    private Outcome ownershipOutcome(SlotCommand.SettleSlots command) {
        long taken = owns(command.target(), command.slots()) ? 1 : 0;
        return Outcome.DONE
                .withStats(Map.of(SlotCommand.SettleSlots.TAKEN, taken))
                .markFresh();
    }
}
