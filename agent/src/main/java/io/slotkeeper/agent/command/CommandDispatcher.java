package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.Dismissal;
import io.slotkeeper.agent.declare.DeclaredReconciler;
import io.slotkeeper.agent.driver.Handlers;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.lostwrites.LostWritesSaver;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.SyncGuard;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches commands to the handlers that all drivers share and those that the node's driver adds. */
final class CommandDispatcher implements NodeDriver.Registry {
    private static final Logger LOG = LoggerFactory.getLogger(CommandDispatcher.class);

    /**
     * Multi-step commands, which run one at a time so that their steps do not interleave. Every other command is a
     * single pipeline, only waits, or checks for a newer command before each step. Those commands start immediately, so
     * that a promotion or a fence never queues behind a slow command.
     */
    private static final Set<CommandType> SERIALIZED = Set.of(
            CommandType.CONFIGURE,
            CommandType.MEET,
            CommandType.ASSIGN_SLOTS,
            CommandType.YIELD,
            CommandType.FOLLOW,
            CommandType.TAKE_SLOTS,
            CommandType.BUMP_EPOCH,
            CommandType.CLOSE_SLOTS,
            CommandType.RELEASE,
            CommandType.RETIRE,
            CommandType.DISCLAIM,
            CommandType.FORGET,
            CommandType.BAR_REPLICAS,
            CommandType.LIFT_BAR,
            CommandType.DELAY_SYNCS);

    private final Handlers handlers = new Handlers();

    private final ConfigureHandler configure;
    private final LostWritesSaver lostWrites;

    CommandDispatcher(
            Vertx vertx,
            AgentOptions options,
            NodeDriver driver,
            NodeSettings settings,
            CommandExecutor.Dependencies dependencies) {
        NodeWatch node = driver.node();
        NodeGuard nodeGuard = dependencies.nodeGuard();
        ReplicationPoller polling = new ReplicationPoller(vertx, node);
        WritePause pause = new WritePause(node, polling, nodeGuard.pauses());
        WriteFence fence = new WriteFence(driver, settings, nodeGuard);
        configure = new ConfigureHandler(node, settings, options.credentials(), driver::usesSetting);
        on(
                CommandType.CONFIGURE,
                AgentCommand.Configure.class,
                (command, validity) ->
                        dependencies.bootGuard().manage().compose(guarded -> configure.handle(command, validity)));
        on(CommandType.DISCONNECT_CLIENTS, AgentCommand.DisconnectClients.class, new DisconnectClientsHandler(node));
        PromoteHandler promote = new PromoteHandler(vertx, node, driver.promotion(), nodeGuard);
        on(CommandType.PROMOTE, AgentCommand.Promote.class, promote);
        on(CommandType.STOP_SCRIPT, AgentCommand.StopScript.class, new StopScriptHandler(node));
        ReplicaBarHandler bar = new ReplicaBarHandler(vertx, node, new SideConnection(vertx, options));
        on(CommandType.BAR_REPLICAS, AgentCommand.BarReplicas.class, bar::bar);
        on(CommandType.LIFT_BAR, AgentCommand.LiftBar.class, bar::lift);
        on(CommandType.PAUSE_WRITES, AgentCommand.PauseWrites.class, pause::pauseForSwitchover);
        on(CommandType.RESUME_WRITES, AgentCommand.ResumeWrites.class, pause::resume);
        lostWrites = dependencies.lostWrites();
        on(
                CommandType.FENCE,
                AgentCommand.Fence.class,
                (command, validity) -> fence.fence(command, validity)
                        .compose(outcome -> driver.isStandalone()
                                ? Future.succeededFuture(outcome)
                                : lostWrites.awaitCapture().map(outcome)));
        on(CommandType.UNFENCE, AgentCommand.Unfence.class, fence::unfence);
        on(CommandType.REQUIRE_REPLICAS, AgentCommand.RequireReplicas.class, fence::requireReplicas);
        on(
                CommandType.ALLOW_SYNC,
                AgentCommand.AllowSync.class,
                (command, validity) -> allowSync(node, nodeGuard.mayAllowSync(validity.guard())));
        on(CommandType.REPORT, AgentCommand.Report.class, new ReportHandler(vertx, node, promote.takeovers()));
        on(
                CommandType.DISMISS,
                AgentCommand.Dismiss.class,
                (command, validity) -> dismiss(command, dependencies.dismissed()));
        on(
                CommandType.KILL_NODE,
                AgentCommand.KillNode.class,
                new KillNodeHandler(node, nodeGuard, dependencies.stallGuard()));
        TimerHandlers timers = new TimerHandlers(nodeGuard.timer(), new PeerConnections(vertx, options));
        on(CommandType.HOLD_TIMER, AgentCommand.HoldTimer.class, timers::hold);
        on(CommandType.EXPIRE_TIMER, AgentCommand.ExpireTimer.class, timers::expire);
        on(CommandType.RESUME_PRIMARY, AgentCommand.ResumePrimary.class, timers::resumePrimary);
        DeclaredReconciler declared = dependencies.declared();
        ReleaseHandler release = new ReleaseHandler(node, settings, nodeGuard, configure, dependencies.bootGuard());
        on(CommandType.RELEASE, AgentCommand.Release.class, (command, validity) -> {
            declared.clear();
            // The pause of a standalone server does not expire, and nothing would end it after the release.
            return driver.isStandalone() && !node.state().mayBeDown()
                    ? pause.resume(new AgentCommand.ResumeWrites(false), validity)
                            .compose(resumed -> release.handle(command, validity))
                    : release.handle(command, validity);
        });
        on(
                CommandType.DECLARE,
                AgentCommand.Declare.class,
                (command, validity) -> declared.apply(command.declared(), command.trial())
                        .map(refused -> refused.isEmpty() ? Outcome.DONE : Outcome.failed(refused)));
        on(
                CommandType.INHERIT,
                AgentCommand.Inherit.class,
                (command, validity) -> dependencies.inherited().handle(command));
        on(
                CommandType.DISCLOSE,
                AgentCommand.ReadLocalConfig.class,
                (command, validity) -> declared.queries().disclose());
        on(
                CommandType.CHECK_USER,
                AgentCommand.CheckUser.class,
                (command, validity) -> declared.queries().check(command));
        on(
                CommandType.DRILL,
                AgentCommand.Drill.class,
                new DrillHandler(vertx, options.name(), options.drills(), node));
        on(
                CommandType.SETTLE_LOST_WRITES,
                AgentCommand.SettleLostWrites.class,
                (command, validity) ->
                        Future.succeededFuture(lostWrites.settle(command).markFresh()));
        on(
                CommandType.ACCESS_LOST_WRITES,
                AgentCommand.AccessLostWrites.class,
                (command, validity) -> lostWrites.records().access(command));
        on(
                CommandType.DELAY_SYNCS,
                AgentCommand.DelaySyncs.class,
                (command, validity) -> delaySyncs(node, command.delayed()));
        driver.addHandlers(this, pause, fence::bypass);
    }

