package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Presence;

/**
 * Probes a node whose agent has stopped sending heartbeats. The leader has no Redis password, so the other agents of
 * the shard probe the node too; see {@link ProbeResults}.
 */
public final class SilentNodeProbe {
    private static final long TIMEOUT_MILLIS = 1000;

    private SilentNodeProbe() {}

    /** Starts the probes. Their results appear in later observations of the node. */
    public static void start(LoopContext context, ShardView shard, ObservedNode target) {
        context.emit(new Effect.Probe(target.node()));
        shard.nodes()
                .filter(node -> node.agentAlive() && !node.id().equals(target.id()))
                .forEach(witness -> probeFrom(context, witness, target));
    }

    private static void probeFrom(LoopContext context, ObservedNode witness, ObservedNode target) {
        NodeId from = witness.id();
        NodeId to = target.id();
        context.send(
                witness.node(),
                "",
                0,
                new AgentCommand.ProbeNode(Endpoint.of(target.node())),
                Long.MAX_VALUE,
                TIMEOUT_MILLIS,
                outcome -> {
                    if (outcome.report().isPresent()) {
                        context.onPeerProbe(
                                from,
                                to,
                                Presence.fromStats(outcome.stats())
                                        .orElse(outcome.done() ? Presence.SOMEBODY : Presence.NOBODY));
                    }
                });
    }
}
