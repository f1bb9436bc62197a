package io.slotkeeper.agent;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.OutsideReport;
import io.vertx.core.Vertx;
import java.util.Optional;

/** Tells the coordinators where clients outside reach the node, now and then, so that none misses it. On the agent's event loop. */
final class OutsideTeller {
    private static final long TELL_MILLIS = 3 * Rhythm.AT_REST_MILLIS;

    private final Vertx vertx;
    private final Lines lines;
    private final NodeWatch node;
    private final AgentOptions options;
    private Optional<Rhythm> rhythm = Optional.empty();

    OutsideTeller(Vertx vertx, Lines lines, NodeWatch node, AgentOptions options) {
        this.vertx = vertx;
        this.lines = lines;
        this.node = node;
        this.options = options;
    }

    void start() {
        rhythm = Optional.of(Rhythm.join(vertx, TELL_MILLIS, this::tell));
    }

    void stop() {
        rhythm.ifPresent(Rhythm::stop);
    }

    private void tell() {
        // Before the node has said its name, nobody knows whether it has one.
        node.clusterNodes()
                .map(nodes -> new OutsideReport(options.name(), address(nodes)))
                .ifPresent(report -> lines.send(AddressNames.OUTSIDE, report.encode()));
    }

    private Optional<Address> address(ClusterNodesReply nodes) {
        return options.outside().or(() -> Optional.of(nodes.myself().hostname())
                .filter(name -> !name.isEmpty())
                .map(name -> new Address(name, options.announced().port())));
    }
}
