package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.Series;
import io.slotkeeper.core.protocol.AgentScope;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The transport of a coordinator that is alone. */
public class NoPeers implements MessageTransport {
    @Override
    public Registration subscribe(String address, Consumer<byte[]> listener) {
        return () -> {};
    }

    @Override
    public void subscribeSeries(String address, Function<Optional<AgentScope>, Consumer<byte[]>> listeners) {
        // No peer sends a series.
    }

    @Override
    public Series series(String address) {
        throw new AssertionError("a topology port sends no series");
    }

    @Override
    public Registration handleRequests(String address, Function<byte[], Future<byte[]>> answers) {
        return () -> {};
    }

    @Override
    public void send(String address, byte[] message) {
        // No peer receives the message.
    }

    @Override
    public Future<byte[]> request(String address, byte[] request, long timeoutMillis) {
        return Future.failedFuture("no peers");
    }

    @Override
    public void onReachable(String address, Runnable arrived) {
        // No peer ever connects.
    }
}
