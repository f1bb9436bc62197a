package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.NodeDriver.CommandHandler;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.driver.WritePause;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.agent.node.WatchedNode;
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
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.migrate.ImportExpiry;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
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
    private final NodeWatch node;
    private final RejoinDelayShortener rejoinDelay;
    private final MembershipCommands members;
    private final Promotion promotion;
    private String addressCheckedRunId = "";
    private final ImportExpiry expiry = new ImportExpiry(System.nanoTime());

    /** Creates the driver without connecting. */
    public ClusterDriver(Vertx vertx, AgentOptions options, NodeWatch node) {
        this.vertx = vertx;
        this.options = options;
        this.node = node;
        this.rejoinDelay = new RejoinDelayShortener(vertx, node);
        this.members = new MembershipCommands(vertx, options, node, rejoinDelay);
        this.promotion = new ClusterPromotion(vertx, node, rejoinDelay::shorten);
    }

    @Override
    public TopologyProbe newProbe() {
        return new ClusterProbe();
    }

    @Override
    public NodeId idKnownToReplicas(ReportedNodeState nodeState) {
        return nodeState.id();
    }

    /** Unlike the save that follows a change of roles, {@code SAVECONFIG} does not make the server exit if it fails. */
    @Override
    public Future<Boolean> canSaveRole() {
        return node.run(RedisRequest.of("CLUSTER", "SAVECONFIG"))
                .map(reply -> !reply.isError() || !reply.error().contains("saving the cluster"));
    }

    @Override
    public Promotion promotion() {
        return promotion;
    }

    @Override
    public Promotion warmUpPromotion(WatchedNode dryRunNode) {
        return new ClusterPromotion(vertx, dryRunNode, () -> {});
    }

    /** A replica redirects writes to its primary, so only a primary needs a fence. */
    @Override
    public List<RedisRequest> fence() {
        return node.settings().fence();
    }

    @Override
    public CommandHandler newHandler(WritePause pause, NodeCommands unfenced) {
        NodeCommands side = new SideConnection(vertx, options).serving();
        SideConnection firstLane = new SideConnection(vertx, options);
        SlotLanes lanes = new SlotLanes(vertx, options, firstLane);
        CutoverPause cutoverPause = new CutoverPause(pause);
        FinishedCopies finished = new FinishedCopies();
        FollowHandler follow = new FollowHandler(node);
        EraseCommands erase = new EraseCommands(node, unfenced);
        SlotClaimCommands claims = new SlotClaimCommands(node, firstLane.serving(), rejoinDelay, cutoverPause);
        OpenSlotsHandler openSlots = new OpenSlotsHandler(node, firstLane.serving());
        SetSlotsHandler set = new SetSlotsHandler(vertx, node, lanes);
        MoveKeysHandler move = new MoveKeysHandler(vertx, options, side, node);
        CutoverHandler cutover = new CutoverHandler(vertx, options, node, cutoverPause);
        CopySlotsHandler copy = new CopySlotsHandler(vertx, options, side, node, cutover, finished);
        PurgeSlotsHandler purge = new PurgeSlotsHandler(vertx, options, side, lanes);
        RestoreKeysHandler restore = new RestoreKeysHandler(vertx, options, side, finished);
        SaveDataHandler save =
                new SaveDataHandler(vertx, side, options.announced().toString());
        ScanSlotsHandler scan = new ScanSlotsHandler(side);
        MeasureSlotsHandler measure = new MeasureSlotsHandler(side);
        return (command, validity) -> switch (command.type()) {
            case FOLLOW -> follow.handle((AgentCommand.Follow) command);
            case MEET -> members.meet((AgentCommand.Meet) command, validity);
            case LOOK -> members.probe((AgentCommand.ProbeNode) command);
            case SURVEY -> members.survey((AgentCommand.CheckMembers) command);
            case FORGET -> members.forget((AgentCommand.Forget) command);
            case YIELD -> erase.yieldSlots(validity);
            case RETIRE -> erase.retire();
            case ASSIGN_SLOTS -> claims.assign((SlotCommand.AssignSlots) command);
            case TAKE_SLOTS -> claims.take((SlotCommand.TakeSlots) command, validity);
            case DISOWN_SLOTS -> claims.disown((SlotCommand.DisownSlots) command, validity);
            case DISCLAIM -> claims.disclaim((AgentCommand.DropSlotClaims) command, validity);
            case BUMP_EPOCH -> claims.bumpEpoch((AgentCommand.BumpEpoch) command);
            case COUNT_KEYS -> openSlots.count((SlotCommand.CountKeys) command);
            case CLOSE_SLOTS -> openSlots.close((SlotCommand.CloseSlots) command);
            case SET_SLOTS -> set.handle((SlotCommand.SetSlots) command, validity);
            case MOVE_KEYS -> move.handle((SlotCommand.MoveKeys) command, validity);
            case COPY_SLOTS -> copy.handle((SlotCommand.CopySlots) command, validity);
            case SWITCH_SLOTS -> cutover.handle((SlotCommand.CutOverSlots) command, validity);
            case PURGE_SLOTS -> purge.handle((SlotCommand.PurgeSlots) command, validity);
            case RESTORE_KEYS -> restore.handle((SlotCommand.RestoreKeys) command);
            case SAVE_DATA -> save.handle((SlotCommand.SaveData) command);
            case SCAN_SLOTS -> scan.handle((SlotCommand.ScanSlots) command, validity);
            case MEASURE_SLOTS -> measure.handle((SlotCommand.MeasureSlots) command);
            default ->
                Future.succeededFuture(
                        Outcome.failed("the node runs in cluster mode, so it does not support " + command.type()));
        };
    }

    @Override
    public void onState(NodeState state) {
        state.nodeState().ifPresent(this::correctOwnAddress);
        expireImports(state);
    }

    /**
     * Corrects the node's own address once per process. A node that restarts at a new address may rejoin without
     * {@code CLUSTER MEET}, and would keep redirecting clients to its old address.
     */
    private void correctOwnAddress(ReportedNodeState nodeState) {
        if (nodeState.configured() && !nodeState.runId().equals(addressCheckedRunId)) {
            addressCheckedRunId = nodeState.runId();
            members.correctOwnAddress().onFailure(e -> LOG.debug("Failed to check the node's own address", e));
        }
    }

    /**
     * Clears the IMPORTING state of a fenced node's slots when that state {@linkplain ImportExpiry expires}. A migration
     * that is still running sets the state again.
     *
     * <p>Called after every probe.
     */
    private void expireImports(NodeState state) {
        if (expiry.pollDue(state.nodeState(), System.nanoTime())) {
            node.clusterNodes()
                    .map(ClusterNodesReply::importedFromOwners)
                    .filter(slots -> !slots.isEmpty())
                    .ifPresent(this::clearImportingState);
        }
    }

    /**
     * Uses {@code DELSLOTS}, because {@code SETSLOT … STABLE} would wait for unreachable replicas. Gossip restores the
     * owner of the slots.
     */
    private void clearImportingState(SlotSet slots) {
        LOG.info("The node is still fenced; clearing the IMPORTING state of slots {}", slots);
        node.runAndRefresh(SlotRequests.unassign(slots))
                .onFailure(e -> LOG.debug("Could not clear the IMPORTING state; will retry", e));
    }
}