    /** Executes a command. */
    Future<Outcome> handle(AgentCommand command, Validity validity) {
        return lostWrites
                .before(command)
                .compose(ready -> handlers.handle(
                        command, validity, () -> "the mode of this node does not support " + command.type()));
    }

    /** Returns whether the command must wait until all earlier multi-step commands have completed. */
    static boolean isSerialized(AgentCommand command) {
        return SERIALIZED.contains(command.type());
    }

    /** Restores the node's original settings. */
    Future<Outcome> restoreSettings() {
        return configure.restore();
    }

    @Override
    public <O extends AgentCommand> void on(CommandType type, Class<O> kind, CommandHandler<O> handler) {
        handlers.on(type, kind, handler);
    }

    private static Future<Outcome> allowSync(NodeWatch node, boolean isSameProcess) {
        if (!isSameProcess) {
            return Future.succeededFuture(Outcome.failed("the node may have restarted since its data was compared"));
        }
        return node.runAndRefresh(List.of(RedisRequest.configSet(SyncGuard.SETTING, SyncGuard.OPEN.value())))
                .map(replies -> Outcome.ofReplies(replies).markFresh());
    }

    private static Future<Outcome> delaySyncs(NodeWatch node, boolean delayed) {
        return node.run(List.of(RedisRequest.configGet(SyncGuard.SETTING), RedisRequest.configGet("appendonly")))
                .compose(replies -> {
                    boolean open = SyncGuard.parse(replies.get(0).element(1).text()) == SyncGuard.OPEN;
                    if (!open || (delayed && !replies.get(1).fields().containsValue("yes"))) {
                        return Future.succeededFuture(Outcome.DONE);
                    }
                    String delay = delayed ? Integer.toString(AgentCommand.DelaySyncs.SECONDS) : SyncGuard.OPEN.value();
                    return node.run(List.of(RedisRequest.configSet(SyncGuard.SETTING, delay)))
                            .map(Outcome::ofReplies);
                });
    }

    private static Future<Outcome> dismiss(AgentCommand.Dismiss command, Consumer<Dismissal> dismissed) {
        LOG.error("The coordinator has rejected this agent ({}): {}", command.code(), command.text());
        dismissed.accept(new Dismissal(command.code(), command.text()));
        return Future.succeededFuture(Outcome.DONE);
    }
}
