package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.observation.ClaimTable;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.ConfigEpochs;
import io.slotkeeper.core.observation.Introductions;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Verdict;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One node of one shard, compared with the slot map. This is the input of each {@link RepairRule}.
 *
 * @param context the state of the whole cluster
 * @param shard the current view of the node's shard
 * @param observed the node, which is up
 * @param reported the node's latest report
 */
record RepairCase(ClusterModel context, ShardView shard, ObservedNode observed, ReportedNodeState reported) {

    boolean isPrimaryOfMap() {
        return observed.id().equals(shard.primary().id());
    }

    /** Returns the report of the slot map's primary, if that node is up, is a primary and owns the shard's slots. */
    Optional<ReportedNodeState> servingPrimary() {
        return shard.primary().isUpAs(NodeRole.PRIMARY)
                ? shard.primary().reportedState().filter(v -> context.ownsSlotsOf(shard.shard(), v))
                : Optional.empty();
    }

    boolean isForming() {
        return shard.shard().state() == ShardState.FORMING;
    }

    /** Returns whether commands to the node are a part of its setup, and not repairs that the history should report. */
    boolean isBeingSetUp() {
        return isForming()
                || (reported.isStandalone()
                        && context.state()
                                .operationsOf(shard.shard().id())
                                .current()
                                .filter(operation -> operation.plan().kind() == OperationKind.ADD_REPLICA
                                        && operation.plan().nodes().contains(observed.node()))
                                .isPresent());
    }

    /**
     * Returns whether the node's process has been known long enough that every other node which counts as up has
     * reported since. A replica's report from before its primary's restart does not show what it holds now.
     */
    boolean isProcessKnown() {
        return context.sessionOf(observed.node())
                .filter(session -> context.haveAllReportedSince(shard.shard(), session.processSinceNanos()))
                .isPresent();
    }

    /** Returns whether the node's agent has reported its replication history, or has had enough time to read it. */
    boolean isDataKnown() {
        return observed.data().isPresent() || isKnownFor(ClusterModel.DATA_REPORT_TIMEOUT_MILLIS);
    }

    /**
     * Returns whether this primary has restarted and the replica's data was last reported before that. Such a report
     * proves nothing, because later reports may have been lost.
     */
    boolean awaitsDataReportOf(ObservedNode replica) {
        return reported.isUnverified()
                && observed.data().isPresent()
                && context.sessionOf(observed.node())
                        .filter(session ->
                                !context.heartbeats().hasDataSince(replica.node(), session.processSinceNanos()))
                        .isPresent();
    }

    private boolean isKnownFor(long millis) {
        return context.sessionOf(observed.node())
                .filter(session -> context.now().millisSince(session.processSinceNanos()) > millis)
                .isPresent();
    }

    /** Decides whether the node may be told to replicate from the primary. */
    Verdict<Facts.Overwrite> attach() {
        return shard.evidence().attach(observed);
    }

    boolean reportsRole(NodeRole role) {
        return reported.role() == role;
    }

    /** Returns whether this node should know the nodes of the other shard; see {@link Introductions}. */
    private boolean shouldKnow(Shard other) {
        return shard.shard().state() == ShardState.LOST
                ? other.id().equals(shard.shard().id())
                : other.state() != ShardState.LOST;
    }

    /**
     * Returns the config epoch that this node has to exceed, if any; see {@link ClaimTable}. Either the node is itself
     * a contested primary, or it helps a contested primary that already has the highest epoch it knows of. In the
     * second case the result is that primary's epoch.
     */
    OptionalLong epochToExceed() {
        if (isForming() || context.claims().contestedShards().isEmpty() || !mayRaiseEpoch()) {
            return OptionalLong.empty();
        }
        OptionalLong own = isPrimaryOfMap() ? context.claims().epochToExceed(shard) : OptionalLong.empty();
        return own.isPresent() ? own : epochToExceedAsHelper();
    }

