package io.slotkeeper.core.repair;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.safety.Gate;
import io.slotkeeper.core.safety.WaitReason;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The conditions of the {@link RepairRule}s, and the commands that take more than one line to build. All methods are
 * pure.
 */
final class RepairConditions {

    private RepairConditions() {}

    /**
     * Returns whether {@code min-replicas-to-write} or {@code min-replicas-max-lag} differs from the decided value. A
     * lag limit above 1 lets a partitioned primary accept writes for longer, and 0 lets it do so forever.
     */
    static boolean hasWrongMinReplicas(RepairCase c) {
        if (decidedReplicas(c).isEmpty() || c.reported().replicaRequirement().required() == FenceValue.CUT_OVER) {
            return false;
        }
        int required = requiredReplicas(c);
        return c.reported().replicaRequirement().required() != required
                || (required > 0 && c.reported().config().maxLagSeconds() != 1);
    }

    private static OptionalLong decidedReplicas(RepairCase c) {
        return c.context()
                .state()
                .writeRules()
                .requiredReplicas(c.shard().shard().id());
    }

    /**
     * Returns the node's {@code min-replicas-to-write}. It is 0 on a replica, so that after a promotion its writes do
     * not wait for other replicas to connect.
     */
    static int requiredReplicas(RepairCase c) {
        return c.isPrimaryOfMap() ? (int) decidedReplicas(c).orElse(0) : 0;
    }

    static AgentCommand meetAll(RepairCase c) {
        return new AgentCommand.Meet(
                c.context().introductions().peersFor(c.shard().shard()).stream()
                        .map(Endpoint::of)
                        .toList());
    }

    /**
     * Counts the nodes that this node knows, without those that are down: a node that is down must not hide a missing
     * node. The reported count already excludes nodes whose address another server has taken.
     */
    static long knownAndUp(RepairCase c) {
        List<NodeId> lost = c.reported().anomalies().disconnectedPeers();
        return c.reported().knownNodes()
                - lost.stream()
                        .flatMap(id -> c.context().state().map().shardOf(id).flatMap(shard -> shard.node(id)).stream())
                        .map(c.context()::observed)
                        .filter(node -> !node.isUp() && !node.addressTaken() && !node.isReplacedAtAddress())
                        .count();
    }

    static AgentCommand meetPrimary(RepairCase c) {
        return new AgentCommand.Meet(List.of(Endpoint.of(c.shard().primary().node())));
    }

    /**
     * Returns whether a replica may not know its primary. Counts alone cannot tell: it may know as many nodes as it
     * should meet, but with a former primary among them.
     */
    static boolean mayNotKnowPrimary(RepairCase c) {
        return c.reportsRole(NodeRole.REPLICA)
                && mayMissGossip(c)
                && hasWrongPrimary(c)
                && c.servingPrimary().isPresent();
    }

    static boolean hasLostPeers(RepairCase c) {
        return !c.isForming()
                && (!c.reported().anomalies().disconnectedPeers().isEmpty()
                        || c.context().movedPrimaries().isMisled(c.observed()))
                && c.lostPeers().findAny().isPresent();
    }

    static AgentCommand meetLostPeers(RepairCase c) {
        return new AgentCommand.Meet(c.lostPeers().map(Endpoint::of).toList());
    }

    /**
     * Returns whether the node knows nodes outside the slot map. A joining node is never mistaken for one, because it
     * enters the map before any node meets it.
     */
    static boolean knowsNonMembers(RepairCase c) {
        return !c.isForming()
                && (c.reported().knownNodes() > c.expectedNodes()
                        || hasDisconnectedNonMembers(c)
                        || knowsNonMemberInsteadOfMember(c));
    }

    /**
     * Returns whether the node knows the right number of nodes, but not the right ones. That happens if a node is removed
     * while a former primary is forgotten. The count then shows neither the extra node nor the missing one.
     */
    private static boolean knowsNonMemberInsteadOfMember(RepairCase c) {
        return c.reported().knownNodes() == c.context().state().map().nodeCount()
                && c.observed()
                        .condition()
                        .filter(condition -> condition.knowsOtherNodesThan(
                                c.context().introductions().digestOfMap()))
                        .isPresent();
    }

    /**
     * Returns whether the node has a disconnected peer outside the slot map. A peer whose address another server has
     * taken is missing from the node count, but its claims would be accepted if it came back.
     */
    private static boolean hasDisconnectedNonMembers(RepairCase c) {
        List<NodeId> lost = c.reported().anomalies().disconnectedPeers();
        return !lost.isEmpty() && !lost.stream().allMatch(c::isMember);
    }

