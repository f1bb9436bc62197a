package io.slotkeeper.bus;

import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Implements {@link ClusterBus} with the control connections, the Hazelcast member and the Vert.x instance of one
 * process.
 */
public final class HazelcastBus implements ClusterBus {
    static {
        // Hazelcast logs its first messages before it has read its configuration.
        if (System.getProperty("hazelcast.logging.type") == null) {
            System.setProperty("hazelcast.logging.type", "slf4j");
        }
    }

    private final Vertx vertx;
    private final ConnectionManager connections;
    private final MemberWatch membership;
    private final Supplier<Future<Void>> leave;
    private final boolean eventBusShared;

    /** Assembles the components that {@link BusStarter} has started. */
    HazelcastBus(Vertx vertx, ConnectionManager connections, MemberWatch membership, Supplier<Future<Void>> leave) {
        this.vertx = vertx;
        this.eventBusShared = vertx.isClustered();
        this.connections = connections;
        this.membership = membership;
        this.leave = leave;
    }

    /**
     * Joins the cluster on a new thread, and returns immediately.
     *
     * <p>Neither a coordinator nor an agent waits for other processes. An agent becomes a member as soon as a seed
     * responds, however long that takes, and joins again after losing all coordinators. Its control connections are
     * established independently of membership.
     *
     * @return a future that completes on the new thread when the bus is usable; it fails with {@link BusException} if
     *     the port is in use or an address is malformed
     */
    public static Future<ClusterBus> start(BusOptions options) {
        Promise<ClusterBus> promise = Promise.promise();
        BusStarter start = new BusStarter(options);
        Thread thread = new Thread(
                () -> start.run(promise), "bus-start-" + options.self().name());
        thread.start();
        return promise.future();
    }

    @Override
    public Vertx vertx() {
        return vertx;
    }

    @Override
    public boolean isEventBusShared() {
        return eventBusShared;
    }

    @Override
    public MessageTransport transport() {
        return connections.transport();
    }

    @Override
    public Vertx controlVertx() {
        return connections.vertx();
    }

    @Override
    public List<BusMember> members() {
        return membership.members();
    }

    @Override
    public Set<String> seeds() {
        return membership.seeds();
    }

    @Override
    public void onJoined(Consumer<BusMember> listener) {
        membership.onJoined(listener);
    }

    @Override
    public void onLeft(Consumer<BusMember> listener) {
        membership.onLeft(listener);
    }

    @Override
    public Future<Void> close() {
        return connections.close().transform(closed -> leave.get());
    }
}
