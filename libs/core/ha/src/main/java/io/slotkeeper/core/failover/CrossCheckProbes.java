package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.CrossCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import java.util.HashMap;
import java.util.Map;

/** Probes the nodes whose agents' reports need a {@link CrossCheck}, for as long as they do. */
final class CrossCheckProbes {
    private static final long INTERVAL_MILLIS = 300;
    private static final long REPORT_TIMEOUT_MILLIS = 1000;

    /** Probes of a closed port are back within this time. The failover then need not wait for the next heartbeat. */
    private static final long FIRST_RESULTS_MILLIS = 5;

    private final LoopContext context;
    private final Map<NodeId, Long> probedNanos = new HashMap<>();

    CrossCheckProbes(LoopContext context) {
        this.context = context;
    }

    void reconcile(ShardView view) {
        reconcile(view, view.primary());
        view.replicas().forEach(replica -> reconcile(view, replica));
    }

    private void reconcile(ShardView view, ObservedNode node) {
        if (node.crossCheck() == CrossCheck.NOT_NEEDED) {
            context.crossChecks().end(node.id());
            probedNanos.remove(node.id());
        } else if (context.crossChecks().begin(node.id())) {
            probe(view, node);
            requestLinkStates(view, node);
            context.emit(new Effect.WakeUp(FIRST_RESULTS_MILLIS));
        } else if (context.now().millisSince(probedNanos.get(node.id())) >= INTERVAL_MILLIS) {
            probe(view, node);
        }
    }

    private void probe(ShardView view, ObservedNode node) {
        probedNanos.put(node.id(), context.now().nanos());
        SilentNodeProbe.start(context, view, node);
    }

    /** The last heartbeats of the node's replicas may be from before its exit. */
    private void requestLinkStates(ShardView view, ObservedNode node) {
        view.replicas().stream()
                .filter(replica -> replica.isUp() && replica.follows(node.id()))
                .forEach(replica ->
                        context.ask(replica.node(), new AgentCommand.Report(), REPORT_TIMEOUT_MILLIS, outcome -> {}));
    }
}
