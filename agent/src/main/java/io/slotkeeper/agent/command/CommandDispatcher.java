package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.boot.BootGuardKeeper;
import io.slotkeeper.agent.declare.DeclaredReconciler;
import io.slotkeeper.agent.declare.InheritedSettings;
import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.driver.NodeDriver.CommandHandler;
import io.slotkeeper.agent.driver.OrdinaryClients;
import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.driver.ReplicationPoller;
import io.slotkeeper.agent.driver.WritePause;
import io.slotkeeper.agent.guard.LeaseGuard;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.lostwrites.LostWritesSaver;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each command to its handler. The node's driver handles the commands that exist in only one mode. */
public final class CommandDispatcher {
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

    private final DriverSelector driver;
    private final DeclaredReconciler declared;
    private final InheritedSettings inherited;
    private final LostWritesSaver lostWrites;
    private final Consumer<AgentCommand.Dismiss> dismissed;
    private final WritePause pause;
    private final WriteFence fence;
    private final SettingsCommands settingsCommands;
    private final PromoteHandler promote;
    private final ProcessCommands process;
    private final ReplicaBarHandler bar;
    private final TimerHandlers timers;
    private final CommandHandler ofMode;

    public CommandDispatcher(
            Vertx vertx,
            AgentOptions options,
            DriverSelector driver,
            LeaseGuard guard,
            BootGuardKeeper bootGuard,
            DeclaredReconciler declared,
            InheritedSettings inherited,
            LostWritesSaver lostWrites,
            Consumer<AgentCommand.Dismiss> dismissed) {
        this.driver = driver;
        this.declared = declared;
        this.inherited = inherited;
        this.lostWrites = lostWrites;
        this.dismissed = dismissed;
        NodeWatch node = driver.node();
        NodeGuard nodeGuard = guard.decisions();
        pause = new WritePause(node, new ReplicationPoller(vertx, node), nodeGuard.pauses());
        fence = new WriteFence(driver, nodeGuard);
        settingsCommands = new SettingsCommands(driver, options.credentials(), nodeGuard, bootGuard);
        promote = new PromoteHandler(vertx, node, () -> driver.selected().promotion(), nodeGuard);
        process = new ProcessCommands(vertx, options, node, guard);
        bar = new ReplicaBarHandler(vertx, node, new SideConnection(vertx, options));
        timers = new TimerHandlers(nodeGuard.timer(), new PeerConnections(vertx, options));
        ofMode = driver.newHandler(pause, fence::bypass);
    }

    /** Executes a command. */
    Future<Outcome> handle(AgentCommand command, Validity validity) {
        return lostWrites.before(command).compose(ready -> dispatch(command, validity));
    }

    /** A pattern switch is avoided, because linking it would delay the first command, which is often a promotion. */
    private Future<Outcome> dispatch(AgentCommand command, Validity validity) {
        return switch (command.type()) {
            case PROMOTE -> promote.handle((AgentCommand.Promote) command, validity);
            case REPORT -> promote.report();
            case PAUSE_WRITES -> pause.pauseForSwitchover((AgentCommand.PauseWrites) command, validity);
            case RESUME_WRITES -> pause.resume((AgentCommand.ResumeWrites) command, validity);
            case FENCE -> fence.fence(validity).compose(this::awaitLostWrites);
            case UNFENCE -> fence.unfence(validity);
            case REQUIRE_REPLICAS -> fence.requireReplicas((AgentCommand.RequireReplicas) command);
            case HOLD_TIMER -> timers.hold((AgentCommand.HoldTimer) command, validity);
            case EXPIRE_TIMER -> timers.expire((AgentCommand.ExpireTimer) command, validity);
            case RESUME_PRIMARY -> timers.resumePrimary((AgentCommand.ResumePrimary) command, validity);
            case BAR_REPLICAS -> bar.bar();
            case LIFT_BAR -> bar.lift();
            case DISCONNECT_CLIENTS -> OrdinaryClients.disconnectIfDemoted(driver.node());
            case KILL_NODE -> process.kill((AgentCommand.KillNode) command, validity);
            case STOP_SCRIPT -> process.stopScript();
            case DRILL -> process.drill((AgentCommand.Drill) command);
            case CONFIGURE -> settingsCommands.configure((AgentCommand.Configure) command);
            case ALLOW_SYNC -> settingsCommands.allowSync(validity);
            case DELAY_SYNCS -> settingsCommands.delaySyncs(((AgentCommand.DelaySyncs) command).delayed());
            case RELEASE -> release((AgentCommand.Release) command, validity);
            case DECLARE -> declared.handle((AgentCommand.Declare) command);
            case DISCLOSE -> declared.disclose();
            case CHECK_USER -> declared.checkUser((AgentCommand.CheckUser) command);
            case INHERIT -> inherited.handle((AgentCommand.Inherit) command);
            case SETTLE_LOST_WRITES ->
                Future.succeededFuture(lostWrites
                        .settle((AgentCommand.SettleLostWrites) command)
                        .markFresh());
            case ACCESS_LOST_WRITES -> lostWrites.records().access((AgentCommand.AccessLostWrites) command);
            case DISMISS -> dismiss((AgentCommand.Dismiss) command);
            default -> ofMode.handle(command, validity);
        };
    }

    /** Returns whether the command must wait until all earlier multi-step commands have completed. */
    static boolean isSerialized(AgentCommand command) {
        return SERIALIZED.contains(command.type());
    }

    private Future<Outcome> awaitLostWrites(Outcome fenced) {
        return driver.isStandalone()
                ? Future.succeededFuture(fenced)
                : lostWrites.awaitCapture().map(fenced);
    }

    private Future<Outcome> release(AgentCommand.Release command, Validity validity) {
        declared.clear();
        // The pause of a standalone server does not expire, and nothing would end it after the release.
        return driver.isStandalone() && !driver.node().state().mayBeDown()
                ? pause.resume(new AgentCommand.ResumeWrites(false), validity)
                        .compose(resumed -> settingsCommands.release(command, validity))
                : settingsCommands.release(command, validity);
    }

    private Future<Outcome> dismiss(AgentCommand.Dismiss command) {
        LOG.error("The coordinator has rejected this agent ({}): {}", command.code(), command.text());
        dismissed.accept(command);
        return Future.succeededFuture(Outcome.DONE);
    }
}
