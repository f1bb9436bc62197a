package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.ClaimTable;
import io.slotkeeper.core.context.ConfigEpochs;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.decide.Latecomers;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One node of one shard, held against the slot map.
 *
 * @param context for the map as a whole
 * @param shard the shard as seen now
 * @param sight the node, which is up
 * @param reported what it last said of itself
 */
record RepairCase(LoopContext context, ShardView shard, NodeSight sight, NodeView reported) {

    boolean isPrimaryOfMap() {
        return sight.id().equals(shard.primary().id());
    }

    /** The view of the primary of the map, if it is up, is a primary and owns the slots of the shard. */
    Optional<NodeView> servingPrimary() {
        return shard.primary().isUpAs(NodeRole.PRIMARY)
                ? shard.primary().view().filter(v -> context.ownsSlotsOf(shard.shard(), v))
                : Optional.empty();
    }

    boolean isForming() {
        return shard.shard().state() == ShardState.FORMING;
    }

    /**
     * Whether the node's process has been known for so long that every other node which counts as up has reported since.
     * What a replica said before its primary restarted is not what it holds.
     */
    boolean isProcessKnown() {
        return context.sessionOf(sight.node())
                .filter(session -> context.now().millisSince(session.processSinceNanos())
                        > context.options().detection().silenceAfterMillis())
                .isPresent();
    }

    /** Whether the node's agent has reported its replication history, or has had enough time to read it. */
    boolean isDataKnown() {
        return sight.data().isPresent() || isKnownFor(LoopContext.DATA_IS_TOLD_WITHIN_MILLIS);
    }

    /**
     * Whether this primary has restarted and the replica's data was last reported before that. Later reports may have been lost, so that one
     * proves nothing.
     */
    boolean awaitsDataReportOf(NodeSight replica) {
        return reported.isUnproven()
                && sight.data().isPresent()
                && context.sessionOf(sight.node())
                        .filter(session -> !context.news().hasDataSince(replica.node(), session.processSinceNanos()))
                        .isPresent();
    }

    /** A replica may have more than a primary that was quicker to start. One that is down may never come, and is not waited for long. */
    boolean mayComeUp(NodeSight replica) {
        return !replica.isUp()
                && (replica.runsUnasked() || !isKnownFor(Latecomers.STARTING_MILLIS))
                && !hasSucceeded(replica);
    }

    /** This process was in sync with that node, and has taken over without an election: its data are not from its disk. */
    private boolean hasSucceeded(NodeSight former) {
        return context.sessionOf(sight.node())
                .flatMap(AgentSession::former)
                .filter(before -> before.runId().equals(sight.runId()) && before.synced())
                .filter(before ->
                        former.view().map(NodeView::replicationId).equals(Optional.of(before.replicationId())))
                .isPresent();
    }

    private boolean isKnownFor(long millis) {
        return context.sessionOf(sight.node())
                .filter(session -> context.now().millisSince(session.processSinceNanos()) > millis)
                .isPresent();
    }

    boolean reportsRole(NodeRole role) {
        return reported.role() == role;
    }

    /**
     * A primary takes its first slots alone: among others it would have to wait for 5 s before it accepts writes. So nobody
     * meets anybody before all of them have theirs. The shorter wait that remains passes while they shake hands.
     */
    boolean mayMeet() {
        return context.state().map().shards().stream()
                .filter(other ->
                        other.state() == ShardState.FORMING && !other.slots().isEmpty())
                .allMatch(other -> context.sight(other.primary())
                        .view()
                        .filter(v -> v.slots().equals(other.slots()))
                        .isPresent());
    }

    /**
     * The shards whose nodes are to know each other: all but lost ones. What a node of those claims when it comes back went to others, who
     * must not hear of it before it has given that up.
     */
    private Stream<Shard> company() {
        return context.state().map().shards().stream().filter(this::isCompany);
    }

    private boolean isCompany(Shard other) {
        return shard.shard().state() == ShardState.LOST
                ? other.id().equals(shard.shard().id())
                : other.state() != ShardState.LOST;
    }

