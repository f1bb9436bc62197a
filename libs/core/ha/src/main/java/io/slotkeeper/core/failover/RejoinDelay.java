package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Has the successor in a cluster delay its full syncs until the former primary has saved its lost writes; see {@link
 * AgentCommand.DelaySyncs}. A new leader ends the delay, because it does not know the former primary.
 */
final class RejoinDelay {
    private static final long TIMEOUT_MILLIS = 2000;

    private final LoopContext context;
    private final Map<String, NodeId> formerPrimaries = new HashMap<>();

    /** The shards whose primary has been told to delay. It may have declined. */
    private final Set<String> requested = new HashSet<>();

    private final Set<String> pending = new HashSet<>();

    RejoinDelay(LoopContext context) {
        this.context = context;
    }

    /** Notes the primary that the shard had before a failover. */
    void onFailover(Shard before) {
        if (!before.isStandalone() && savesLostWrites(context.observed(before.primary()))) {
            formerPrimaries.put(before.id(), before.primary().id());
            requested.remove(before.id());
        }
    }

    void onSettled(Shard shard, Node node) {
        formerPrimaries.remove(shard.id(), node.id());
    }

    void reconcile(Shard shard) {
        ObservedNode primary = context.view(shard).primary();
        Optional<ReportedNodeState> open = primary.reportedState()
                .filter(state -> primary.isUpAs(NodeRole.PRIMARY) && state.syncGuard() == SyncGuard.OPEN);
        if (shard.isStandalone() || open.isEmpty() || pending.contains(shard.id())) {
            return;
        }
        boolean wanted = formerPrimaries.containsKey(shard.id())
                && shard.replica(formerPrimaries.get(shard.id())).isPresent();
        boolean delayed = open.get().config().syncDelaySeconds() == AgentCommand.DelaySyncs.SECONDS;
        if (wanted != delayed && savesLostWrites(primary) && (!wanted || requested.add(shard.id()))) {
            pending.add(shard.id());
            context.send(
                    primary.node(),
                    "",
                    0,
                    new AgentCommand.DelaySyncs(wanted),
                    Long.MAX_VALUE,
                    TIMEOUT_MILLIS,
                    outcome -> pending.remove(shard.id()));
        }
    }

    static boolean savesLostWrites(ObservedNode node) {
        return node.condition().filter(NodeCondition::savesLostWrites).isPresent();
    }
}
