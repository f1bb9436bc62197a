package io.slotkeeper.agent.command;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.Dismissal;
import io.slotkeeper.agent.copy.SlotSwitches;
import io.slotkeeper.agent.declare.DeclaredKeeper;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.Visitor;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.AtomicSlotsHandler;
import io.slotkeeper.agent.slots.DisownSlotsHandler;
import io.slotkeeper.agent.slots.FinishedCopies;
import io.slotkeeper.agent.slots.MoveKeysHandler;
import io.slotkeeper.agent.slots.OpenSlotsHandler;
import io.slotkeeper.agent.slots.PurgeSlotsHandler;
import io.slotkeeper.agent.slots.RestoreKeysHandler;
import io.slotkeeper.agent.slots.ScanSlotsHandler;
import io.slotkeeper.agent.slots.SetSlotsHandler;
import io.slotkeeper.agent.slots.SlotLanes;
import io.slotkeeper.agent.slots.TakeSlotsHandler;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.core.protocol.SlotOrder;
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

/** The handler of every kind of order. */
final class Handlers {
    private static final Logger LOG = LoggerFactory.getLogger(Handlers.class);

    /**
     * Orders of several steps, which must not mix: one runs after the other. All others are one pipeline each, wait
     * without changing anything, or look before each step whether a newer order has come; they begin at once, so that a promotion or a fence never stands behind a slow order.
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
    private final MeetHandler meet;

    Handlers(
            Vertx vertx,
            AgentOptions options,
            NodeWatch node,
            NodeSettings settings,
            CommandExecutor.Surroundings surroundings) {
        Guardian guardian = surroundings.guardian();
        Polling polling = new Polling(vertx, node);
        WritePause pause = new WritePause(node, polling, guardian);
        CopyPause copyPause = new CopyPause(pause);
        WriteFence fence = new WriteFence(node, settings, guardian);
        Visitor visitor = new Visitor(vertx, options);
        ShortRejoin shortRejoin = new ShortRejoin(vertx, node, settings);
        configure = new ConfigureHandler(node, settings, options.credentials());
        on(OrderType.CONFIGURE, Order.Configure.class, configure);
        meet = new MeetHandler(vertx, node, new HostResolver(vertx), shortRejoin, visitor);
        on(OrderType.MEET, Order.Meet.class, meet);
        on(OrderType.ASSIGN_SLOTS, SlotOrder.AssignSlots.class, new AssignSlotsHandler(node, shortRejoin));
        on(OrderType.YIELD, Order.Yield.class, new YieldHandler(node, fence));
        on(OrderType.FOLLOW, Order.Follow.class, new FollowHandler(node));
        PromoteHandler promote = new PromoteHandler(vertx, node, guardian, shortRejoin::hasten);
        on(OrderType.PROMOTE, Order.Promote.class, promote);
        on(OrderType.STOP_SCRIPT, Order.StopScript.class, new StopScriptHandler(node));
        on(OrderType.PAUSE_WRITES, Order.PauseWrites.class, pause::pause);
        on(OrderType.RESUME_WRITES, Order.ResumeWrites.class, pause::resume);
        on(OrderType.FENCE, Order.Fence.class, fence::fence);
        on(OrderType.UNFENCE, Order.Unfence.class, fence::unfence);
        on(OrderType.BUMP_EPOCH, Order.BumpEpoch.class, new BumpEpochHandler(node, copyPause));
        on(OrderType.REQUIRE_REPLICAS, Order.RequireReplicas.class, fence::require);
        on(
                OrderType.ALLOW_SYNC,
                Order.AllowSync.class,
                (order, permit) -> allowSync(node, guardian.mayFeed(permit.guard())));
        on(OrderType.REPORT, Order.Report.class, new ReportHandler(vertx, node, promote.takeovers()));
        on(OrderType.DISMISS, Order.Dismiss.class, (order, permit) -> dismiss(order, surroundings.dismissed()));
        on(OrderType.KILL_NODE, Order.KillNode.class, new KillNodeHandler(node, node.process()));
        NodeCommands side = new ServingNode(new SideConnection(vertx, options));
        SideConnection firstLane = new SideConnection(vertx, options);
        NodeCommands marks = new ServingNode(firstLane);
        SlotLanes lanes = new SlotLanes(vertx, options, firstLane);
        on(OrderType.TAKE_SLOTS, SlotOrder.TakeSlots.class, new TakeSlotsHandler(node, marks));
        on(OrderType.DISOWN_SLOTS, SlotOrder.DisownSlots.class, new DisownSlotsHandler(node));
        on(OrderType.SET_SLOTS, SlotOrder.SetSlots.class, new SetSlotsHandler(vertx, node, lanes));
        on(OrderType.MOVE_KEYS, SlotOrder.MoveKeys.class, new MoveKeysHandler(vertx, options, side, node));
        FinishedCopies finished = new FinishedCopies();
        SlotSwitches switches = new SlotSwitches(vertx, options);
        on(
                OrderType.COPY_SLOTS,
                SlotOrder.CopySlots.class,
                new CopySlotsHandler(
                        vertx, options, side, node, new CopySlotsHandler.Handover(copyPause, finished, switches)));
        on(
                OrderType.SWITCH_SLOTS,
                SlotOrder.SwitchSlots.class,
                new SwitchSlotsHandler(vertx, switches, node, copyPause));
        AtomicSlotsHandler atomic = new AtomicSlotsHandler(vertx, options, node, marks);
        on(OrderType.MIGRATE_SLOTS, SlotOrder.MigrateSlots.class, (order, permit) -> atomic.migrate(order, permit)
                .recover(Outcome::givenUp));
        on(OrderType.SETTLE_SLOTS, SlotOrder.SettleSlots.class, (order, permit) -> atomic.settle(order, permit)
                .recover(Outcome::givenUp));
        on(OrderType.PURGE_SLOTS, SlotOrder.PurgeSlots.class, new PurgeSlotsHandler(vertx, options, side, lanes));
        on(OrderType.RESTORE_KEYS, SlotOrder.RestoreKeys.class, new RestoreKeysHandler(vertx, options, side, finished));
        on(OrderType.SCAN_SLOTS, SlotOrder.ScanSlots.class, new ScanSlotsHandler(side));
        OpenSlotsHandler openSlots = new OpenSlotsHandler(node, marks);
        on(OrderType.COUNT_KEYS, SlotOrder.CountKeys.class, openSlots::count);
        on(OrderType.CLOSE_SLOTS, SlotOrder.CloseSlots.class, openSlots::close);
        ForgetHandler forget = new ForgetHandler(node);
        on(OrderType.SURVEY, Order.Survey.class, forget::survey);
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
        on(OrderType.FORGET, Order.Forget.class, forget);
        on(OrderType.RETIRE, Order.Retire.class, new RetireHandler(node, fence));
        on(OrderType.DISCLAIM, Order.Disclaim.class, new DisclaimHandler(node));
        on(OrderType.DRILL, Order.Drill.class, new DrillHandler(vertx, options.name(), options.drills(), node));
        on(OrderType.LOOK, Order.Look.class, new LookHandler(visitor));
    }

    /** Carries an order out. */
    Future<Outcome> handle(Order order, Permit permit) {
        return handlers.get(order.type()).handle(order, permit);
    }

