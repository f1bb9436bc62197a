package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.api.CoordinatorOperations;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.map.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers topology queries from Redis Cluster and Sentinel clients. One port serves inside clients, and an optional
 * second port serves outside clients.
 */
public final class TopologyPort {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyPort.class);

    private final Vertx vertx;
    private final List<String> deployments = new ArrayList<>();

    private TopologyPort(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * The data sources for the replies.
     *
     * @param operations provides the state of the nodes
     * @param publisher reports every change of the slot map
     * @param transport the connections to the other coordinators
     * @param advertisedHost the host name or address at which others reach this coordinator
     */
    public record Sources(
            CoordinatorOperations operations,
            SlotMapPublisher publisher,
            MessageTransport transport,
            String advertisedHost) {}

    /**
     * Starts listening.
     *
     * @param host the address to bind to
     * @return a future that fails if an explicitly configured port cannot be opened; the message names the remedy
     */
    public static Future<TopologyPort> start(Vertx vertx, String host, TopologyOptions options, Sources sources) {
        TopologyPort opened = new TopologyPort(vertx);
        return opened.open(new Address(host, options.port()), false, options, sources)
                .compose(v -> opened.open(new Address(host, options.outsidePort()), true, options, sources))
                .map(opened)
                .recover(failure -> opened.close().transform(closed -> Future.failedFuture(failure)));
    }

    private Future<Void> open(Address address, boolean outside, TopologyOptions options, Sources sources) {
        if (address.port() == 0) {
            return Future.succeededFuture();
        }
        return PortAccess.load(vertx, options, outside)
                .compose(access -> vertx.deployVerticle(new TopologyVerticle(address, outside, access, sources))
                        .onFailure(_ -> access.close()))
                .onSuccess(deployments::add)
                .<Void>mapEmpty()
                .recover(failure ->
                        refused(address, outside ? "--topology-outside-port" : "--topology-port", options, failure));
    }

    private static Future<Void> refused(Address address, String flag, TopologyOptions options, Throwable failure) {
        if (!(failure instanceof BindException)) {
            return Future.failedFuture(failure);
        }
        if (options.optional() && address.port() == options.port()) {
            LOG.warn(
                    "{} is in use, so this coordinator has no topology port for Redis Cluster and Sentinel clients;"
                            + " choose another port with {}, or set it to 0 to disable the port.",
                    address,
                    flag);
            return Future.succeededFuture();
        }
        return Future.failedFuture(new IOException(
                "cannot listen on " + address + " (" + failure.getMessage()
                        + "); free that port, or choose another with " + flag,
                failure));
    }

    /** Returns whether at least one port is open. */
    public boolean isOpen() {
        return !deployments.isEmpty();
    }

    /** Stops listening and closes the connections. */
    public Future<Void> close() {
        return Future.join(deployments.stream().map(vertx::undeploy).toList()).mapEmpty();
    }
}
