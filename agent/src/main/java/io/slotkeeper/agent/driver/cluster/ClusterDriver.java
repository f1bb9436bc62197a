package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotCutovers;
import io.slotkeeper.agent.driver.ClientPause;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.PeerConnections;
import io.slotkeeper.agent.driver.ProbeAddressHandler;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.slots.DisownSlotsHandler;
import io.slotkeeper.agent.slots.FencedImportCleaner;
import io.slotkeeper.agent.slots.FinishedCopies;
import io.slotkeeper.agent.slots.MeasureSlotsHandler;
import io.slotkeeper.agent.slots.MoveKeysHandler;
import io.slotkeeper.agent.slots.OpenSlotsHandler;
import io.slotkeeper.agent.slots.PurgeSlotsHandler;
import io.slotkeeper.agent.slots.RestoreKeysHandler;
import io.slotkeeper.agent.slots.SaveDataHandler;
import io.slotkeeper.agent.slots.ScanSlotsHandler;
import io.slotkeeper.agent.slots.SetSlotsHandler;
import io.slotkeeper.agent.slots.SlotLanes;
import io.slotkeeper.agent.slots.TakeSlotsHandler;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node driver for a server in cluster mode. */
public final class ClusterDriver implements NodeDriver {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDriver.class);

    private final Vertx vertx;
    private final AgentOptions options;
    private final NodeSettings settings;
    private final NodeWatch node;
    private final RejoinDelayShortener rejoinDelay;
    private final PeerConnections peers;
    private final NodeAddressProbe addressProbe;
    private final MeetHandler meet;
    private final FollowHandler follow;
    private final FencedImportCleaner imports;
    private String addressCheckedRunId = "";

    /** Creates the driver without connecting. */
    public ClusterDriver(Vertx vertx, AgentOptions options, NodeSettings settings, NodeWatch node) {
        this.vertx = vertx;
        this.options = options;
        this.settings = settings;
        this.node = node;
        this.rejoinDelay = new RejoinDelayShortener(vertx, node, settings);
        this.peers = new PeerConnections(vertx, options);
        this.addressProbe = new NodeAddressProbe(vertx, options, peers);
        this.meet = new MeetHandler(vertx, node, rejoinDelay, addressProbe);
        this.follow = new FollowHandler(node);
        this.imports = new FencedImportCleaner(node);
    }

    @Override
    public NodeWatch node() {
        return node;
    }

    @Override
    public boolean isStandalone() {
        return false;
    }

    @Override
    public TopologyProbe newProbe() {
        return new ClusterProbe();
    }

    @Override
    public NodeId idKnownToReplicas(ReportedNodeState nodeState) {
        return nodeState.id();
    }

    @Override
    public Optional<GroupReport> groupReport() {
        return Optional.empty();
    }

    @Override
    public boolean usesSetting(String name) {
        return true;
    }

    @Override
    public int busPort() {
        return node.clusterNodes().map(nodes -> nodes.myself().busPort()).orElse(0);
    }

    /** Unlike the save that follows a change of roles, {@code SAVECONFIG} does not make the server exit if it fails. */
    @Override
    public Future<Boolean> canSaveRole() {
        return node.run(RedisRequest.of("CLUSTER", "SAVECONFIG"))
                .map(reply -> !reply.isError() || !reply.error().contains("saving the cluster"));
    }

    @Override
    public Promotion promotion() {
        return new ClusterPromotion(vertx, node, rejoinDelay::shorten);
    }

    @Override
    public Promotion warmUpPromotion(WatchedNode dryRunNode) {
        return new ClusterPromotion(vertx, dryRunNode, () -> {});
    }

    /** A replica redirects writes to its primary, so only a primary needs a fence. */
    @Override
    public List<RedisRequest> fence() {
        return settings.fence();
    }

    @Override
    public void addHandlers(Registry registry, ClientPause pause, NodeCommands unfenced) {
        CutoverPause cutoverPause = new CutoverPause(pause);
        ForgetHandler forget = new ForgetHandler(node);
        registry.on(CommandType.FOLLOW, AgentCommand.Follow.class, follow);
        registry.on(CommandType.MEET, AgentCommand.Meet.class, meet);
        registry.on(
                CommandType.LOOK,
                AgentCommand.ProbeNode.class,
                new ProbeAddressHandler(peers, addressProbe::identifyRepeatedly));
        registry.on(CommandType.SURVEY, AgentCommand.CheckMembers.class, forget::survey);
        registry.on(CommandType.FORGET, AgentCommand.Forget.class, forget);
        registry.on(CommandType.YIELD, AgentCommand.Yield.class, new YieldHandler(node, unfenced));
        registry.on(CommandType.RETIRE, AgentCommand.Retire.class, new RetireHandler(node, unfenced));
        registry.on(CommandType.DISCLAIM, AgentCommand.DropSlotClaims.class, new DisclaimHandler(node));
        registry.on(CommandType.BUMP_EPOCH, AgentCommand.BumpEpoch.class, new BumpEpochHandler(node, cutoverPause));
        registry.on(CommandType.ASSIGN_SLOTS, SlotCommand.AssignSlots.class, new AssignSlotsHandler(node, rejoinDelay));
        addMigrationHandlers(registry, cutoverPause);
    }

    private void addMigrationHandlers(Registry registry, CutoverPause cutoverPause) {
        NodeCommands side = new SideConnection(vertx, options).serving();
        SideConnection firstLane = new SideConnection(vertx, options);
        NodeCommands slotStateConnection = firstLane.serving();
        SlotLanes lanes = new SlotLanes(vertx, options, firstLane);
        registry.on(
                CommandType.TAKE_SLOTS, SlotCommand.TakeSlots.class, new TakeSlotsHandler(node, slotStateConnection));
        registry.on(CommandType.DISOWN_SLOTS, SlotCommand.DisownSlots.class, new DisownSlotsHandler(node));
        registry.on(CommandType.SET_SLOTS, SlotCommand.SetSlots.class, new SetSlotsHandler(vertx, node, lanes));
        registry.on(CommandType.MOVE_KEYS, SlotCommand.MoveKeys.class, new MoveKeysHandler(vertx, options, side, node));
        FinishedCopies finished = new FinishedCopies();
        SlotCutovers cutovers = new SlotCutovers(vertx, options);
        registry.on(
                CommandType.COPY_SLOTS,
                SlotCommand.CopySlots.class,
                new CopySlotsHandler(
                        vertx,
                        options,
                        side,
                        node,
                        new CopySlotsHandler.CutoverState(cutoverPause, finished, cutovers)));
        registry.on(
                CommandType.SWITCH_SLOTS,
                SlotCommand.CutOverSlots.class,
                new CutoverHandler(vertx, cutovers, node, cutoverPause));
        registry.on(
                CommandType.PURGE_SLOTS,
                SlotCommand.PurgeSlots.class,
                new PurgeSlotsHandler(vertx, options, side, lanes));
        registry.on(
                CommandType.RESTORE_KEYS,
                SlotCommand.RestoreKeys.class,
                new RestoreKeysHandler(vertx, options, side, finished));
        registry.on(
                CommandType.SAVE_DATA,
                SlotCommand.SaveData.class,
                new SaveDataHandler(vertx, side, options.announced().toString()));
        registry.on(CommandType.SCAN_SLOTS, SlotCommand.ScanSlots.class, new ScanSlotsHandler(side));
        registry.on(CommandType.MEASURE_SLOTS, SlotCommand.MeasureSlots.class, new MeasureSlotsHandler(side));
        OpenSlotsHandler openSlots = new OpenSlotsHandler(node, slotStateConnection);
        registry.on(CommandType.COUNT_KEYS, SlotCommand.CountKeys.class, openSlots::count);
        registry.on(CommandType.CLOSE_SLOTS, SlotCommand.CloseSlots.class, openSlots::close);
    }

    @Override
    public void onState(NodeState state) {
        state.nodeState().ifPresent(this::correctOwnAddress);
        imports.onNodeState(state);
    }

    @Override
    public void stop() {
        // The handlers connect on demand, and their connections close with the verticle.
    }

    /**
     * Corrects the node's own address once per process. A node that restarts at a new address may rejoin without
     * {@code CLUSTER MEET}, and would keep redirecting clients to its old address.
     */
    private void correctOwnAddress(ReportedNodeState nodeState) {
        if (nodeState.configured() && !nodeState.runId().equals(addressCheckedRunId)) {
            addressCheckedRunId = nodeState.runId();
            meet.correctOwnAddress().onFailure(e -> LOG.debug("Failed to check the node's own address", e));
        }
    }
}
