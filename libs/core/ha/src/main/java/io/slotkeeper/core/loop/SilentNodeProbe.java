package io.slotkeeper.core.loop;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.observation.ProbeResults;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Probes a node whose agent has stopped sending heartbeats, or cannot reach it. The leader has no Redis password, so the other agents of
 * the shard probe the node too; see {@link ProbeResults}.
 */
public final class SilentNodeProbe {
    private static final long TIMEOUT_MILLIS = 1000;

    private SilentNodeProbe() {}

    /** Starts the probes. Their results appear in later observations of the node. */
    public static void start(LoopContext context, ShardView shard, ObservedNode target) {
        start(context, shard, target, Optional.empty());
    }

    /**
     * Starts the probes with another connect timeout than the usual one.
     *
     * @param connectMillis the connect timeout; empty for the usual one
     */
    public static void start(
            LoopContext context, ShardView shard, ObservedNode target, Optional<Integer> connectMillis) {
        context.emit(new Effect.Probe(target.node(), connectMillis));
        AgentCommand.ProbeNode probe = new AgentCommand.ProbeNode(Endpoint.of(target.node()), connectMillis);
        shard.nodes()
                .filter(node -> node.agentAlive() && !node.id().equals(target.id()))
                .forEach(witness -> send(
                        context,
                        witness.node(),
                        probe,
                        found -> context.onPeerProbe(witness.id(), target.id(), found)));
    }

    /** Lets one node's agent probe another node. The callback is not called if that agent does not reply. */
    public static void ask(LoopContext context, Node witness, Node target, Consumer<Presence> callback) {
        send(context, witness, new AgentCommand.ProbeNode(Endpoint.of(target)), callback);
    }

    private static void send(
            LoopContext context, Node witness, AgentCommand.ProbeNode probe, Consumer<Presence> callback) {
        context.ask(witness, probe, TIMEOUT_MILLIS, outcome -> {
            ObservedWrites.fromStats(outcome.stats())
                    .ifPresent(writes -> context.onWritesObserved(probe.node().id(), writes));
            if (outcome.report().isPresent()) {
                callback.accept(Presence.fromStats(outcome.stats())
                        .orElse(outcome.done() ? Presence.UNIDENTIFIED : Presence.NO_REPLY));
            }
        });
    }
}