    /**
     * Returns whether a replica in the slot map acts as a primary, and Redis cannot demote it by itself.
     *
     * <p>Gossip demotes a claimant within milliseconds if its config epoch is below the owner's. With an equal or
     * higher epoch, gossip would demote the owner instead, so this repair precedes any {@code CLUSTER MEET}. An epoch
     * that another node shares can rise as soon as the two nodes meet. A primary with keys but no slots is refused by
     * {@code CLUSTER REPLICATE}.
     *
     * <p>A node keeps its keys unless the {@link Gate} permits their deletion.
     */
    static boolean isStalePrimary(RepairCase c) {
        return !c.isPrimaryOfMap()
                && !c.isForming()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.servingPrimary()
                        .filter(serving ->
                                c.shard().evidence().wipe(c.observed()).isPermitted())
                        .filter(serving -> c.reported().slots().isEmpty()
                                ? c.reported().keys() > 0
                                : c.reported().configEpoch() >= serving.configEpoch()
                                        || c.sharesEpoch()
                                        || mayMissGossip(c)
                                        || claimsOnlyForeignSlots(c, serving))
                        .isPresent();
    }

    /**
     * Returns whether gossip may still make the slot map's primary a replica of this node, which may have been promoted
     * from the primary's current replication history. A partial resync would then succeed despite the block on full
     * syncs, and the primary would repeat everything that this node has done since.
     */
    static boolean mayBecomeSourceOfPrimary(RepairCase c) {
        Optional<ReportedNodeState> before =
                c.context().sessionOf(c.observed().node()).flatMap(AgentSession::previousState);
        return c.reported().keys() > 0
                && c.servingPrimary()
                        .filter(serving -> serving.configEpoch() <= c.reported().configEpoch())
                        .filter(serving -> before.map(ReportedNodeState::replicationId)
                                .map(serving.replicationId()::equals)
                                .orElse(true))
                        .isPresent();
    }

    /**
     * Returns whether the primary has restarted from disk and lacks data that this predecessor holds, or that cannot be
     * ruled out.
     *
     * <p>A node that loses all its slots to a node with no other slots becomes its replica, and keeps its data until
     * the full sync. If slots have been migrated meanwhile, it deletes its keys instead.
     */
    private static boolean successorMayLackData(RepairCase c, ReportedNodeState serving) {
        return serving.isUnverified()
                && (serving.slots().equals(c.reported().slots())
                        || c.reported().slots().isEmpty())
                && c.shard()
                        .evidence()
                        .wipe(c.observed())
                        .waitReason()
                        .filter(reason -> reason == WaitReason.NEWER_DATA || reason == WaitReason.DATA_CONFLICT)
                        .isPresent();
    }

    /**
     * Returns whether a Valkey primary is importing slots from this node. Valkey would take those slots, with whatever
     * keys it has copied, as soon as this node stops claiming them. Their real owner would then delete its keys.
     */
    static boolean isImportedFrom(RepairCase c) {
        return c.context().state().map().shards().stream()
                .map(shard -> c.context().observed(shard.primary()))
                .filter(primary -> !primary.isPresumedDead())
                .filter(primary -> c.context().heartbeats().hasCapability(primary.node(), Capability.VALKEY_CLUSTER))
                .flatMap(primary -> primary.reportedState().stream())
                .flatMap(primary -> primary.anomalies().openSlots().stream())
                .anyMatch(open -> open.direction() == OpenSlotGroup.Direction.IMPORTING
                        && open.peer().equals(c.observed().id()));
    }

    /**
     * Returns whether a fenced former primary should meet its successor, which may lack some of its data. The node with
     * the higher config epoch then stays primary. That must be the slot map's primary, unless it is about to be
     * replaced anyway.
     */
    static boolean holdsWhatSuccessorMayLack(RepairCase c) {
        return c.reported().fenced()
                && ShardConditions.claims(c.shard(), c.observed())
                && c.servingPrimary()
                        .filter(serving -> successorMayLackData(c, serving))
                        .filter(serving -> serving.configEpoch() > c.reported().configEpoch()
                                || c.shard().data().hasMoreThanPrimary(c.observed()))
                        .filter(serving ->
                                Math.min(serving.knownNodes(), c.reported().knownNodes()) < c.expectedNodes())
                        .isPresent();
    }

    /**
     * Returns whether the node may miss gossip because it does not know all nodes. A node that was promoted in between
     * may have forgotten it, and vice versa. No repair introduces a node that wrongly claims slots.
     */
    private static boolean mayMissGossip(RepairCase c) {
        return c.reported().knownNodes() < c.expectedNodes();
    }

    /**
     * Returns whether the node has no keys and claims only slots outside its shard, which gossip will not take away.
     */
    private static boolean claimsOnlyForeignSlots(RepairCase c, ReportedNodeState serving) {
        return c.reported().keys() == 0
                && !serving.slots().intersects(c.reported().slots());
    }

