package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.MemberRegistry;
import io.slotkeeper.bus.connection.MessageTransport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A cluster bus without any other members. */
record LocalBus(Vertx vertx, MessageTransport transport) implements ClusterBus, MemberRegistry {

    @Override
    public MemberRegistry membership() {
        return this;
    }

    @Override
    public Vertx controlVertx() {
        return vertx;
    }

    @Override
    public boolean isEventBusShared() {
        return true;
    }

    @Override
    public List<BusMember> members() {
        return List.of();
    }

    @Override
    public Set<String> seeds() {
        return Set.of();
    }

    @Override
    public void onJoined(Consumer<BusMember> listener) {}

    @Override
    public void onLeft(Consumer<BusMember> listener) {}

    @Override
    public Future<Void> close() {
        return vertx.close();
    }
}
