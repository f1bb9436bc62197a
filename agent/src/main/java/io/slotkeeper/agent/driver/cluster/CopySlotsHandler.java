package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.DisconnectTracker;
import io.slotkeeper.agent.copy.ManualMigrationCleaner;
import io.slotkeeper.agent.copy.ShutdownCheck;
import io.slotkeeper.agent.copy.SlotCopy;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.FinishedCopies;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Keyspace;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Copies slots to another node, running one copy at a time; see {@link SlotCopy}. */
final class CopySlotsHandler {

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final NodeWatch watch;
    private final CutoverPause pause;
    private final ManualMigrationCleaner manuallyOpened;
    private final FinishedCopies finished;
    private final CutoverHandler cutovers;
    private final DisconnectTracker disconnects = new DisconnectTracker();
    private Optional<SlotCopy> copy = Optional.empty();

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
        this.manuallyOpened = new ManualMigrationCleaner(vertx, options, node);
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
                        .compose(resumed ->
                                manuallyOpened.clearSlotStates(command.slots()).map(closed -> resumed));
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
                .compose(only -> ShutdownCheck.requireNotShuttingDown(node))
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
}