    /**
     * Returns the highest config epoch of any slot claim, if this node has to exceed it; see {@link ConfigEpochs}. A
     * replica does that, because it claims no slots. If all replicas have exactly that epoch, another primary raises
     * its epoch first so that they can.
     */
    OptionalLong claimToOutrank() {
        ConfigEpochs epochs = context.configEpochs();
        OptionalLong claim = epochs.claimToExceed(context.now());
        boolean allowed = claim.isPresent() && !isForming() && mayRaiseEpoch();
        return allowed
                        && (isPrimaryOfMap()
                                ? mustHelpReplicas(claim.getAsLong())
                                : knowsPrimaryEpoch() && !epochs.isTied(observed.id()))
                        && epochs.tryTakeTurn(observed.id(), context.now())
                ? claim
                : OptionalLong.empty();
    }

    private boolean mustHelpReplicas(long claim) {
        return reportsRole(NodeRole.PRIMARY)
                && reported.configEpoch() < claim
                && context.configEpochs().isAnyTied()
                && replicasThatAreUp().allMatch(context.configEpochs()::isTied)
                && replicasThatAreUp().findAny().isPresent();
    }

    /** Returns a lazy stream: this runs for every primary, so callers should stop at the first decisive replica. */
    private Stream<NodeId> replicasThatAreUp() {
        return context.state().map().shards().stream()
                .flatMap(other -> other.replicas().stream())
                .filter(node -> context.observed(node).isUpAs(NodeRole.REPLICA))
                .map(Node::id);
    }

    /** Returns whether this node claims slots with the same config epoch as another claimant of any shard. */
    boolean sharesEpoch() {
        return context.claims().sharesEpoch(shard, observed);
    }

    private OptionalLong epochToExceedAsHelper() {
        return context.claims().contestedShards().stream()
                .flatMap(id -> context.state().map().shard(id).stream())
                .filter(other -> canHelp(context.view(other)))
                .mapToLong(other -> epochOf(other.primary()))
                .findFirst();
    }

    /**
     * Returns whether this node should raise its config epoch so that a contested primary can raise its own. That
     * applies once the primary's own attempt has failed, and while no node has a higher epoch.
     *
     * <p>A helper that already has the highest epoch keeps it, and the next node tries. A former primary of any shard
     * that still claims slots never helps, because it would win them with the higher epoch.
     */
    private boolean canHelp(ShardView contested) {
        Node primary = contested.primary().node();
        return context.configEpochs().needsHelp(contested)
                && (isPrimaryOfMap() || (knowsPrimaryEpoch() && !hasOtherPrimary(primary)))
                && !observed.node().equals(primary)
                && nodesOfMap()
                        .filter(node -> !context.claims().couldTakeSlots(contested, node.id()))
                        .filter(node -> context.observed(node).isUp())
                        .noneMatch(node -> epochOf(node) > epochOf(primary))
                && context.configEpochs().tryTakeTurn(observed.id(), context.now());
    }

    /**
     * Returns whether another primary is up. If so, replicas do not help, because their own primary might raise its
     * epoch at the same moment.
     */
    private boolean hasOtherPrimary(Node contested) {
        return context.state().map().shards().stream()
                .map(Shard::primary)
                .anyMatch(node ->
                        !node.equals(contested) && context.observed(node).isUpAs(NodeRole.PRIMARY));
    }

    /**
     * Returns whether this replica knows its primary's current config epoch. Otherwise it would take that same epoch
     * and keep it when promoted, and the former primary could win.
     */
    private boolean knowsPrimaryEpoch() {
        Node primary = shard.primary().node();
        return reportsRole(NodeRole.REPLICA)
                && reported.primary().equals(Optional.of(primary.id()))
                && reported.configEpoch() >= epochOf(primary);
    }

    private boolean mayRaiseEpoch() {
        return context.claims().mayRaiseEpoch(shard.shard(), reported.slots());
    }

