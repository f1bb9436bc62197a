package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.Presence;

/**
 * Probes a node whose agent has stopped sending heartbeats. The leader has no Redis password, so the other agents of
 * the shard probe the node too; see {@link Sightings}.
 */
public final class NodeSearch {
    private static final long TIMEOUT_MILLIS = 1000;

    private NodeSearch() {}

    /** Starts the probes. Their results appear in later observations of the node. */
    public static void begin(LoopContext context, ShardView shard, NodeSight sought) {
        context.emit(new Effect.Probe(sought.node()));
        shard.nodes()
                .filter(node -> node.agentAlive() && !node.id().equals(sought.id()))
                .forEach(witness -> look(context, witness, sought));
    }

    private static void look(LoopContext context, NodeSight witness, NodeSight sought) {
        NodeId from = witness.id();
        NodeId to = sought.id();
        context.send(
                witness.node(),
                "",
                0,
                new Order.Look(Endpoint.of(sought.node())),
                Long.MAX_VALUE,
                TIMEOUT_MILLIS,
                outcome -> {
                    if (outcome.report().isPresent()) {
                        context.looked(
                                from,
                                to,
                                Presence.told(outcome.figures())
                                        .orElse(outcome.done() ? Presence.SOMEBODY : Presence.NOBODY));
                    }
                });
    }
}
