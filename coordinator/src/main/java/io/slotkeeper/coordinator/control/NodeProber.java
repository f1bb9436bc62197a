package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.RedisPing;
import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.Presence;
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

    void probe(Node node) {
        ping.probe(node.host(), node.port(), node.id())
                .otherwise(Presence.NOBODY)
                .onSuccess(found -> {
                    loop.accept(new ControlEvent.NodeProbed(node.id(), found, ""));
                    if (found == Presence.ITSELF) {
                        runIds.of(node)
                                .onSuccess(runId -> loop.accept(new ControlEvent.NodeProbed(node.id(), found, runId)));
                    }
                });
    }
}
