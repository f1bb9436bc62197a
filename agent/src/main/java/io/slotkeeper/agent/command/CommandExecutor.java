package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.Dismissal;
import io.slotkeeper.agent.Reporter;
import io.slotkeeper.agent.declare.DeclaredKeeper;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.health.AgentMetrics;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.Rank;
import io.slotkeeper.core.protocol.SlotOrder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives commands, checks their guards, runs their handlers, and replies with a fresh node report. Runs on the
 * agent's event loop.
 */
public final class CommandExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(CommandExecutor.class);

    /** The delay for non-urgent work after a role change. Clients have found the new primary by then. */
    private static final long AFTERWARDS_MILLIS = 50;

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeDriver driver;
    private final NodeWatch node;
    private final Reporter reporter;
    private final AgentMetrics metrics;
    private final Handlers handlers;
    private final Guardian guardian;
    private final Consumer<GuardedOrder> data;
    private final CommandGuard guard = new CommandGuard();
    private Future<?> turn = Future.succeededFuture();
    private Optional<Lines.Registration> registration = Optional.empty();
    private final Set<NodeRole> rehearsed = EnumSet.noneOf(NodeRole.class);

    /**
     * The executor's dependencies other than the node.
     *
     * @param data receives every command just before it is executed
     */
    public record Surroundings(
            Reporter reporter,
            AgentMetrics metrics,
            Guardian guardian,
            DeclaredKeeper declared,
            Consumer<GuardedOrder> data,
            Consumer<Dismissal> dismissed) {}

    public CommandExecutor(
            Vertx vertx, AgentOptions options, NodeDriver driver, NodeSettings settings, Surroundings surroundings) {
        this.vertx = vertx;
        this.options = options;
        this.driver = driver;
        this.node = driver.node();
        this.reporter = surroundings.reporter();
        this.metrics = surroundings.metrics();
        this.guardian = surroundings.guardian();
        this.data = surroundings.data();
        this.handlers = new Handlers(vertx, options, driver, settings, surroundings);
    }

    /** Starts accepting commands at the given address. */
    public void start(Lines lines, String address) {
        registration = Optional.of(lines.answer(address, this::receive));
    }

    /**
     * Called when the node's state may have changed. Runs the JIT warm-up for promotions once for each role in which
     * the node is seen.
     */
    public void stateRead() {
        NodeState state = node.state();
        if (state.process() == ProcessState.UP
                && state.view().isPresent()
                && rehearsed.add(state.view().get().role())) {
            vertx.setTimer(AFTERWARDS_MILLIS, calm -> new PromotionRehearsal(vertx, node, driver).play());
        }
    }

    /** Stops accepting commands. */
    public void stop() {
        registration.ifPresent(Lines.Registration::end);
    }

    /** Restores the node's original settings. Fails with the node's error if it rejects a setting. */
    public Future<Void> restoreSettings() {
        return handlers.restoreSettings()
                .compose(outcome -> outcome.result() == Result.DONE
                        ? Future.succeededFuture()
                        : Future.failedFuture(outcome.text()));
    }

    private Future<byte[]> receive(byte[] message) {
        GuardedOrder command;
        try {
            command = GuardedOrder.decode(message);
        } catch (MalformedEncodingException e) {
            LOG.warn("Failed to decode a command: {}", e.getMessage());
            return Future.failedFuture(e);
        }
        if (!guard.isNew(command)) {
            return Future.failedFuture("command " + command.id() + " is a duplicate");
        }
        return execute(command)
                .map(CommandReply::encode)
                .onFailure(e -> LOG.error(
                        "Command {} {} failed unexpectedly",
                        command.id(),
                        command.order().type(),
                        e));
    }

    private Future<CommandReply> execute(GuardedOrder command) {
        long start = System.nanoTime();
        Optional<Refusal> refusal = guard.check(command, start);
        guardian.obeyed(guard.obeyed());
        Future<Outcome> outcome;
        if (refusal.isPresent()) {
            outcome = refused(refusal.get());
        } else if (Handlers.inTurn(command.order())) {
            outcome = turn.transform(before -> judgeAgain(command));
            turn = outcome;
        } else {
            outcome = attempt(command);
        }
        return outcome.map(reached -> reply(command, reached, start));
    }

    private Future<Outcome> judgeAgain(GuardedOrder command) {
        Optional<Refusal> refusal = guard.check(command, System.nanoTime());
        return refusal.isPresent() ? refused(refusal.get()) : attempt(command);
    }

    private static Future<Outcome> refused(Refusal refusal) {
        return Future.succeededFuture(Outcome.refused(refusal).read());
    }

    private Future<Outcome> attempt(GuardedOrder command) {
        data.accept(command);
        Future<Outcome> carriedOut = handlers.handle(command.order(), new Permit(guard, command))
                .compose(outcome -> outcome.fresh() ? Future.succeededFuture(outcome) : refreshed(outcome));
        return TimeLimit.within(vertx, timeoutMillis(command.order()), carriedOut)
                .recover(this::lost);
    }

    /**
     * Refreshes the node's state and ignores failures. The command has already been executed, and the next heartbeat
     * reports a lost node.
     */
    private Future<Outcome> refreshed(Outcome outcome) {
        return node.refresh().transform(read -> Future.succeededFuture(outcome));
    }

    private long timeoutMillis(Order order) {
        long usual = options.timing().answerTimeout().toMillis() * 2;
        return order instanceof SlotOrder.MoveKeys move && move.limits().bigKeyBytes() > 0
                ? MoveLimits.BIG_KEY_MILLIS
                : usual;
    }

    private Future<Outcome> lost(Throwable failure) {
        if (failure instanceof NodeLostException lost) {
            return Future.succeededFuture(
                    lost.sent() ? Outcome.unknown(lost.getMessage()) : Outcome.failed(lost.getMessage()));
        }
        if (failure instanceof TimeoutException) {
            return Future.succeededFuture(Outcome.unknown("the node did not answer in time"));
        }
        // The command's progress is unknown, so the leader must check the node before it rolls anything back.
        LOG.error("A command failed unexpectedly", failure);
        return Future.succeededFuture(Outcome.unknown("the agent failed: " + failure.getMessage()));
    }

    private CommandReply reply(GuardedOrder command, Outcome outcome, long start) {
        long micros = (System.nanoTime() - start) / 1000;
        // Log after replying, so that the leader, and any client waiting for its shard, is not delayed.
        if (command.order() instanceof Order.Promote) {
            vertx.setTimer(AFTERWARDS_MILLIS, calm -> note(command, outcome, micros));
        } else {
            vertx.runOnContext(replied -> note(command, outcome, micros));
        }
        return new CommandReply(
                command.id(),
                outcome.result(),
                outcome.text(),
                outcome.offset(),
                micros,
                outcome.figures(),
                reporter.report());
    }

    private void note(GuardedOrder command, Outcome outcome, long micros) {
        metrics.command(command.order().type(), outcome.result(), micros);
        if (outcome.result() != Result.DONE) {
            LOG.info("Command {} did not succeed ({}): {}", command.order().type(), outcome.result(), outcome.text());
        } else if (command.order().type() != OrderType.REPORT) {
            LOG.info(
                    "Command {} completed in {} us, term {}, shard {}, epoch {}",
                    command.order().type(),
                    micros,
                    Rank.text(command.guard().term()),
                    command.guard().shard(),
                    Rank.text(command.guard().epoch()));
        }
    }
}
