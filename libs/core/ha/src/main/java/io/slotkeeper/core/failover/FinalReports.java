package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.HashSet;
import java.util.Set;

/** Collects reports of a shard's replicas that were requested after the last write that any client can confirm. */
final class FinalReports {
    private static final long TIMEOUT_MILLIS = 1500;

    private final LoopContext context;
    private final Runnable onReply;
    private final Set<NodeId> pending = new HashSet<>();
    private final Set<NodeId> reported = new HashSet<>();

    FinalReports(LoopContext context, Runnable onReply) {
        this.context = context;
        this.onReply = onReply;
    }

    /** Asks every replica that has an agent, and has neither reported nor been asked. */
    void request(ShardView view) {
        view.replicas().stream()
                .filter(replica -> replica.agentAlive() && !isFinal(replica) && !pending.contains(replica.id()))
                .forEach(this::request);
    }

    private void request(ObservedNode replica) {
        pending.add(replica.id());
        context.ask(replica.node(), new AgentCommand.Report(), TIMEOUT_MILLIS, outcome -> {
            pending.remove(replica.id());
            if (outcome.currentState().isPresent()
                    || outcome.report()
                            .filter(report -> report.process() != ProcessState.UP)
                            .isPresent()) {
                reported.add(replica.id());
            }
            onReply.run();
        });
    }

    boolean isFinal(ObservedNode replica) {
        return reported.contains(replica.id());
    }

    boolean isPending() {
        return !pending.isEmpty();
    }
}
