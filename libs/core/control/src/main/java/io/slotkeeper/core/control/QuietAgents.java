package io.slotkeeper.core.control;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.TimerStatus;
import java.util.HashSet;
import java.util.Set;

/**
 * Asks {@linkplain NodeCondition#isQuiet quiet} agents for a report when a decision about their shard may be near. Their last one can be
 * seconds old. An instance belongs to one leadership.
 */
final class QuietAgents {
    private static final long TIMEOUT_MILLIS = 1000;

    private final LoopContext context;
    private final Set<String> asked = new HashSet<>();

    QuietAgents(LoopContext context) {
        this.context = context;
    }

    void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        boolean promoting = shard.state() == ShardState.FAILING_OVER || shard.state() == ShardState.SWITCHING_OVER;
        if (promoting
                || !view.primary().isUpAs(NodeRole.PRIMARY)
                || view.isPrimaryUnverified()
                || view.anyReplica(this::mayPausePrimary)) {
            refresh(shard);
        }
    }

    /** Only a probe shows the primary's agent that a lease timer has expired. */
    private boolean mayPausePrimary(ObservedNode replica) {
        return replica.agentLost()
                ? !context.state().membership().joining().contains(replica.id())
                : replica.timer().filter(TimerStatus::expired).isPresent();
    }

    void refresh(Shard shard) {
        shard.nodes().filter(this::isOutdated).forEach(node -> {
            if (asked.add(node.agent())) {
                context.ask(node, new AgentCommand.Report(), TIMEOUT_MILLIS, _ -> asked.remove(node.agent()));
            }
        });
    }

    private boolean isOutdated(Node node) {
        return context.detector().isQuiet(node.agent())
                && context.detector().isAlive(node.agent(), context.now())
                && context.sessionOf(node)
                        .filter(session ->
                                context.now().millisSince(session.receivedNanos()) > Heartbeat.MAX_INTERVAL_MILLIS)
                        .isPresent();
    }
}
