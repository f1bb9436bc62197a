package io.slotkeeper.bus;

import io.slotkeeper.bus.connection.MessageTransport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** The membership and the control connections of one process. Methods may be called from any thread. */
public interface ClusterBus {

    MemberRegistry membership();
    /** Returns the main Vert.x instance of the process. */
    Vertx vertx();

    /**
     * Returns whether the event bus of {@link #vertx()} is clustered with the other coordinators and with applications.
     *
     * <p>With mutual TLS it is not, because a clustered event bus cannot check who may send commands. Applications then
     * connect through a coordinator's TCP bridge.
     */
    boolean isEventBusShared();

    /**
     * Returns the transport for heartbeats, leases, commands and all other messages between agents and coordinators.
     */
    MessageTransport transport();

    /**
     * Returns the Vert.x instance whose single event loop runs the control connections. Code on that event loop sends
     * and receives without a thread switch.
     */
    Vertx controlVertx();

    /** Leaves the cluster and closes Vert.x. */
    Future<Void> close();
}
