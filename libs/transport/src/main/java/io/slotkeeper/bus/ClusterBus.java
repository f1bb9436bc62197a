package io.slotkeeper.bus;

import io.slotkeeper.bus.line.Lines;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Membership and connections of one process. Methods may be called from any thread. */
public interface ClusterBus {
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

    /** The members now, the one that joined first before the others; this one included once it is one. */
    List<BusMember> members();

    /** Where the coordinators among the members can be joined, each {@code host:port}. */
    Set<String> seeds();

    /** Calls back for every other member: at once for those that are there, on a Hazelcast thread for those that join later. */
    void onJoined(Consumer<BusMember> listener);

    /** Calls back, on a Hazelcast thread, when a member has left or was found dead. */
    void onLeft(Consumer<BusMember> listener);

    /** Leaves the cluster and closes Vert.x. */
    Future<Void> close();
}
