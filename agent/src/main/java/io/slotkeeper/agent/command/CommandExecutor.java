package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.health.AgentMetrics;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives commands, checks their guards, runs their handlers, and replies with a fresh node report. Runs on the
 * agent's event loop.
 */
public final class CommandExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(CommandExecutor.class);

    /** The delay for non-urgent work after a role change. Clients have found the new primary by then. */
    private static final long DEFERRED_WORK_MILLIS = 50;

    /** Frequent commands that change nothing on the node, or log their own changes. */
    private static final Set<CommandType> UNLOGGED = Set.of(
            CommandType.INHERIT,
            CommandType.HOLD_TIMER,
            CommandType.SETTLE_LOST_WRITES,
            CommandType.ACCESS_LOST_WRITES);

    private final Vertx vertx;
    private final AgentOptions options;
    private final DriverSelector driver;
    private final NodeWatch node;
    private final Supplier<AgentReport> reporter;
    private final AgentMetrics metrics;
    private final CommandDispatcher dispatcher;
    private final NodeGuard nodeGuard;
    private final Consumer<GuardedCommand> commandListener;
    private final CommandGuard guard;
    private Future<?> lastSerialized = Future.succeededFuture();
    private final Set<NodeRole> warmedUpRoles = EnumSet.noneOf(NodeRole.class);

    /**
     * @param reporter supplies the node report of a reply
     * @param commandListener receives every command just before it is executed
     */
    public CommandExecutor(
            Vertx vertx,
            AgentOptions options,
            DriverSelector driver,
            CommandDispatcher dispatcher,
            NodeGuard nodeGuard,
            AgentMetrics metrics,
            Supplier<AgentReport> reporter,
            Consumer<GuardedCommand> commandListener) {
        this.vertx = vertx;
        this.options = options;
        this.driver = driver;
        this.node = driver.node();
        this.guard = new CommandGuard(node::view);
        this.dispatcher = dispatcher;
        this.nodeGuard = nodeGuard;
        this.metrics = metrics;
        this.reporter = reporter;
        this.commandListener = commandListener;
    }

    /**
     * Called when the node's state may have changed. Runs the JIT warm-up for promotions once for each role in which
     * the node is seen.
     */
    public void onStateRead() {
        NodeState state = node.state();
        if (state.process() == ProcessState.UP
                && state.nodeState().isPresent()
                && warmedUpRoles.add(state.nodeState().get().role())) {
            vertx.setTimer(DEFERRED_WORK_MILLIS, timerId -> new PromotionWarmUp(vertx, node, driver.selected()).run());
        }
    }

    /** Executes an encoded command, and returns the encoded reply. */
    public Future<byte[]> receive(byte[] message) {
        GuardedCommand command;
        try {
            command = GuardedCommand.decode(message);
        } catch (MalformedEncodingException e) {
            LOG.warn("Failed to decode a command: {}", e.getMessage());
            return Future.failedFuture(e);
        }
        if (!guard.tryRemember(command)) {
            return Future.failedFuture("command " + command.id() + " is a duplicate");
        }
        return execute(command)
                .map(CommandReply::encode)
                .onFailure(e -> LOG.error(
                        "Command {} {} failed unexpectedly",
                        command.id(),
                        command.command().type(),
                        e));
    }

    private Future<CommandReply> execute(GuardedCommand command) {
        long start = System.nanoTime();
        Optional<Refusal> refusal = guard.check(command, start);
        nodeGuard.onTermAccepted(guard.highestTerm());
        Future<Outcome> outcome;
        if (refusal.isPresent()) {
            outcome = refused(refusal.get());
        } else if (CommandDispatcher.isSerialized(command.command())) {
            outcome = lastSerialized.transform(before -> recheckAndAttempt(command));
            lastSerialized = outcome;
        } else {
            outcome = attempt(command);
        }
        return outcome.map(reached -> reply(command, reached, start));
    }

    private Future<Outcome> recheckAndAttempt(GuardedCommand command) {
        Optional<Refusal> refusal = guard.check(command, System.nanoTime());
        return refusal.isPresent() ? refused(refusal.get()) : attempt(command);
    }

    private static Future<Outcome> refused(Refusal refusal) {
        return Future.succeededFuture(Outcome.refused(refusal).markFresh());
    }

    private Future<Outcome> attempt(GuardedCommand command) {
        commandListener.accept(command);
        Future<Outcome> executed = dispatcher
                .handle(command.command(), new Validity(guard, command))
                .compose(outcome -> outcome.fresh() ? Future.succeededFuture(outcome) : refreshed(outcome));
        return TimeLimit.within(vertx, timeoutMillis(command.command()), executed)
                .recover(this::outcomeOfFailure);
    }

    /**
     * Refreshes the node's state and ignores failures. The command has already been executed, and the next heartbeat
     * reports a lost node.
     */
    private Future<Outcome> refreshed(Outcome outcome) {
        return node.refresh().transform(read -> Future.succeededFuture(outcome));
    }

    private long timeoutMillis(AgentCommand command) {
        long defaultTimeout = options.timing().answerTimeout().toMillis() * 2;
        return command instanceof SlotCommand.MoveKeys move && move.limits().bigKeyBytes() > 0
                ? MoveLimits.BIG_KEY_TIMEOUT_MILLIS
                : defaultTimeout;
    }

    private Future<Outcome> outcomeOfFailure(Throwable failure) {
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

    private CommandReply reply(GuardedCommand command, Outcome outcome, long start) {
        long micros = (System.nanoTime() - start) / 1000;
        // Log after replying, so that the leader, and any client waiting for its shard, is not delayed.
        if (command.command() instanceof AgentCommand.Promote) {
            vertx.setTimer(DEFERRED_WORK_MILLIS, timerId -> recordOutcome(command, outcome, micros));
        } else {
            vertx.runOnContext(replied -> recordOutcome(command, outcome, micros));
        }
        return new CommandReply(
                command.id(),
                outcome.result(),
                outcome.text(),
                outcome.offset(),
                micros,
                outcome.stats(),
                reporter.get());
    }

    private void recordOutcome(GuardedCommand command, Outcome outcome, long micros) {
        metrics.recordCommand(command.command().type(), outcome.result(), micros);
        if (command.command().type() == CommandType.LOOK || command.command().type() == CommandType.REPORT) {
            // The leader repeats these for as long as a node is lost or hung.
            LOG.debug("Command {} has ended ({}): {}", command.command().type(), outcome.result(), outcome.text());
        } else if (outcome.result() != Result.DONE) {
            LOG.info("Command {} did not succeed ({}): {}", command.command().type(), outcome.result(), outcome.text());
        } else if (!UNLOGGED.contains(command.command().type())) {
            LOG.info(
                    "Command {} completed in {} us, term {}, shard {}, epoch {}",
                    command.command().type(),
                    micros,
                    FencingToken.format(command.guard().term()),
                    command.guard().shard(),
                    FencingToken.format(command.guard().epoch()));
        }
    }
}
