package io.slotkeeper.core.reshard;

import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.plan.FormationPlacement;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.plan.ReplicaPlacement;
import io.slotkeeper.core.record.OperationStarted;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Uses nodes that wait in no shard, as {@link SparePolicy} says: one operation at a time, while all shards are active, and only when
 * the same nodes have waited for {@link #SETTLED_MILLIS}, so that others which are being started can join them.
 */
public final class Spares {
    static final long SETTLED_MILLIS = 10_000;

    private final LoopContext context;
    private final SpareNodes nodes;
    private final OperationPlanner planner;
    private List<Node> waiting = List.of();
    private long sinceNanos;
    /** Said once. */
    private String lastRefusal = "";

    public Spares(LoopContext context) {
        this.context = context;
        this.nodes = SpareNodes.forReplicas(context);
        this.planner = new OperationPlanner(context);
    }

    public void tick() {
        if (context.options().policies().spares() == SparePolicy.WAIT) {
            return;
        }
        List<Node> now = isCalm() ? nodes.waiting() : List.of();
        if (!now.equals(waiting)) {
            waiting = now;
            sinceNanos = context.now().nanos();
        }
        if (!waiting.isEmpty() && context.now().millisSince(sinceNanos) >= SETTLED_MILLIS) {
            sinceNanos = context.now().nanos();
            wish().ifPresent(this::begin);
        }
    }

    private boolean isCalm() {
        return context.state().operations().all().stream().noneMatch(Operation::isLive)
                && context.state().map().shards().stream().allMatch(shard -> shard.state() == ShardState.ACTIVE);
    }

    private Optional<OperationRequest.Start> wish() {
        int wanted = context.state().settings().orElseThrow().replicas();
        Optional<Shard> incomplete = ReplicaPlacement.neediest(context.state().map(), waiting)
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
                        FormationPlacement.oneMore(
                                wanted, untried, context.state().map().shards())))
                : Optional.empty();
    }

    /** Whoever has aborted the forming of a shard does not want it to begin again by itself. */
    private List<Node> untried() {
        return SpareNodes.forShards(context).waiting().stream()
                .filter(node ->
                        !context.state().maintenance().membership().returned().contains(node.id()))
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
            long id = context.state().operations().nextId();
            if (context.propose(new OperationStarted(
                    id, plan, request.settings(), context.now().epochMillis()))) {
                context.emit(new Effect.Note(
                        Level.INFO, request.shard(), "SPARES_USED", "Nodes wait in no shard: " + plan.text()));
            }
        } catch (RefusedException | PlanRefusedException notNow) {
            if (!notNow.getMessage().equals(lastRefusal)) {
                lastRefusal = notNow.getMessage();
                context.emit(new Effect.Note(Level.INFO, request.shard(), "SPARES_WAIT", lastRefusal + "."));
            }
        }
    }
}
