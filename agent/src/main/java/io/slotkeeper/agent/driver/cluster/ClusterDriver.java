package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotSwitches;
import io.slotkeeper.agent.driver.ClientPause;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeState;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.AtomicSlotsHandler;
import io.slotkeeper.agent.slots.DisownSlotsHandler;
import io.slotkeeper.agent.slots.FencedImports;
import io.slotkeeper.agent.slots.FinishedCopies;
import io.slotkeeper.agent.slots.MoveKeysHandler;
import io.slotkeeper.agent.slots.OpenSlotsHandler;
import io.slotkeeper.agent.slots.PurgeSlotsHandler;
import io.slotkeeper.agent.slots.RestoreKeysHandler;
import io.slotkeeper.agent.slots.ScanSlotsHandler;
import io.slotkeeper.agent.slots.SetSlotsHandler;
import io.slotkeeper.agent.slots.SlotLanes;
import io.slotkeeper.agent.slots.TakeSlotsHandler;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.core.protocol.SlotOrder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node driver for a server in cluster mode. */
public final class ClusterDriver implements NodeDriver {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDriver.class);

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeSettings settings;
    private final NodeWatch node;
    private final ShortRejoin shortRejoin;
    private final Visitor visitor;
    private final MeetHandler meet;
    private final FollowHandler follow;
    private final FencedImports imports;
    private String addressCheckedRun = "";

    /** Creates the driver without connecting. */
    public ClusterDriver(Vertx vertx, AgentOptions options, NodeSettings settings, NodeWatch.Listener listener) {
        this.vertx = vertx;
        this.options = options;
        this.settings = settings;
        this.node = new NodeWatch(vertx, options, settings, new ClusterProbe(), this::fence, listener);
        this.shortRejoin = new ShortRejoin(vertx, node, settings);
        this.visitor = new Visitor(vertx, options);
        this.meet = new MeetHandler(vertx, node, new HostResolver(vertx), shortRejoin, visitor);
        this.follow = new FollowHandler(node);
        this.imports = new FencedImports(node);
    }

    @Override
    public NodeWatch node() {
        return node;
    }

    @Override
    public int busPort() {
        return node.clusterNodes().map(nodes -> nodes.myself().busPort()).orElse(0);
    }

    @Override
    public Promotion promotion() {
        return new ClusterPromotion(vertx, node, shortRejoin::hasten);
    }

    @Override
    public Promotion warmUpPromotion(WatchedNode harmless) {
        return new ClusterPromotion(vertx, harmless, () -> {});
    }

    @Override
    public Future<Outcome> follow(Order.Follow order, Permit permit) {
        return follow.handle(order, permit);
    }

    /** A replica redirects writes to its primary, so only a primary needs a fence. */
    @Override
    public List<Request> fence() {
        return settings.fence();
    }

    @Override
    public void addHandlers(Registry registry, ClientPause pause, NodeCommands unfenced) {
        CopyPause copyPause = new CopyPause(pause);
        ForgetHandler forget = new ForgetHandler(node);
        registry.on(OrderType.MEET, Order.Meet.class, meet);
        registry.on(OrderType.LOOK, Order.Look.class, new LookHandler(visitor));
        registry.on(OrderType.SURVEY, Order.Survey.class, forget::survey);
        registry.on(OrderType.FORGET, Order.Forget.class, forget);
        registry.on(OrderType.YIELD, Order.Yield.class, new YieldHandler(node, unfenced));
        registry.on(OrderType.RETIRE, Order.Retire.class, new RetireHandler(node, unfenced));
        registry.on(OrderType.DISCLAIM, Order.Disclaim.class, new DisclaimHandler(node));
        registry.on(OrderType.BUMP_EPOCH, Order.BumpEpoch.class, new BumpEpochHandler(node, copyPause));
        registry.on(OrderType.ASSIGN_SLOTS, SlotOrder.AssignSlots.class, new AssignSlotsHandler(node, shortRejoin));
        addMigrationHandlers(registry, copyPause);
    }

    private void addMigrationHandlers(Registry registry, CopyPause copyPause) {
        NodeCommands side = new ServingNode(new SideConnection(vertx, options));
        SideConnection firstLane = new SideConnection(vertx, options);
        NodeCommands marks = new ServingNode(firstLane);
        SlotLanes lanes = new SlotLanes(vertx, options, firstLane);
        registry.on(OrderType.TAKE_SLOTS, SlotOrder.TakeSlots.class, new TakeSlotsHandler(node, marks));
        registry.on(OrderType.DISOWN_SLOTS, SlotOrder.DisownSlots.class, new DisownSlotsHandler(node));
        registry.on(OrderType.SET_SLOTS, SlotOrder.SetSlots.class, new SetSlotsHandler(vertx, node, lanes));
        registry.on(OrderType.MOVE_KEYS, SlotOrder.MoveKeys.class, new MoveKeysHandler(vertx, options, side, node));
        FinishedCopies finished = new FinishedCopies();
        SlotSwitches switches = new SlotSwitches(vertx, options);
        registry.on(
                OrderType.COPY_SLOTS,
                SlotOrder.CopySlots.class,
                new CopySlotsHandler(
                        vertx, options, side, node, new CopySlotsHandler.Handover(copyPause, finished, switches)));
        registry.on(
                OrderType.SWITCH_SLOTS,
                SlotOrder.SwitchSlots.class,
                new SwitchSlotsHandler(vertx, switches, node, copyPause));
        AtomicSlotsHandler atomic = new AtomicSlotsHandler(vertx, options, node, marks);
        registry.on(
                OrderType.MIGRATE_SLOTS, SlotOrder.MigrateSlots.class, (order, permit) -> atomic.migrate(order, permit)
                        .recover(Outcome::givenUp));
        registry.on(OrderType.SETTLE_SLOTS, SlotOrder.SettleSlots.class, (order, permit) -> atomic.settle(order, permit)
                .recover(Outcome::givenUp));
        registry.on(
                OrderType.PURGE_SLOTS, SlotOrder.PurgeSlots.class, new PurgeSlotsHandler(vertx, options, side, lanes));
        registry.on(
                OrderType.RESTORE_KEYS,
                SlotOrder.RestoreKeys.class,
                new RestoreKeysHandler(vertx, options, side, finished));
        registry.on(OrderType.SCAN_SLOTS, SlotOrder.ScanSlots.class, new ScanSlotsHandler(side));
        OpenSlotsHandler openSlots = new OpenSlotsHandler(node, marks);
        registry.on(OrderType.COUNT_KEYS, SlotOrder.CountKeys.class, openSlots::count);
        registry.on(OrderType.CLOSE_SLOTS, SlotOrder.CloseSlots.class, openSlots::close);
    }

    @Override
    public void onState(NodeState state) {
        state.view().ifPresent(this::correctOwnAddress);
        imports.stateRead(state);
    }

    /**
     * Corrects the node's own address once per process. A node that restarts at a new address may rejoin without
     * {@code CLUSTER MEET}, and would keep redirecting clients to its old address.
     */
    private void correctOwnAddress(NodeView view) {
        if (view.configured() && !view.runId().equals(addressCheckedRun)) {
            addressCheckedRun = view.runId();
            meet.correctOwnAddress().onFailure(e -> LOG.debug("Failed to check the node's own address", e));
        }
    }
}
