package io.slotkeeper.core.membership;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.record.DownNodesChanged;
import io.slotkeeper.core.record.RecordType;
import java.util.List;

/**
 * Keeps the slot map's list of down nodes current, so that clients do not connect to them. The first matching row applies:
 *
 * <pre>
 * the node's agent is alive                           down if the process is down or hung
 * the leader's own probe has a result                 down if the probe failed
 * a replica's agent is silent for {@link #SILENT_MILLIS}    down
 * otherwise                                           unchanged
 * </pre>
 *
 * <p>A primary may still serve while its agent is silent, so silence alone never marks it as down. Changes are proposed on
 * the tick and not during an election, which keeps them out of the failover's path.
 */
public final class DownNodes {
    /** Longer than a restart of the agent usually takes. */
    private static final long SILENT_MILLIS = 3000;

    private final LoopContext context;
    private final long leadingSinceNanos;

    public DownNodes(LoopContext context) {
        this.context = context;
        this.leadingSinceNanos = context.now().nanos();
    }

    public void tick() {
        if (context.isReadable(RecordType.DOWN_NODES_CHANGED)) {
            context.state().map().shards().stream().filter(this::isSettled).forEach(this::update);
        }
    }

    private boolean isSettled(Shard shard) {
        return shard.state() != ShardState.FORMING
                && context.state().election(shard.id()).isEmpty();
    }

    private void update(Shard shard) {
        if (shard.nodes().anyMatch(node -> isDown(shard, node) != isListed(node))) {
            List<NodeId> down = shard.nodes()
                    .filter(node -> isDown(shard, node))
                    .map(Node::id)
                    .toList();
            context.propose(new DownNodesChanged(shard.id(), down));
        }
    }

    private boolean isListed(Node node) {
        return context.state().map().isDown(node);
    }

    private boolean isDown(Shard shard, Node node) {
        ObservedNode observed = context.observed(node);
        if (observed.agentAlive()) {
            return observed.isDown() || observed.isIn(ProcessState.HUNG);
        }
        return observed.reachable()
                .map(reached -> !reached)
                .orElseGet(() -> isListed(node) || (!node.equals(shard.primary()) && isSilent(node)));
    }

    private boolean isSilent(Node node) {
        long lastNanos =
                context.sessionOf(node).map(AgentSession::receivedNanos).orElse(leadingSinceNanos);
        return context.now().millisSince(lastNanos) > SILENT_MILLIS;
    }
}