    /**
     * Who is to know whom: all that are up, but a former primary that would win against its successor, or hand it the slots of others. Of one that is not heard
     * nobody knows whether it would.
     */
    Stream<Node> nodesToMeet() {
        return company().flatMap(other -> other.nodes()
                .filter(node -> !context.claims().isDangerous(context.view(other), node.id())
                        && context.sight(node).isUp()
                        && (node.equals(other.primary()) || !claimsSlotsOfForgotten(node))));
    }

    private boolean claimsSlotsOfForgotten(Node node) {
        NodeSight claimant = context.sight(node);
        return claimant.isUpAs(NodeRole.PRIMARY)
                && context.state().map().shards().stream()
                        .filter(other -> other.node(node.id()).isEmpty() && context.isBanned(other.primary()))
                        .anyMatch(other -> other.slots()
                                .intersects(claimant.view().orElseThrow().slots()));
    }

    /**
     * The config epoch that this node is to go beyond, see {@link ClaimTable}: if it is such a primary itself; or for the sake
     * of one that has the highest it can have heard of, the epoch of that one.
     */
    OptionalLong epochToPass() {
        if (isForming() || context.claims().contested().isEmpty() || !mayRenewClaim()) {
            return OptionalLong.empty();
        }
        OptionalLong own = isPrimaryOfMap() ? context.claims().epochToPass(shard) : OptionalLong.empty();
        return own.isPresent() ? own : epochToPassForOthers();
    }

    /**
     * The highest config epoch with which slots are claimed, if this node is to take a higher one, see {@link ConfigEpochs}. A replica does that, as it
     * claims nothing; where all of them have that very epoch, another primary helps, so that they can.
     */
    OptionalLong claimToOutrank() {
        ConfigEpochs epochs = context.configEpochs();
        OptionalLong claim = epochs.toOutrank(context.now());
        boolean may = claim.isPresent() && !isForming() && mayRenewClaim();
        return may
                        && (isPrimaryOfMap()
                                ? mustHelpReplicas(claim.getAsLong())
                                : hasHeardPrimary() && !epochs.isLevel(sight.id()))
                        && epochs.takesTurn(sight.id(), context.now())
                ? claim
                : OptionalLong.empty();
    }

    private boolean mustHelpReplicas(long claim) {
        return reportsRole(NodeRole.PRIMARY)
                && reported.configEpoch() < claim
                && context.configEpochs().isAnyLevel()
                && replicasThatAreUp().allMatch(context.configEpochs()::isLevel)
                && replicasThatAreUp().findAny().isPresent();
    }

    /** Asked for every primary: nobody should look further than to the first that decides. */
    private Stream<NodeId> replicasThatAreUp() {
        return context.state().map().shards().stream()
                .flatMap(other -> other.replicas().stream())
                .filter(node -> context.sight(node).isUpAs(NodeRole.REPLICA))
                .map(Node::id);
    }

    /** Whether this node claims slots, and another one, of whatever shard, does so with the same config epoch. */
    boolean sharesEpoch() {
        return context.claims().sharesEpoch(shard, sight);
    }

    private OptionalLong epochToPassForOthers() {
        return context.claims().contested().stream()
                .flatMap(id -> context.state().map().shard(id).stream())
                .filter(other -> canHelp(context.view(other)))
                .mapToLong(other -> epochOf(other.primary()))
                .findFirst();
    }

    /**
     * Once the primary has tried in vain, and as long as no node has a higher epoch for it to hear of. One that has the highest itself stays at it,
     * and the next one tries. A former primary that still claims slots, of whatever shard, must not: it would win them with the higher epoch.
     */
    private boolean canHelp(ShardView contested) {
        Node primary = contested.primary().node();
        return context.configEpochs().needsHelp(contested)
                && (isPrimaryOfMap() || (hasHeardPrimary() && !hasOtherPrimary(primary)))
                && !sight.node().equals(primary)
                && nodesOfMap()
                        .filter(node -> !context.claims().isDangerous(contested, node.id()))
                        .filter(node -> context.sight(node).isUp())
                        .noneMatch(node -> epochOf(node) > epochOf(primary))
                && context.configEpochs().takesTurn(sight.id(), context.now());
    }

