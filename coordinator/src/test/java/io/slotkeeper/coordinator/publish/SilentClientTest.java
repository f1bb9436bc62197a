package io.slotkeeper.coordinator.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.coordinator.api.RawStream;
import io.slotkeeper.coordinator.api.RunningApi;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SilentClientTest {
    private static final long PING_MILLIS = 2000;

    @Test
    void aClientThatAnswersNoPingIsClosedAndOthersAreNot() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            var metrics = new CoordinatorMetrics(new SimpleMeterRegistry());
            var publisher = new SlotMapPublisher(vertx.eventBus(), true, () -> false, metrics, (v, micros) -> {});
            var context = vertx.getOrCreateContext();
            SubscriberGroup group = new SubscriberGroup(context, publisher, metrics, PING_MILLIS);
            int port = RunningApi.await(listen(vertx, context, group));
            WebSocketClient client = vertx.createWebSocketClient();
            WebSocket responsive = RunningApi.await(client.connect(port, "127.0.0.1", "/v1/slots/stream"));
            try (RawStream silent = RawStream.open(port, "")) {
                assertThat(silent.readToEnd()).isPositive();
            }
            assertThat(responsive.isClosed()).isFalse();
            // The client must stay referenced until here, because Vert.x closes an unreferenced client.
            RunningApi.await(client.close());
        } finally {
            RunningApi.await(vertx.close());
        }
    }

    private static Future<Integer> listen(Vertx vertx, Context context, SubscriberGroup group) {
        Promise<Integer> port = Promise.promise();
        context.runOnContext(on -> vertx.createHttpServer()
                .requestHandler(
                        request -> request.toWebSocket().onSuccess(socket -> group.add(socket, OptionalLong.empty())))
                .listen(0, "127.0.0.1")
                .map(HttpServer::actualPort)
                .onComplete(port));
        return port.future();
    }
}
