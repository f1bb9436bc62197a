package io.slotkeeper.bus;

import io.slotkeeper.bus.line.Lines;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** Membership and connections of one process. Methods may be called from any thread. */
public interface ClusterBus extends MemberRegistry {
    /** Runs the process. */
    Vertx vertx();

    /**
     * Whether the event bus of {@link #vertx()} is one with that of the other coordinators and of applications. Where members know each other
     * by certificates it is not: a clustered event bus cannot tell who may give orders, so applications come through a coordinator's bridge.
     */
    boolean isEventBusShared();

    /** Reports, leases, orders and whatever else agents and coordinators tell each other. */
    Lines lines();

    /** Has one event loop, which carries the lines: what runs there hears and says without waiting for another thread. */
    Vertx carrier();

    /** Leaves the cluster and closes Vert.x. */
    Future<Void> close();
}
