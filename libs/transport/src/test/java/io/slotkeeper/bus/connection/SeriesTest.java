package io.slotkeeper.bus.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests message series over real connections. A full message is a word, and its delta is that word in parentheses. */
class SeriesTest {
    private static final String ADDRESS = "reports";

    private final List<Vertx> running = new ArrayList<>();
    private final Set<SocketAddress> coordinators = new CopyOnWriteArraySet<>();
    /** The messages that each listener has received. */
    private final List<List<String>> listeners = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        running.forEach(vertx -> vertx.close().await());
        assertThat(listeners).allSatisfy(SeriesTest::assertDeltaOnlyAfterFullMessage);
    }

    private static void assertDeltaOnlyAfterFullMessage(List<String> received) {
        String full = "";
        for (String message : received) {
            if (message.startsWith("(")) {
                assertThat(message).isEqualTo(delta(full));
            } else {
                full = message;
            }
        }
    }

    @Test
    void twoSeriesOnOneConnectionHaveSeparateListeners() {
        coordinator(0).transport().subscribeSeries(ADDRESS, scope -> listener());
        MessageTransport agent = agent();
        Map<String, Series> both = Map.of("one", agent.series(ADDRESS), "other", agent.series(ADDRESS));

        both.forEach((word, series) -> repeatUntilDeltaReceived(series, word));
        both.forEach((word, series) -> repeat(series, word));
        both.forEach((word, series) -> {
            series.send(bytes(word + " more"));
            repeatUntilDeltaReceived(series, word + " more");
        });

        assertThat(listeners).noneMatch(received -> received.contains("one") && received.contains("other"));
    }

    @Test
    void aPlainSubscriberGetsOnlyFullMessages() {
        List<String> single = new CopyOnWriteArrayList<>();
        coordinator(0).transport().subscribe(ADDRESS, message -> single.add(new String(message, UTF_8)));
        coordinator(0).transport().subscribeSeries(ADDRESS, scope -> listener());

        repeatUntil(agent().series(ADDRESS), "up", () -> single.size() > 3 && isReceived(delta("up")));

        assertThat(single).containsOnly("up");
    }

    @Test
    void aSeriesSubscriberAlsoGetsPlainMessages() {
        coordinator(0).transport().subscribeSeries(ADDRESS, scope -> listener());
        MessageTransport agent = agent();

        Awaitility.await().untilAsserted(() -> {
            agent.send(ADDRESS, bytes("up"));
            assertThat(listeners.get(0)).contains("up");
        });
    }

    @Test
    void aNewConnectionStartsWithAFullMessage() {
        ConnectionManager first = coordinator(0);
        first.transport().subscribeSeries(ADDRESS, scope -> listener());
        Series series = agent().series(ADDRESS);
        repeatUntilDeltaReceived(series, "up");

        first.vertx().close().await();
        listeners.clear();
        coordinator(coordinators.iterator().next().port()).transport().subscribeSeries(ADDRESS, scope -> listener());

        repeatUntilDeltaReceived(series, "up");
    }

    @Test
    void aDroppedFullMessageIsSentAgain() {
        ConnectionManager slow = coordinator(0);
        slow.transport().subscribeSeries(ADDRESS, scope -> listener());
        MessageTransport agent = agent();
        Series series = agent.series(ADDRESS);
        repeatUntilDeltaReceived(series, "up");

        CompletableFuture<Void> reading = new CompletableFuture<>();
        slow.transport().subscribe("ballast", message -> reading.join());
        agent.handleRequests("turn", Future::succeededFuture);
        AtomicBoolean served = new AtomicBoolean();
        agent.onReachable("ballast", () -> served.set(true));
        Awaitility.await().untilTrue(served);
        try {
            // Sends more than the buffers of both ends can hold.
            for (int i = 0; i < 64; i++) {
                agent.send("ballast", new byte[1 << 20]);
                agent.request("turn", new byte[0], 10_000).await();
            }
            series.send(bytes("down"));
            agent.request("turn", new byte[0], 10_000).await();
        } finally {
            reading.complete(null);
        }

        repeatUntilDeltaReceived(series, "down");
        assumeTrue(
                listeners.stream().anyMatch(received -> received.contains("up") && received.contains("down")),
                "the machine was so slow that the stalled connection was closed");
    }

    private void repeatUntilDeltaReceived(Series series, String word) {
        repeatUntil(series, word, () -> isReceived(delta(word)));
    }

    private static void repeatUntil(Series series, String word, BooleanSupplier done) {
        Awaitility.await().pollInterval(Duration.ofMillis(10)).until(() -> {
            repeat(series, word);
            return done.getAsBoolean();
        });
    }

    private static void repeat(Series series, String word) {
        series.sendDelta(bytes(delta(word)), () -> bytes(word));
    }

    private boolean isReceived(String message) {
        return listeners.stream().anyMatch(received -> received.contains(message));
    }

    private Consumer<byte[]> listener() {
        List<String> received = new CopyOnWriteArrayList<>();
        listeners.add(received);
        return message -> received.add(new String(message, UTF_8));
    }

    private ConnectionManager coordinator(int requestedPort) {
        ConnectionManager manager = manager();
        int port = manager.listen("127.0.0.1", requestedPort).await();
        coordinators.add(SocketAddress.inetSocketAddress(port, "127.0.0.1"));
        return manager;
    }

    private MessageTransport agent() {
        ConnectionManager manager = manager();
        manager.dial(() -> coordinators);
        return manager.transport();
    }

    private ConnectionManager manager() {
        Vertx vertx = Vertx.vertx();
        running.add(vertx);
        return new ConnectionManager(vertx);
    }

    private static String delta(String word) {
        return "(" + word + ")";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
