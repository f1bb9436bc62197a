package io.slotkeeper.core.reshard;

import io.slotkeeper.core.record.OperationStarted;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Optional;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.operation.OperationPlan;
/** Adds a node to the active group that its agent names, as a replica. It starts one operation at a time. */
public final class GroupJoiner {
    private final LoopContext context;
    private final SpareNodes spares;

    public GroupJoiner(LoopContext context) {
        this.context = context;
        this.spares = SpareNodes.forReplicas(context);
    }

    public void tick() {
        if (context.state().operations().hasLive()) {
            return;
        }
        spares.available().stream()
                .flatMap(node -> groupOf(node).map(group -> plan(node, group)).stream())
                .findFirst()
                .ifPresent(plan -> context.propose(new OperationStarted(
                        context.state().operations().nextId(), plan, MoveSettings.DEFAULTS, context.now().epochMillis())));
    }

    private Optional<Shard> groupOf(Node node) {
        return context.groupOf(node)
                .flatMap(report -> context.state().map().shard(report.name()))
                .filter(group -> group.state() == ShardState.ACTIVE && !context.state().maintenance().isPaused(group.id()));
    }

    private static OperationPlan plan(Node node, Shard group) {
        return OperationPlan.ofNodes(
                OperationKind.ADD_REPLICA, group.id(), "make " + node.label() + " a replica of group " + group.id() + ".", List.of(node));
    }
}
