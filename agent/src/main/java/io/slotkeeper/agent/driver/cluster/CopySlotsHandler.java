package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.HangUps;
import io.slotkeeper.agent.copy.OpenedByHand;
import io.slotkeeper.agent.copy.Shutdown;
import io.slotkeeper.agent.copy.SlotCopy;
import io.slotkeeper.agent.copy.SlotSwitches;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.FinishedCopies;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Keyspace;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Copies slots to another node, running one copy at a time; see {@link SlotCopy}. */
final class CopySlotsHandler implements OrderHandler<SlotOrder.CopySlots> {

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeCommands node;
    private final NodeWatch watch;
    private final CopyPause pause;
    private final OpenedByHand byHand;
    private final FinishedCopies finished;
    private final SlotSwitches switches;
    private final HangUps hangUps = new HangUps();
    private Optional<SlotCopy> copy = Optional.empty();

    /** The state that a copy shares with the commands that follow it. */
    record Handover(CopyPause pause, FinishedCopies finished, SlotSwitches switches) {}

    CopySlotsHandler(Vertx vertx, AgentOptions options, NodeCommands node, NodeWatch watch, Handover handover) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.watch = watch;
        this.pause = handover.pause();
        this.byHand = new OpenedByHand(vertx, options, node);
        this.finished = handover.finished();
        this.switches = handover.switches();
    }

    @Override
    public Future<Outcome> handle(SlotOrder.CopySlots order, Permit permit) {
        String objection = pause.objection(order.slots());
        if (!objection.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(objection));
        }
        Future<Outcome> done =
                switch (order.step()) {
                    case BEGIN ->
                        stop().compose(stopped -> pause.giveUp(order.slots(), permit))
                                .compose(resumed -> begin(order, permit));
                    case GO_ON ->
                        pause.giveUp(order.slots(), permit)
                                .compose(resumed -> known(order))
                                .compose(known -> goOn(known, order));
                    case FINISH -> known(order).compose(known -> finish(known, order, permit));
                    case STOP ->
                        stop(order)
                                .compose(stopped -> pause.giveUp(order.slots(), permit))
                                .compose(resumed -> byHand.close(order.slots()).map(closed -> resumed));
                };
        return done.recover(Outcome::givenUp).map(outcome -> explained(outcome, order));
    }

    private Outcome explained(Outcome outcome, SlotOrder.CopySlots order) {
        if (outcome.result() != Result.FAILED) {
            return outcome;
        }
        String why = hangUps.explain(order.slots(), outcome.text());
        return why.equals(outcome.text()) ? outcome : Outcome.failed(why);
    }

    private Future<Void> stop() {
        copy.ifPresent(SlotCopy::close);
        copy = Optional.empty();
        watch.expectAnswers();
        return Future.succeededFuture();
    }

    private Future<Void> stop(SlotOrder.CopySlots order) {
        return copy.filter(now -> now.slots().intersects(order.slots())).isPresent()
                ? stop()
                : Future.succeededFuture();
    }

    /**
     * Starts a copy, and checks the command again after connecting. An agent that was suspended while connecting must
     * not write to slots that have since moved to another node.
     */
    private Future<Outcome> begin(SlotOrder.CopySlots order, Permit permit) {
        finished.forget(order.slots());
        SlotCopy fresh = new SlotCopy(vertx, options, node, order);
        copy = Optional.of(fresh);
        return onlyDatabase0()
                .compose(only -> Shutdown.refuse(node))
                .compose(stays -> fresh.begin())
                .compose(begun -> permit.demanded())
                .onFailure(e -> fresh.close())
                .compose(permitted -> goOn(fresh, order));
    }

    /**
     * Fails if the node has keys outside database 0. Some servers support several databases in cluster mode, and those
     * keys would be left behind.
     */
    private Future<Void> onlyDatabase0() {
        return node.run(NodeRequests.INFO_KEYSPACE)
                .compose(info -> !Keyspace.parse(info.text()).otherDatabases().isEmpty()
                        ? Future.failedFuture(MoveProblem.OTHER_DATABASES.say(
                                "the node has keys in databases other than 0, and only database 0 can be migrated"))
                        : Future.succeededFuture());
    }

    private Future<SlotCopy> known(SlotOrder.CopySlots order) {
        Optional<SlotCopy> mine = copy.filter(now -> now.isOf(order));
        // The copy may have failed between two commands.
        return mine.filter(now -> now.problem().isEmpty())
                .map(Future::succeededFuture)
                .orElse(Future.failedFuture(mine.map(SlotCopy::problem)
                        .orElse("no copy of these slots is in progress; the copy must start again")));
    }

    /** Allows the node to be silent, because serializing a big key may take a long time. */
    private void excuse(SlotOrder.CopySlots order) {
        watch.excuse(order.limits().maxMillis() + NodeWatch.LONGEST_VALUE_MILLIS);
    }

    private Future<Outcome> goOn(SlotCopy known, SlotOrder.CopySlots order) {
        excuse(order);
        switches.prepare(order.slots(), order.target());
        return known.run(order).map(few -> copied(known, few));
    }

    private Future<Outcome> finish(SlotCopy known, SlotOrder.CopySlots order, Permit permit) {
        excuse(order);
        return pause.begin(order, permit)
                .map(paused -> paused.result() == Result.DONE ? held(order.slots(), paused) : paused)
                .compose(paused -> paused.result() == Result.DONE
                        ? copyRest(known, order, paused.offset())
                                .compose(complete ->
                                        complete ? complete(known) : Future.succeededFuture(copied(known, false)))
                                .recover(Outcome::givenUp)
                                .compose(outcome -> ended(outcome, order, permit))
                        : pause.giveUp(order.slots(), permit).map(resumed -> paused));
    }

    /**
     * Copies the remaining keys and checks the databases again. The replication stream does not reveal every key that
     * enters another database, because {@code MOVE} needs no {@code SELECT}.
     */
    private Future<Boolean> copyRest(SlotCopy known, SlotOrder.CopySlots order, long offset) {
        Future<Void> databases =
                watch.state().view().filter(NodeView::mayBeValkey).isPresent()
                        ? onlyDatabase0()
                        : Future.succeededFuture();
        return known.finish(order.within(pause.leftMillis()), offset).compose(databases::map);
    }

    /**
     * Verifies that the slots have not been migrated or opened by other means since their keys were listed. Otherwise
     * the copied keys are not authoritative.
     */
    private Outcome held(SlotSet slots, Outcome paused) {
        boolean held = watch.state()
                .view()
                .filter(view -> view.slots().containsAll(slots))
                .filter(view -> !view.looseEnds().open().intersects(slots))
                .isPresent();
        return held
                ? paused
                : Outcome.failed("the node no longer owns all of slots " + slots + ", or some are IMPORTING or MIGRATING: another tool" + " is migrating them");
    }

    /** Returns the outcome of a copy step. A copy changes nothing in the node report, so no refresh is needed. */
    private static Outcome copied(SlotCopy copy, boolean complete) {
        return Outcome.DONE.read().with(copy.figures(complete).toMap());
    }

    /**
     * Returns the outcome of a complete copy. The target has the keys even if it does not report its replication
     * position.
     */
    private Future<Outcome> complete(SlotCopy known) {
        Outcome outcome = copied(known, true);
        return known.reached().map(reached -> {
            Map<String, Long> figures = new HashMap<>(outcome.figures());
            reached.ifPresent(point -> {
                finished.remember(known.slots(), point);
                figures.putAll(point.toMap());
            });
            return outcome.with(figures);
        });
    }

    /** Keeps writes paused only if the copy is complete, because the leader never commits an incomplete copy. */
    private Future<Outcome> ended(Outcome outcome, SlotOrder.CopySlots order, Permit permit) {
        boolean complete = outcome.result() == Result.DONE && outcome.figures().get("left") == 0;
        return complete
                ? stop().map(closed -> outcome)
                : pause.giveUp(order.slots(), permit).map(resumed -> outcome);
    }
}
