package io.slotkeeper.core.reshard;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.OperationStarted;
import java.util.Set;

/**
 * Adds nodes to the active group that their agents name, as replicas; {@link GroupMembership} decides which may join.
 * It starts one operation at a time in each group, and only while its primary is up.
 */
public final class GroupJoiner {
    private final LoopContext context;
    private final GroupReplicaPlanner planner;

    public GroupJoiner(LoopContext context) {
        this.context = context;
        this.planner = new GroupReplicaPlanner(context);
    }

    public void tick() {
        ClusterState state = context.state();
        if (state.nodes().size() == state.map().nodeCount()) {
            return;
        }
        Set<String> named = planner.groupsWithSpares();
        state.map().shards().stream()
                .filter(group -> named.contains(group.id()))
                .filter(this::acceptsNodes)
                .flatMap(group -> planner.planAutomatic(group).stream())
                .findFirst()
                .ifPresent(plan -> context.propose(new OperationStarted(
                        state.operations().nextId(),
                        plan,
                        MoveSettings.DEFAULTS,
                        context.now().epochMillis())));
    }

    private boolean acceptsNodes(Shard group) {
        return group.state() == ShardState.ACTIVE
                && !context.state().operationsOf(group.id()).hasLive()
                && !context.state().maintenance().isPaused(group.id())
                && context.observed(group.primary()).isUpAs(NodeRole.PRIMARY);
    }
}
