package io.slotkeeper.core.reshard;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.plan.FormationPlacement;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.plan.ReplicaPlacement;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Puts spare nodes to use as replicas of the group that their agents name, or in a cluster according to the {@link SparePolicy}.
 *
 * <p>In a cluster, it starts one operation at a time, and only while all shards are active. The set of spares must have been stable
 * for {@link #SETTLED_MILLIS}, so that nodes which are still starting are included.
 */
public final class SparePolicyRunner {
    static final long SETTLED_MILLIS = 10_000;

    private final LoopContext context;
    private final SpareNodes nodes;
    private final OperationPlanner planner;
    private List<Node> spares = List.of();
    private long sinceNanos;

    /** The last refusal, so that the history records it only once. */
    private String lastRefusal = "";

    public SparePolicyRunner(LoopContext context) {
        this.context = context;
        this.nodes = SpareNodes.forReplicas(context);
        this.planner = new OperationPlanner(context);
    }

    public void tick() {
        if (context.state().map().isStandalone()) {
            joinGroups();
        } else if (context.options().policies().spares() != SparePolicy.WAIT) {
            applyPolicy();
        }
    }

    /** Starts one operation at a time in each group, and only while its primary is up. {@link GroupMembership} decides which nodes may join. */
    private void joinGroups() {
        ClusterState state = context.state();
        if (state.nodes().size() == state.map().nodeCount()) {
            return;
        }
        GroupMembership groups = new GroupMembership(context);
        Map<String, List<Node>> byGroup = nodes.available().stream()
                .collect(Collectors.groupingBy(
                        node -> groups.namedBy(node).map(Shard::id).orElse("")));
        state.map().shards().stream()
                .filter(group -> byGroup.containsKey(group.id()) && acceptsNodes(group))
                .findFirst()
                .ifPresent(group -> propose(NodePlanner.addition(group, byGroup.get(group.id()))));
    }

    private boolean acceptsNodes(Shard group) {
        return group.state() == ShardState.ACTIVE
                && !context.state().operationsOf(group.id()).hasLive()
                && !context.state().maintenance().isPaused(group.id())
                && context.observed(group.primary()).isUpAs(NodeRole.PRIMARY);
    }

    private boolean propose(OperationPlan plan) {
        long id = context.state().operations().nextId();
        return context.propose(new OperationStarted(
                id, plan, MoveSettings.DEFAULTS, context.now().epochMillis()));
    }

    private void applyPolicy() {
        List<Node> now = isClusterIdle() ? nodes.available() : List.of();
        if (!now.equals(spares)) {
            spares = now;
            sinceNanos = context.now().nanos();
        }
        if (!spares.isEmpty() && context.now().millisSince(sinceNanos) >= SETTLED_MILLIS) {
            sinceNanos = context.now().nanos();
            nextRequest().ifPresent(this::begin);
        }
    }

    private boolean isClusterIdle() {
        return !context.state().operations().hasLive()
                && context.state().map().shards().stream().allMatch(shard -> shard.state() == ShardState.ACTIVE);
    }

    private Optional<OperationRequest.Start> nextRequest() {
        int wanted = context.state().settings().orElseThrow().replicas();
        Optional<Shard> incomplete = ReplicaPlacement.shardWithFewestReplicas(
                        context.state().map(), spares)
                .filter(shard -> shard.replicas().size() < wanted);
        if (incomplete.isPresent()) {
            return Optional.of(
                    request(OperationKind.ADD_REPLICA, incomplete.get().id(), List.of()));
        }
        List<Node> untried = untried();
        return context.options().policies().spares() == SparePolicy.SHARD && untried.size() > wanted
                ? Optional.of(request(
                        OperationKind.ADD_SHARD,
                        "",
                        FormationPlacement.planAdditionalShard(
                                wanted, untried, context.state().map().shards(), Formation.preferences(context))))
                : Optional.empty();
    }

    /**
     * Returns the spares for a new shard, without the nodes of an aborted shard. The operator would not want that shard
     * to be created again automatically.
     */
    private List<Node> untried() {
        return SpareNodes.forShards(context).available().stream()
                .filter(node -> !context.state().membership().returned().contains(node.id()))
                .toList();
    }

    private static OperationRequest.Start request(OperationKind kind, String shard, List<Node> nodes) {
        return new OperationRequest.Start(
                kind,
                SlotSet.empty(),
                shard,
                Placement.BALANCED,
                Map.of(),
                nodes.stream().map(Node::agent).toList(),
                MoveSettings.DEFAULTS,
                false);
    }

    private void begin(OperationRequest.Start request) {
        try {
            OperationPlan plan = planner.plan(request);
            if (propose(plan)) {
                context.emit(new Effect.ReportEvent(
                        Level.INFO,
                        request.shard(),
                        "SPARES_USED",
                        "Spare nodes are available, so Slotkeeper will " + plan.text()));
            }
        } catch (RefusedException | PlanRefusedException refused) {
            if (!refused.getMessage().equals(lastRefusal)) {
                lastRefusal = refused.getMessage();
                context.emit(new Effect.ReportEvent(Level.INFO, request.shard(), "SPARES_WAIT", lastRefusal + "."));
            }
        }
    }
}