    /**
     * Returns whether a replica in the slot map replicates from another node, or is a primary without slots. A node
     * that still claims slots is left to gossip or to the rules above. No node is pointed at a slot map primary that is
     * itself a replica.
     */
    static boolean hasWrongPrimary(RepairCase c) {
        if (c.isPrimaryOfMap() || c.shard().primary().isUpAs(NodeRole.REPLICA)) {
            return false;
        }
        return c.reportsRole(NodeRole.REPLICA)
                ? !c.reported().primary().equals(Optional.of(c.shard().primary().id()))
                : c.reported().slots().isEmpty();
    }

    /**
     * Returns whether the node claims slots that are not its own and is not fenced. Gossip will take the slots away,
     * but until then the node must not accept writes.
     */
    static boolean needsFence(RepairCase c) {
        boolean claims = !c.isForming()
                && !c.isPrimaryOfMap()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.reported().slots().intersects(c.shard().shard().slots());
        return (claims || claimsSlotsOfLostShard(c)) && !c.reported().fenced();
    }

    static boolean claimsSlotsOfLostShard(RepairCase c) {
        return c.shard().shard().state() == ShardState.LOST
                && c.reportsRole(NodeRole.PRIMARY)
                && !c.reported().slots().isEmpty();
    }

    static SlotSet untakenSlots(RepairCase c) {
        boolean mayTake = c.isPrimaryOfMap() && c.reportsRole(NodeRole.PRIMARY);
        Shard shard = c.shard().shard();
        SlotSet given = c.shard().unclaimedSlots();
        return mayTake && !given.isEmpty()
                ? given.intersect(shard.slots())
                        .minus(c.reported().slots())
                        .minus(OpenSlots.underMigrationOf(c.context().state(), shard.id()))
                : SlotSet.empty();
    }

    /**
     * Builds the command that gives unowned slots back to the primary. Other nodes may still attribute them to a node
     * that no longer claims them, so the primary takes them with a higher epoch. If it knows a node outside the slot
     * map, which may be the real owner, the slots are only assigned.
     */
    static AgentCommand reclaim(RepairCase c) {
        return c.reported().knownNodes() > c.expectedNodes()
                ? new SlotCommand.AssignSlots(c.unownedSlots(), 0)
                : new SlotCommand.TakeSlots(c.unownedSlots());
    }

    static AgentCommand configure(RepairCase c) {
        Map<String, String> declared =
                c.context().state().declared().ofGroup(c.shard().shard().id()).values();
        Map<String, String> settings = new TreeMap<>(NodeConfig.RECOMMENDED);
        settings.keySet().removeIf(name -> declared.containsKey(Declared.SETTING + name));
        settings.putAll(NodeConfig.REQUIRED);
        if (c.reported().isStandalone()) {
            settings.putAll(NodeConfig.REQUIRED_IF_STANDALONE);
        }
        return new AgentCommand.Configure(settings);
    }

    /**
     * Returns whether a node of a forming shard is still fenced. That fence should end before the node gets slots:
     * afterwards it ends only under a lease, and blocks full syncs until then.
     */
    static boolean hasBootFence(RepairCase c) {
        return c.isForming() && c.reported().fenced() && c.reported().slots().isEmpty();
    }

    /** The reports must be newer than the primary's process, because earlier ones do not show what a replica holds now. */
    static boolean canAllowFullSync(RepairCase c) {
        boolean hasNothingToLose = c.isForming() || c.shard().shard().slots().isEmpty();
        return c.isPrimaryOfMap()
                && c.reportsRole(NodeRole.PRIMARY)
                && c.reported().fullSyncBlocked()
                && (hasNothingToLose
                        || (c.isProcessKnown()
                                && c.isDataKnown()
                                && !c.shard()
                                        .anyReplica(
                                                replica -> replica.isUpWithState() && c.awaitsDataReportOf(replica))))
                && c.shard().evidence().fullSync().isPermitted();
    }

    static boolean canUnfence(RepairCase c) {
        return c.reported().fenced()
                // The agent lifts the fence of a group's primary only under a lease, which a forming group does not
                // get.
                && !(c.isForming() && c.reported().isStandalone() && c.isPrimaryOfMap())
                && !c.isHandingOverSlots()
                && c.reportsRole(c.isPrimaryOfMap() ? NodeRole.PRIMARY : NodeRole.REPLICA)
                && c.shard().evidence().unfence(c.observed()).isPermitted();
    }

    static PermittedCommand unfence(RepairCase c) {
        return PermittedCommands.unfence(
                c.shard().evidence().unfence(c.observed()).permit().orElseThrow());
    }

    static PermittedCommand yieldData(RepairCase c) {
        Evidence evidence = c.shard().evidence();
        return PermittedCommands.yieldData(
                (claimsSlotsOfLostShard(c) ? evidence.wipeLost(c.observed()) : evidence.wipe(c.observed()))
                        .permit()
                        .orElseThrow());
    }
}
