package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

/** Probes a node's address to find out which server, if any, responds there. */
final class NodeProber {
    private final RedisPing ping;
    private final RunIdProbe runIds;
    private final Consumer<ControlEvent> loop;

    NodeProber(Vertx vertx, Consumer<ControlEvent> loop) {
        this.ping = new RedisPing(vertx);
        this.runIds = new RunIdProbe(vertx);
        this.loop = loop;
    }

    void probe(Effect.Probe probe) {
        Node node = probe.node();
        RedisPing timed = ping.withConnectTimeout(probe.connectMillis());
        Future<Presence> presence = node.isStandalone()
                ? timed.probeStandalone(node.host(), node.port())
                : timed.probe(node.host(), node.port(), node.id());
        presence.otherwise(Presence.NO_REPLY).onSuccess(found -> {
            loop.accept(new ControlEvent.NodeProbed(node.id(), found, ""));
            if (found == Presence.EXPECTED_NODE) {
                runIds.of(node).onSuccess(runId -> loop.accept(new ControlEvent.NodeProbed(node.id(), found, runId)));
            } else if (found == Presence.UNIDENTIFIED && node.isStandalone()) {
                runIds.of(node).onSuccess(runId -> onStandaloneRunId(node, runId));
            }
        });
    }

    /** A standalone server has no ID. Its run ID shows the control loop whether it is still the same process. */
    private void onStandaloneRunId(Node node, String runId) {
        if (!runId.isEmpty()) {
            loop.accept(new ControlEvent.NodeProbed(node.id(), Presence.EXPECTED_NODE, runId));
        }
    }
}