    /** Where primaries can help, replicas do not: their own primary might renew its claim in the same moment. */
    private boolean hasOtherPrimary(Node contested) {
        return context.state().map().shards().stream()
                .map(Shard::primary)
                .anyMatch(node -> !node.equals(contested) && context.sight(node).isUpAs(NodeRole.PRIMARY));
    }

    /**
     * A replica that does not know its primary's present claim would take the same epoch, and keep it when it is promoted: the
     * primary before it could win.
     */
    private boolean hasHeardPrimary() {
        Node primary = shard.primary().node();
        return reportsRole(NodeRole.REPLICA)
                && reported.primary().equals(Optional.of(primary.id()))
                && reported.configEpoch() >= epochOf(primary);
    }

    private boolean mayRenewClaim() {
        return context.claims().mayRaiseEpoch(shard.shard(), reported.slots());
    }

    /** What it claims of primaries that it cannot hear: it would take writes beside them. Nobody has moved those slots by hand. */
    SlotSet slotsOfForgotten() {
        Predicate<NodeSight> forgotten = owner -> context.isBanned(owner.node()) && owner.isUpAs(NodeRole.PRIMARY);
        return context.claims()
                .foreignSlots(shard.shard(), reported.slots(), forgotten)
                .minus(context.movingSlots());
    }

    boolean isGivingSlotsAway() {
        return context.claims().migrationState(shard.shard(), reported.slots()) == ClaimTable.MigrationState.SWITCHING;
    }

    private long epochOf(Node node) {
        return ClaimTable.epochOf(context.sight(node));
    }

    Stream<Node> nodesOfMap() {
        return context.state().map().shards().stream().flatMap(Shard::nodes);
    }

    /**
     * Slots of the shard that its serving primary does not own, and no other shard's node either; empty while a node that could
     * own them cannot be asked. Its own nodes do not count: a former primary may claim slots that the new one never heard it had
     * got, and holds the keys of.
     */
    SlotSet unowned() {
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
            NodeSight other = context.sight(node);
            if (!other.isUp() || other.view().isEmpty()) {
                return SlotSet.empty();
            }
            if (shard.shard().node(node.id()).isEmpty()) {
                owned = owned.union(other.view().get().slots());
            }
        }
        return missing.minus(owned);
    }

    /** Number of nodes that it may know, itself included. One of a lost shard may know all. */
    int expectedNodes() {
        SlotMap map = context.state().map();
        return map.nodeCount() - (shard.shard().state() == ShardState.LOST ? 0 : map.lostNodeCount());
    }

    /**
     * The nodes that it may know: others it is to forget, and from Redis 7.2 on all nodes forget with it for a minute. So one of a lost shard
     * must not forget who belongs to the others.
     */
    List<NodeId> members() {
        return nodesOfMap().map(Node::id).filter(this::isMember).toList();
    }

    /** Whether it is one of the {@link #members}. */
    boolean isMember(NodeId node) {
        return context.state()
                .map()
                .shardOf(node)
                .filter(other ->
                        other.state() != ShardState.LOST || shard.shard().state() == ShardState.LOST)
                .isPresent();
    }

    /** Nodes of the map that this one has no connection to, although their agents say that they are up. */
    Stream<Node> lostPeers() {
        return reported.looseEnds().lostPeers().stream()
                .flatMap(id ->
                        context
                                .state()
                                .map()
                                .shardOf(id)
                                .filter(this::isCompany)
                                .flatMap(other -> other.node(id))
                                .stream())
                .filter(node -> context.sight(node).isUp());
    }

    /** A number that no other primary of the plan has. */
    long formationEpoch() {
        long place = 1;
        for (Shard other : context.state().map().shards()) {
            if (other.id().equals(shard.shard().id())) {
                return place;
            }
            place++;
        }
        throw new IllegalStateException("shard " + shard.shard().id() + " is not in the slot map");
    }
}