    /** Whether an order waits until all orders of several steps before it have ended. */
    static boolean inTurn(Order order) {
        return IN_TURN.contains(order.type());
    }

    /** A node that has restarted at another address may need no introduction, and would go on sending clients to its old address. */
    void correctOwnAddress() {
        meet.correctOwnAddress().onFailure(e -> LOG.debug("The node's own address was not checked", e));
    }

    /** Gives the node its former settings back. */
    Future<Outcome> restoreSettings() {
        return configure.restore();
    }

    private <O extends Order> void on(OrderType type, Class<O> kind, OrderHandler<O> handler) {
        handlers.put(type, (order, permit) -> handler.handle(kind.cast(order), permit));
    }

    private static Future<Outcome> allowSync(NodeWatch node, boolean isMeant) {
        if (!isMeant) {
            return Future.succeededFuture(
                    Outcome.failed("the node is not known to be the process whose data was compared"));
        }
        return node.runAndRead(List.of(NodeRequests.configSet(SyncGuard.SETTING, SyncGuard.OPEN.value())))
                .map(replies -> Outcome.ofReplies(replies).read());
    }

    private static Future<Outcome> dismiss(Order.Dismiss order, Consumer<Dismissal> dismissed) {
        LOG.error("The coordinator does not want this agent ({}): {}", order.code(), order.text());
        dismissed.accept(new Dismissal(order.code(), order.text()));
        return Future.succeededFuture(Outcome.DONE);
    }
}
