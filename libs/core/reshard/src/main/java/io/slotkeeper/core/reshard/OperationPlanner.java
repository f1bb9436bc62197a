package io.slotkeeper.core.reshard;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.MovePlans;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.plan.FormationPlacement;
import io.slotkeeper.core.plan.Spread;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns requests into plans. Throws {@link RefusedException} or {@link io.slotkeeper.core.plan.PlanRefusedException}
 * for a request that cannot be met.
 */
record OperationPlanner(ClusterModel context) {

    OperationPlan plan(OperationRequest.Start start) {
        OperationPlan plan = planned(start);
        plan.moves().stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .flatMap(id -> context.state().map().shard(id).stream())
                .forEach(this::checkAlive);
        return plan;
    }

    /**
     * Refuses a shard without a reachable node. The operation would wait for it, and block all operations queued behind
     * it.
     */
    private void checkAlive(Shard shard) {
        if (isDead(shard)) {
            throw new RefusedException(
                    RefusalCode.SHARD_LOST,
                    "no node of shard " + shard.id()
                            + " responds, so slots cannot be migrated to or from it; bring one of its nodes back first");
        }
    }

    private boolean isDead(Shard shard) {
        return shard.nodes().map(context::observed).allMatch(node -> node.isDown() || node.agentLost());
    }

    /**
     * Refuses slots that another operation is going to migrate. Their owner is known only when that operation has
     * ended.
     */
    private void checkNotMigrating(SlotSet slots) {
        for (Operation operation : context.state().operations().all()) {
            SlotSet moving = operation.plan().slots().intersect(slots);
            if (operation.isLive() && !moving.isEmpty()) {
                throw new RefusedException(
                        RefusalCode.OPERATION_IN_PROGRESS,
                        "slots " + moving + " are already part of operation " + operation.id()
                                + "; wait for it to end or abort it, then try again");
            }
        }
    }

    private OperationPlan planned(OperationRequest.Start start) {
        SlotMap map = context.state().map();
        Spread spread = new Spread(start.placement(), start.weights());
        return switch (start.kind()) {
            case MOVE -> {
                if (start.isSizeQuery()) {
                    yield estimatePlan(map, start.slots());
                }
                checkNotMigrating(start.slots());
                yield MovePlans.move(map, start.slots(), start.shard());
            }
            case REBALANCE, DRAIN_SHARD, REMOVE_SHARD -> MovePlans.spread(map, start.kind(), start.shard(), spread);
            case ADD_SHARD ->
                isAnyAlive(map) ? MovePlans.add(map, newShard(start), spread) : planShardWithoutSlots(newShard(start));
            case ADD_REPLICA, REMOVE_REPLICA, FORGET_NODE -> new NodePlanner(context).plan(start);
            case REBALANCE_BY_MEMORY -> throw new IllegalArgumentException("the slots must be measured first");
            case REVERT -> throw new IllegalArgumentException(start.kind() + " operations cannot be requested");
        };
    }

    /** Builds a plan without targets, which only serves to estimate the size of the slots and is never run. */
    private static OperationPlan estimatePlan(SlotMap map, SlotSet slots) {
        List<SlotMove> moves = map.shards().stream()
                .filter(shard -> shard.slots().intersects(slots))
                .map(shard -> new SlotMove(shard.slots().intersect(slots), shard.id(), ""))
                .toList();
        return new OperationPlan(OperationKind.MOVE, "", "estimate the size of slots " + slots, moves);
    }

    private boolean isAnyAlive(SlotMap map) {
        return map.shards().stream().anyMatch(shard -> !isDead(shard));
    }

    /**
     * Plans a shard without slots while all other shards are down. The operator can then reassign their slots to it,
     * without the keys.
     */
    private static OperationPlan planShardWithoutSlots(Shard added) {
        String text = "form shard " + added.id() + " from "
                + added.nodes().map(Node::agent).collect(Collectors.joining(", "))
                + ", without slots, because no node of any other shard responds.";
        return OperationPlan.adding(added, text, List.of(), Spread.EVEN);
    }

    private Shard newShard(OperationRequest.Start start) {
        int replicas = context.state().settings().orElseThrow().replicas();
        List<Node> placed = start.nodes().isEmpty() ? chooseSpares(replicas) : given(start.nodes(), replicas);
        String id = nextShardId();
        long epoch = 1 + context.state().electedEpochs().getOrDefault(id, 0L);
        return new Shard(
                id, epoch, SlotSet.empty(), ShardState.FORMING, placed.get(0), placed.subList(1, placed.size()));
    }

    /**
     * Validates the named nodes of a new shard. The log has the replica count that the cluster was formed with, but
     * shards may have fewer replicas by now, so the smallest count is the minimum.
     */
    private List<Node> given(List<String> names, int initialReplicas) {
        int replicas = context.state().map().shards().stream()
                .mapToInt(shard -> shard.replicas().size())
                .reduce(initialReplicas, Math::min);
        List<Node> given = SpareNodes.forShards(context).named(names);
        if (given.size() < 1 + replicas) {
            throw new RefusedException(
                    RefusalCode.NOT_ENOUGH_NODES,
                    "a shard needs " + (1 + replicas) + " nodes, but the request names only " + agents(given));
        }
        return given;
    }

    private List<Node> chooseSpares(int replicas) {
        List<Node> spares = SpareNodes.forShards(context).available();
        if (spares.size() < 1 + replicas) {
            throw new RefusedException(
                    RefusalCode.NOT_ENOUGH_NODES,
                    "a shard needs " + (1 + replicas) + " spare nodes that are empty and reachable; found "
                            + countText(spares) + remedy(replicas, spares));
        }
        return FormationPlacement.planAdditionalShard(
                replicas, spares, existingAndPlannedShards(), Formation.preferences(context));
    }

    /** Returns the existing shards, and those that unfinished operations will add. */
    private List<Shard> existingAndPlannedShards() {
        return Stream.concat(
                        context.state().map().shards().stream(),
                        context.state()
                                .operations()
                                .live()
                                .flatMap(operation -> operation.plan().added().stream())
                                .filter(added ->
                                        context.state().map().shard(added.id()).isEmpty()))
                .toList();
    }

    /**
     * Returns the advice for a lack of spares. Nodes that the operator has removed earlier may be enough to fill the
     * gap.
     */
    private String remedy(int replicas, List<Node> spares) {
        List<Node> removed = SpareNodes.forShards(context).removed();
        List<Node> all = Stream.concat(spares.stream(), removed.stream()).toList();
        String others = removed.isEmpty() ? "" : ", plus " + countText(removed) + " removed from the cluster earlier";
        return all.size() < 1 + replicas
                ? others + "; start more nodes with their agents"
                : others + "; removed nodes are reused only when you name them: --nodes "
                        + agents(FormationPlacement.planAdditionalShard(
                                replicas, all, existingAndPlannedShards(), Formation.preferences(context)));
    }

    private static String countText(List<Node> nodes) {
        return nodes.isEmpty() ? "0" : nodes.size() + " (" + agents(nodes) + ")";
    }

    static String agents(List<Node> nodes) {
        return nodes.stream().map(Node::agent).collect(Collectors.joining(","));
    }

    /** Returns the first shard ID that is neither in use nor reserved by an unfinished operation. */
    private String nextShardId() {
        Set<String> planned = context.state()
                .operations()
                .live()
                .map(operation -> operation.plan().shard())
                .collect(Collectors.toSet());
        int number = 1;
        while (planned.contains("s" + number)
                || context.state().map().shard("s" + number).isPresent()) {
            number++;
        }
        return "s" + number;
    }
}
