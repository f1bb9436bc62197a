package io.slotkeeper.bus;

import io.slotkeeper.bus.line.LineStation;
import io.slotkeeper.bus.line.Lines;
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
    private final LineStation station;
    private final MemberWatch membership;
    private final Supplier<Future<Void>> leave;
    private final boolean eventBusShared;

    /** Assembles the components that {@link BusStart} has started. */
    HazelcastBus(Vertx vertx, LineStation station, MemberWatch membership, Supplier<Future<Void>> leave) {
        this.vertx = vertx;
        this.eventBusShared = vertx.isClustered();
        this.station = station;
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
        BusStart start = new BusStart(options);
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
    public Lines lines() {
        return station.lines();
    }

    @Override
    public Vertx carrier() {
        return station.vertx();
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
        return station.close().transform(closed -> leave.get());
    }
}