    /**
     * Returns the slots that this node claims although they belong to a forgotten primary. The node cannot receive that
     * primary's gossip, so both would accept writes. These slots were not migrated manually.
     */
    SlotSet slotsOfForgottenOwners() {
        Predicate<ObservedNode> forgotten =
                owner -> context.isBlacklisted(owner.node()) && owner.isUpAs(NodeRole.PRIMARY);
        return context.claims()
                .foreignSlots(shard.shard(), reported.slots(), forgotten)
                .minus(context.movingSlots());
    }

    boolean isHandingOverSlots() {
        return context.claims().migrationState(shard.shard(), reported.slots()) == ClaimTable.MigrationState.SWITCHING;
    }

    private long epochOf(Node node) {
        return ClaimTable.epochOf(context.observed(node));
    }

    Stream<Node> nodesOfMap() {
        return context.state().map().shards().stream().flatMap(Shard::nodes);
    }

    /**
     * Returns the shard's slots that neither its serving primary nor a node of another shard claims. The result is
     * empty while any node that could own them is unreachable.
     *
     * <p>The shard's other nodes do not count, whether they are up or not. A former primary may claim slots whose keys
     * the new primary holds without having learned that the shard owns them.
     */
    SlotSet unownedSlots() {
        boolean active = shard.shard().state() == ShardState.ACTIVE;
        if (!active
                || !isPrimaryOfMap()
                || !reportsRole(NodeRole.PRIMARY)
                || reported.slots().isEmpty()) {
            return SlotSet.empty();
        }
        SlotSet missing = reported.slots().containsAll(shard.shard().slots())
                ? SlotSet.empty()
                : shard.shard().slots().minus(reported.slots()).minus(context.movingSlots());
        if (missing.isEmpty()) {
            return missing;
        }
        SlotSet owned = SlotSet.empty();
        for (Node node : nodesOfMap().toList()) {
            if (shard.shard().node(node.id()).isPresent()) {
                continue;
            }
            ObservedNode other = context.observed(node);
            if (!other.isUp() || other.reportedState().isEmpty()) {
                return SlotSet.empty();
            }
            owned = owned.union(other.reportedState().get().slots());
        }
        return missing.minus(owned);
    }

    /** Returns how many nodes this node should know, including itself. A node of a lost shard may know all nodes. */
    int expectedNodes() {
        SlotMap map = context.state().map();
        return map.nodeCount() - (shard.shard().state() == ShardState.LOST ? 0 : map.lostNodeCount());
    }

    /**
     * Returns the nodes that this node may know; it has to forget all others. From Redis 7.2 on, {@code CLUSTER FORGET}
     * spreads to all nodes for a minute, so a node of a lost shard must not forget the members of other shards.
     */
    List<NodeId> members() {
        return nodesOfMap().map(Node::id).filter(this::isMember).toList();
    }

    /** Returns whether the given node is one of the {@link #members}. */
    boolean isMember(NodeId node) {
        return context.state()
                .map()
                .shardOf(node)
                .filter(other ->
                        other.state() != ShardState.LOST || shard.shard().state() == ShardState.LOST)
                .isPresent();
    }

    /** Returns the slot map's nodes that this node has no link to, although their agents report that they are up. */
    Stream<Node> lostPeers() {
        Stream<NodeId> moved = context.movedPrimaries().isMisled(observed())
                ? context.movedPrimaries().owners().map(Node::id)
                : Stream.empty();
        return Stream.concat(reported.anomalies().disconnectedPeers().stream(), moved)
                .distinct()
                .flatMap(id ->
                        context
                                .state()
                                .map()
                                .shardOf(id)
                                .filter(this::shouldKnow)
                                .flatMap(other -> other.node(id))
                                .stream())
                .filter(node -> context.observed(node).isUp());
    }

    /** Returns the initial config epoch of this shard's primary, which is unique among the planned primaries. */
    long formationEpoch() {
        return context.state().map().positionOf(shard.shard().id()) + 1L;
    }
}
