package io.slotkeeper.core.reshard;

import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.map.SlotMove;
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

/** Turns requests into plans. Refuses with {@link RefusedException}, or with the planners' own exception. */
final class OperationPlanner {
    private final ClusterModel context;
    private final NodePlanner nodes;
    private final SpareNodes spareNodes;

    OperationPlanner(ClusterModel context) {
        this.context = context;
        this.nodes = new NodePlanner(context);
        this.spareNodes = SpareNodes.forShards(context);
    }

    OperationPlan plan(OperationRequest.Start start) {
        OperationPlan plan = planned(start);
        plan.moves().stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .flatMap(id -> context.state().map().shard(id).stream())
                .forEach(this::checkAlive);
        return plan;
    }

    /** The operation would wait for it, and all others behind it. */
    private void checkAlive(Shard shard) {
        if (isDead(shard)) {
            throw new RefusedException(
                    RefusalCode.SHARD_LOST,
                    "no node of shard " + shard.id()
                            + " answers, so its keys can neither be moved nor joined by others; bring one of them back first");
        }
    }

    private boolean isDead(Shard shard) {
        return shard.nodes().map(context::sight).allMatch(node -> node.isGone() || node.agentLost());
    }

    /** What such slots are left with is known when the other operation has ended. */
    private void checkFree(SlotSet slots) {
        for (Operation operation : context.state().operations().all()) {
            SlotSet moving = operation.plan().slots().intersect(slots);
            if (operation.isLive() && !moving.isEmpty()) {
                throw new RefusedException(
                        RefusalCode.OPERATION_IN_PROGRESS,
                        "slots " + moving + " are to be moved by operation " + operation.id()
                                + " already; wait for its end or abort it, and ask again");
            }
        }
    }

    private OperationPlan planned(OperationRequest.Start start) {
        SlotMap map = context.state().map();
        Spread spread = new Spread(start.placement(), start.weights());
        return switch (start.kind()) {
            case MOVE -> {
                if (start.isWeighing()) {
                    yield weighing(map, start.slots());
                }
                checkFree(start.slots());
                yield MovePlans.move(map, start.slots(), start.shard());
            }
            case REBALANCE, DRAIN_SHARD, REMOVE_SHARD -> MovePlans.spread(map, start.kind(), start.shard(), spread);
            case ADD_SHARD -> isAnyAlive(map) ? MovePlans.add(map, newShard(start), spread) : beside(newShard(start));
            case ADD_REPLICA, REMOVE_REPLICA, FORGET_NODE -> nodes.plan(start);
            case REVERT -> throw new IllegalArgumentException("nobody asks for " + start.kind());
        };
    }

    /** Moves to nowhere, which are only ever planned. */
    private static OperationPlan weighing(SlotMap map, SlotSet slots) {
        List<SlotMove> moves = map.shards().stream()
                .filter(shard -> shard.slots().intersects(slots))
                .map(shard -> new SlotMove(shard.slots().intersect(slots), shard.id(), ""))
                .toList();
        return new OperationPlan(OperationKind.MOVE, "", "weigh slots " + slots, moves);
    }

    private boolean isAnyAlive(SlotMap map) {
        return map.shards().stream().anyMatch(shard -> !isDead(shard));
    }

    /** For slots that somebody gives up with their keys, and nobody else could take. */
    private static OperationPlan beside(Shard added) {
        String text = "form shard " + added.id() + " of "
                + added.nodes().map(Node::agent).collect(Collectors.joining(", "))
                + ", without slots, since no node of another shard answers.";
        return OperationPlan.adding(added, text, List.of(), Spread.EVEN);
    }

    private Shard newShard(OperationRequest.Start start) {
        int replicas = context.state().settings().orElseThrow().replicas();
        List<Node> placed = start.nodes().isEmpty() ? chosen(replicas) : given(start.nodes(), replicas);
        String id = nextShardId();
        long epoch = 1 + context.state().electedEpochs().getOrDefault(id, 0L);
        return new Shard(
                id, epoch, SlotSet.empty(), ShardState.FORMING, placed.get(0), placed.subList(1, placed.size()));
    }

    /** The log has the size that the cluster began with; shards may have been made smaller since. */
    private List<Node> given(List<String> names, int replicasAtFirst) {
        int replicas = context.state().map().shards().stream()
                .mapToInt(shard -> shard.replicas().size())
                .reduce(replicasAtFirst, Math::min);
        List<Node> given = spareNodes.named(names);
        if (given.size() < 1 + replicas) {
            throw new RefusedException(
                    RefusalCode.NOT_ENOUGH_NODES,
                    "a shard needs " + (1 + replicas) + " nodes; name more than " + agents(given));
        }
        return given;
    }

    private List<Node> chosen(int replicas) {
        List<Node> spares = spareNodes.waiting();
        if (spares.size() < 1 + replicas) {
            throw new RefusedException(
                    RefusalCode.NOT_ENOUGH_NODES,
                    "a shard needs " + (1 + replicas) + " nodes that are in no shard, are empty and answer; there are "
                            + counted(spares) + remedy(replicas, spares));
        }
        return FormationPlacement.oneMore(replicas, spares, present());
    }

    /** Also those that queued operations will form. */
    private List<Shard> present() {
        return Stream.concat(
                        context.state().map().shards().stream(),
                        context.state().operations().all().stream()
                                .filter(Operation::isLive)
                                .flatMap(operation -> operation.plan().added().stream())
                                .filter(added ->
                                        context.state().map().shard(added.id()).isEmpty()))
                .toList();
    }

    /** Nodes that were taken out by request may be all that is missing. */
    private String remedy(int replicas, List<Node> spares) {
        List<Node> removed = spareNodes.removed();
        List<Node> all = Stream.concat(spares.stream(), removed.stream()).toList();
        String others = removed.isEmpty() ? "" : ", and " + counted(removed) + " that were removed before";
        return all.size() < 1 + replicas
                ? others + "; start more of them with their agents"
                : others + "; those are used only when they are named: --nodes "
                        + agents(FormationPlacement.oneMore(replicas, all, present()));
    }

    private static String counted(List<Node> nodes) {
        return nodes.isEmpty() ? "0" : nodes.size() + " (" + agents(nodes) + ")";
    }

    private static String agents(List<Node> nodes) {
        return nodes.stream().map(Node::agent).collect(Collectors.joining(","));
    }

    /** Not one that an operation is about to form either. */
    private String nextShardId() {
        Set<String> planned = context.state().operations().all().stream()
                .filter(Operation::isLive)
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
