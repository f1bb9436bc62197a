package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.Dismissal;
import io.slotkeeper.agent.declare.DeclaredKeeper;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.core.protocol.SyncGuard;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches commands to the handlers that all drivers share and those that the node's driver adds. */
final class Handlers implements NodeDriver.Registry {
    private static final Logger LOG = LoggerFactory.getLogger(Handlers.class);

    /**
     * Multi-step commands, which run one at a time so that their steps do not interleave. Every other command is a
     * single pipeline, only waits, or checks for a newer command before each step. Those commands start immediately, so
     * that a promotion or a fence never queues behind a slow command.
     */
    private static final Set<OrderType> IN_TURN = Set.of(
            OrderType.CONFIGURE,
            OrderType.MEET,
            OrderType.ASSIGN_SLOTS,
            OrderType.YIELD,
            OrderType.FOLLOW,
            OrderType.TAKE_SLOTS,
            OrderType.BUMP_EPOCH,
            OrderType.CLOSE_SLOTS,
            OrderType.RELEASE,
            OrderType.RETIRE,
            OrderType.DISCLAIM,
            OrderType.FORGET);

    private final Map<OrderType, OrderHandler<Order>> handlers = new EnumMap<>(OrderType.class);
    private final ConfigureHandler configure;

    Handlers(
            Vertx vertx,
            AgentOptions options,
            NodeDriver driver,
            NodeSettings settings,
            CommandExecutor.Surroundings surroundings) {
        NodeWatch node = driver.node();
        Guardian guardian = surroundings.guardian();
        Polling polling = new Polling(vertx, node);
        WritePause pause = new WritePause(node, polling, guardian);
        WriteFence fence = new WriteFence(driver, settings, guardian);
        configure = new ConfigureHandler(node, settings, options.credentials());
        on(OrderType.CONFIGURE, Order.Configure.class, configure);
        on(OrderType.FOLLOW, Order.Follow.class, driver::follow);
        PromoteHandler promote = new PromoteHandler(vertx, node, driver.promotion(), guardian);
        on(OrderType.PROMOTE, Order.Promote.class, promote);
        on(OrderType.STOP_SCRIPT, Order.StopScript.class, new StopScriptHandler(node));
        on(OrderType.PAUSE_WRITES, Order.PauseWrites.class, pause::pause);
        on(OrderType.RESUME_WRITES, Order.ResumeWrites.class, pause::resume);
        on(OrderType.FENCE, Order.Fence.class, fence::fence);
        on(OrderType.UNFENCE, Order.Unfence.class, fence::unfence);
        on(OrderType.REQUIRE_REPLICAS, Order.RequireReplicas.class, fence::require);
        on(
                OrderType.ALLOW_SYNC,
                Order.AllowSync.class,
                (order, permit) -> allowSync(node, guardian.mayFeed(permit.guard())));
        on(OrderType.REPORT, Order.Report.class, new ReportHandler(vertx, node, promote.takeovers()));
        on(OrderType.DISMISS, Order.Dismiss.class, (order, permit) -> dismiss(order, surroundings.dismissed()));
        on(OrderType.KILL_NODE, Order.KillNode.class, new KillNodeHandler(node, node.process()));
        DeclaredKeeper declared = surroundings.declared();
        ReleaseHandler release = new ReleaseHandler(node, settings, guardian, configure);
        on(OrderType.RELEASE, Order.Release.class, (order, permit) -> {
            declared.forget();
            return release.handle(order, permit);
        });
        on(OrderType.DECLARE, Order.Declare.class, (order, permit) -> declared.apply(order.declared(), order.trial())
                .map(refused -> refused.isEmpty() ? Outcome.DONE : Outcome.failed(refused)));
        on(OrderType.DISCLOSE, Order.Disclose.class, (order, permit) -> declared.queries()
                .disclose());
        on(OrderType.CHECK_USER, Order.CheckUser.class, (order, permit) -> declared.queries()
                .check(order));
        on(OrderType.DRILL, Order.Drill.class, new DrillHandler(vertx, options.name(), options.drills(), node));
        driver.addHandlers(this, pause, fence::bypass);
    }

    /** Executes a command. */
    Future<Outcome> handle(Order order, Permit permit) {
        OrderHandler<Order> handler = handlers.get(order.type());
        return handler == null
                ? Future.succeededFuture(Outcome.failed("the mode of this node does not support " + order.type()))
                : handler.handle(order, permit);
    }

    /** Returns whether the command must wait until all earlier multi-step commands have completed. */
    static boolean inTurn(Order order) {
        return IN_TURN.contains(order.type());
    }

    /** Restores the node's original settings. */
    Future<Outcome> restoreSettings() {
        return configure.restore();
    }

    @Override
    public <O extends Order> void on(OrderType type, Class<O> kind, OrderHandler<O> handler) {
        handlers.put(type, (order, permit) -> handler.handle(kind.cast(order), permit));
    }

    private static Future<Outcome> allowSync(NodeWatch node, boolean isMeant) {
        if (!isMeant) {
            return Future.succeededFuture(
                    Outcome.failed("the node may have restarted since its data was compared"));
        }
        return node.runAndRead(List.of(NodeRequests.configSet(SyncGuard.SETTING, SyncGuard.OPEN.value())))
                .map(replies -> Outcome.ofReplies(replies).read());
    }

    private static Future<Outcome> dismiss(Order.Dismiss order, Consumer<Dismissal> dismissed) {
        LOG.error("The coordinator has rejected this agent ({}): {}", order.code(), order.text());
        dismissed.accept(new Dismissal(order.code(), order.text()));
        return Future.succeededFuture(Outcome.DONE);
    }
}
