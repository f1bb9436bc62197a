package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.DisconnectTracker;
import io.slotkeeper.agent.copy.MigrationSockets;
import io.slotkeeper.agent.copy.SlotCopy;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.FinishedCopies;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Keyspace;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Copies slots to another node, running one copy at a time; see {@link SlotCopy}. */
final class CopySlotsHandler {
    private static final String PEER_CONNECTION_NAME = "slotkeeper-look";
    private static final int PEER_TIMEOUT_MILLIS = 1500;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final NodeWatch watch;
    private final CutoverPause pause;
    private final FinishedCopies finished;
    private final CutoverHandler cutovers;
    private Optional<SlotCopy> copy = Optional.empty();
    private final DisconnectTracker disconnects = new DisconnectTracker();

    CopySlotsHandler(
            Vertx vertx,
            AgentOptions options,
            NodeCommands node,
            NodeWatch watch,
            CutoverHandler cutovers,
            FinishedCopies finished) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.watch = watch;
        this.pause = cutovers.pause();
        this.finished = finished;
        this.cutovers = cutovers;
    }

    Future<Outcome> handle(SlotCommand.CopySlots command, Validity validity) {
        String conflict = pause.conflictWith(command.slots());
        if (!conflict.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(conflict));
        }
        Future<Outcome> done = switch (command.step()) {
            case BEGIN ->
                stop().compose(stopped -> pause.abort(command.slots(), validity))
                        .compose(resumed -> begin(command, validity));
            case GO_ON ->
                pause.abort(command.slots(), validity)
                        .compose(resumed -> runningCopy(command))
                        .compose(running -> continueCopy(running, command));
            case FINISH -> runningCopy(command).compose(running -> finish(running, command, validity));
            case STOP ->
                stop(command)
                        .compose(stopped -> pause.abort(command.slots(), validity))
                        .compose(resumed -> clearSlotStates(command.slots()).map(closed -> resumed));
        };
        return done.recover(Outcome::fromFailure).map(outcome -> explainFailure(outcome, command));
    }

    private Outcome explainFailure(Outcome outcome, SlotCommand.CopySlots command) {
        if (outcome.result() != Result.FAILED) {
            return outcome;
        }
        String reason = disconnects.recordFailure(command.slots(), outcome.text());
        return reason.equals(outcome.text()) ? outcome : Outcome.failed(reason);
    }

    private Future<Void> stop() {
        copy.ifPresent(SlotCopy::close);
        copy = Optional.empty();
        watch.endAllowedSilence();
        return Future.succeededFuture();
    }

    private Future<Void> stop(SlotCommand.CopySlots command) {
        return copy.filter(now -> now.slots().intersects(command.slots())).isPresent()
                ? stop()
                : Future.succeededFuture();
    }

    /**
     * Starts a copy, and checks the command again after connecting. An agent that was suspended while connecting must
     * not write to slots that have since moved to another node.
     */
    private Future<Outcome> begin(SlotCommand.CopySlots command, Validity validity) {
        finished.forget(command.slots());
        SlotCopy fresh = new SlotCopy(vertx, options, node, command);
        copy = Optional.of(fresh);
        return requireOnlyDatabase0()
                .compose(only -> SlotCopy.requireNotShuttingDown(node))
                .compose(stays -> fresh.begin())
                .compose(begun -> validity.requireValid())
                .onFailure(e -> fresh.close())
                .compose(permitted -> continueCopy(fresh, command));
    }

    /**
     * Fails if the node has keys outside database 0. Some servers support several databases in cluster mode, and those
     * keys would be left behind.
     */
    private Future<Void> requireOnlyDatabase0() {
        return node.run(RedisRequest.INFO_KEYSPACE)
                .map(info -> Keyspace.parse(info.text()).otherDatabases())
                .compose(others -> others.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(MoveProblem.OTHER_DATABASES.message("the node has keys in the databases "
                                + others + ", and only database 0 can be migrated")));
    }

    private Future<SlotCopy> runningCopy(SlotCommand.CopySlots command) {
        Optional<SlotCopy> matching = copy.filter(now -> now.matches(command));
        // The copy may have failed between two commands.
        return matching.filter(now -> now.failureReason().isEmpty())
                .map(Future::succeededFuture)
                .orElse(Future.failedFuture(matching.map(SlotCopy::failureReason)
                        .orElse("no copy of these slots is in progress; the copy must start again")));
    }

    /** Allows the node to be silent, because serializing a big key may take a long time. */
    private void allowSilence(SlotCommand.CopySlots command) {
        watch.allowSilence(command.limits().maxMillis() + NodeWatch.LARGEST_VALUE_MILLIS);
    }

    private Future<Outcome> continueCopy(SlotCopy running, SlotCommand.CopySlots command) {
        allowSilence(command);
        cutovers.prepare(command.slots(), command.target());
        return running.run(command).map(caughtUp -> progressOutcome(running, caughtUp));
    }

    private Future<Outcome> finish(SlotCopy running, SlotCommand.CopySlots command, Validity validity) {
        allowSilence(command);
        return pause.begin(command, validity)
                .map(paused -> paused.result() == Result.DONE ? verifyStillOwned(command.slots(), paused) : paused)
                .compose(paused -> paused.result() == Result.DONE
                        ? copyRest(running, command, paused.offset())
                                .compose(complete -> complete
                                        ? completeOutcome(running)
                                        : Future.succeededFuture(progressOutcome(running, false)))
                                .recover(Outcome::fromFailure)
                                .compose(outcome -> resumeUnlessComplete(outcome, command, validity))
                        : pause.abort(command.slots(), validity).map(resumed -> paused));
    }

    /**
     * Copies the remaining keys and checks the databases again. The replication stream does not reveal every key that
     * enters another database, because {@code MOVE} needs no {@code SELECT}.
     */
    private Future<Boolean> copyRest(SlotCopy running, SlotCommand.CopySlots command, long offset) {
        Future<Void> databases =
                watch.is(ReportedNodeState::mayBeValkey) ? requireOnlyDatabase0() : Future.succeededFuture();
        return running.finish(command.within(pause.remainingCopyMillis()), offset)
                .compose(databases::map);
    }

    /**
     * Verifies that the slots have not been migrated or opened by other means since their keys were listed. Otherwise
     * the copied keys are not authoritative.
     */
    private Outcome verifyStillOwned(SlotSet slots, Outcome paused) {
        boolean stillOwned = watch.view()
                .filter(nodeState -> nodeState.slots().containsAll(slots))
                .filter(nodeState -> !nodeState.anomalies().open().intersects(slots))
                .isPresent();
        return stillOwned
                ? paused
                : Outcome.failed("the node no longer owns all of slots " + slots
                        + ", or some are IMPORTING or MIGRATING: another tool" + " is migrating them");
    }

    /** Returns the outcome of a copy step. A copy changes nothing in the node report, so no refresh is needed. */
    private static Outcome progressOutcome(SlotCopy copy, boolean complete) {
        return Outcome.DONE_FRESH.withStats(copy.stats(complete));
    }

    /**
     * Returns the outcome of a complete copy. The target has the keys even if it does not report its replication
     * position.
     */
    private Future<Outcome> completeOutcome(SlotCopy running) {
        Outcome outcome = progressOutcome(running, true);
        return running.verifyTarget().map(reached -> {
            Map<String, Long> stats = new HashMap<>(outcome.stats());
            reached.ifPresent(point -> {
                finished.remember(running.slots(), point);
                stats.putAll(point.toMap());
            });
            return outcome.withStats(stats);
        });
    }

    /** Keeps writes paused only if the copy is complete, because the leader never commits an incomplete copy. */
    private Future<Outcome> resumeUnlessComplete(Outcome outcome, SlotCommand.CopySlots command, Validity validity) {
        boolean complete = outcome.result() == Result.DONE && outcome.stats().get("left") == 0;
        return complete
                ? stop().map(closed -> outcome)
                : pause.abort(command.slots(), validity).map(resumed -> outcome);
    }

    /**
     * Handles slots that are in the MIGRATING state on the source while an operation copies them. Either a promotion has
     * left that state behind, or an operator is migrating the slots manually. In the second case the other node holds keys
     * that exist nowhere else, and they cannot be distinguished from copies.
     *
     * <p>Clears the MIGRATING state of these slots. It also clears the IMPORTING state of slots that the node owns, which
     * a Valkey node may have kept from its time as a replica. Fails without changing any slot if the destination node
     * holds keys in them or does not reply.
     */
    private Future<Void> clearSlotStates(SlotSet slots) {
        return SlotRequests.readNodes(node).compose(nodes -> {
            List<OpenSlotGroup> open = nodes.myself().openSlots().stream()
                    .filter(group -> group.direction() == Direction.MIGRATING)
                    .filter(group -> group.slots().intersects(slots))
                    .toList();
            SlotSet ownedButImporting =
                    nodes.myself().importingSlots().intersect(nodes.myself().slots());
            return Future.all(open.stream()
                            .map(group -> requirePeerEmpty(
                                    nodes.node(group.peer()), group.slots().intersect(slots)))
                            .toList())
                    .compose(
                            empty -> node.run(OpenSlotGroup.all(open).union(ownedButImporting).intersect(slots).stream()
                                    .mapToObj(SlotRequests::setStable)
                                    .toList()))
                    .mapEmpty();
        });
    }

    private Future<Void> requirePeerEmpty(Optional<ClusterNodeLine> peer, SlotSet slots) {
        if (peer.isEmpty() || peer.get().host().isEmpty()) {
            // The cluster has forgotten the peer, so any keys that it still holds are unreachable.
            return Future.succeededFuture();
        }
        RedisAddress address = RedisAddress.tcp(peer.get().host(), peer.get().port());
        MigrationSockets sockets = new MigrationSockets(vertx, options);
        Future<List<NodeReply>> counted = sockets.toTarget(address, PEER_CONNECTION_NAME)
                .compose(opened -> opened.run(SlotRequests.count(slots)))
                .compose(counts -> NodeReply.requireAccepted(counts, error -> error));
        return TimeLimit.within(vertx, PEER_TIMEOUT_MILLIS, counted)
                .eventually(sockets::close)
                .map(counts -> counts.stream().allMatch(count -> count.number() == 0)
                        ? ""
                        : "which already holds keys in these slots")
                .otherwise(silent -> "which does not respond")
                .compose(obstacle -> obstacle.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(MoveProblem.MOVED_BY_HAND.message("slots " + slots.abbreviated()
                                + " are being migrated manually to " + address + ", " + obstacle)));
    }
}
