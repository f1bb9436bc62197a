package io.slotkeeper.coordinator.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class NotificationsTest {
    private static final Set<String> CODES = Set.of("PRIMARY_CRASHED");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final BlockingQueue<String> posted = new LinkedBlockingQueue<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile ClusterState state = ClusterState.initial();
    private volatile boolean isLeader = true;
    private volatile HttpHandler handler = this::accept;
    private HttpServer server;
    private Notifications notifications;

    @TempDir
    Path directory;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> handler.handle(exchange));
        server.start();
    }

    private void accept(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        boolean refuse = refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        if (!refuse) {
            posted.add(body);
        }
        exchange.sendResponseHeaders(refuse ? 503 : 204, -1);
        exchange.close();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        if (notifications != null) {
            notifications.close();
        }
    }

    private Path url() throws IOException {
        return Files.writeString(
                directory.resolve("url"),
                "\uFEFFhttp://127.0.0.1:" + server.getAddress().getPort() + "/secret-part\r\n");
    }

    private void start(Optional<Path> webhook, Optional<Path> command) {
        notifications = new Notifications(
                new NotifyOptions(webhook, command, CODES), () -> state, () -> isLeader, registry, List.of(10L, 10L));
        notifications.start();
    }

    private void addEvent(String code, long atMillis) {
        state = new DecisionRecorded("s1", code, "It is \"so\".", atMillis)
                .applyTo(state)
                .state();
    }

    private double outcomes(String outcome) {
        return registry.find("slotkeeper.notifications").tag("outcome", outcome).counters().stream()
                .mapToDouble(counter -> counter.count())
                .sum();
    }

    @Test
    void selectedEventsArePostedInOrderAndRetried() throws Exception {
        long now = System.currentTimeMillis();
        addEvent("PRIMARY_CRASHED", now - 3_600_000);
        refusals.set(2);
        start(Optional.of(url()), Optional.empty());
        addEvent("REPLICA_DOWN", now);
        addEvent("PRIMARY_CRASHED", now);
        var delivered = new ObjectMapper().readTree(posted.poll(20, TimeUnit.SECONDS));
        assertThat(delivered.path("code").asText()).isEqualTo("PRIMARY_CRASHED");
        assertThat(delivered.path("text").asText()).isEqualTo("It is \"so\".");
        assertThat(delivered.path("sequence").asLong())
                .isEqualTo(state.history().get(2).sequence());
        assertThat(delivered.has("cluster")).isTrue();
        assertThat(posted.poll(1, TimeUnit.SECONDS)).isNull();
        assertThat(outcomes("delivered")).isEqualTo(1);
    }

    @Test
    void theLoginInTheUrlIsSentAsBasicAuthorizationAndNeverQuoted() throws Exception {
        handler = exchange -> {
            posted.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        };
        Path file = Files.writeString(
                directory.resolve("url"),
                "http://ops:s3cret%40+:x@127.0.0.1:" + server.getAddress().getPort() + "/in?to=a@b");

        assertThatThrownBy(() -> new Webhook(file, Duration.ofSeconds(10)).deliver("{}"))
                .hasMessage("webhook at 127.0.0.1: the server responded with status 401");
        String login = Base64.getEncoder().encodeToString("ops:s3cret@+:x".getBytes(StandardCharsets.UTF_8));
        assertThat(posted).containsExactly("/in?to=a@b Basic " + login);
    }

    @Test
    void onlyTheLeaderNotifies() throws Exception {
        isLeader = false;
        start(Optional.of(url()), Optional.empty());
        addEvent("PRIMARY_CRASHED", System.currentTimeMillis());
        assertThat(posted.poll(2, TimeUnit.SECONDS)).isNull();
        isLeader = true;
        assertThat(posted.poll(20, TimeUnit.SECONDS)).contains("PRIMARY_CRASHED");
    }

    @Test
    void aFailingProgramIsRetriedAndTheEventIsThenDropped() throws Exception {
        Path program = Files.writeString(
                directory.resolve("notify.sh"), "#!/bin/sh\ncat >> " + directory.resolve("delivered") + "\nexit 1\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        start(Optional.empty(), Optional.of(program));
        addEvent("PRIMARY_CRASHED", System.currentTimeMillis());
        Awaitility.await().until(() -> outcomes("lost") == 1);
        assertThat(Files.readAllLines(directory.resolve("delivered")))
                .hasSize(3)
                .allMatch(line -> line.startsWith("{"));
    }

    @Test
    void anUnresponsiveWebhookDoesNotDelayTheProgram() throws Exception {
        Path delivered = directory.resolve("delivered");
        Path program = Files.writeString(directory.resolve("notify.sh"), "#!/bin/sh\ncat >> " + delivered + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        handler = exchange -> {};
        start(Optional.of(url()), Optional.of(program));
        addEvent("PRIMARY_CRASHED", System.currentTimeMillis());

        Awaitility.await().until(() -> outcomes("delivered") == 1);
        assertThat(delivered).content().contains("PRIMARY_CRASHED");
    }

    @Test
    void anEndlessResponseBodyDoesNotBlockDelivery() throws Exception {
        handler = exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().flush();
        };
        addEvent("PRIMARY_CRASHED", System.currentTimeMillis());
        addEvent("PRIMARY_CRASHED", System.currentTimeMillis());
        start(Optional.of(url()), Optional.empty());

        Awaitility.await().until(() -> outcomes("delivered") == 2);
    }

    @Test
    void aFormerLeaderDeliversTheRemainingEventsOfItsTerm() throws Exception {
        handler = exchange -> {
            if (isLeader) {
                addEvent("PRIMARY_CRASHED", System.currentTimeMillis());
                isLeader = false;
            }
            accept(exchange);
        };
        addEvent("PRIMARY_CRASHED", System.currentTimeMillis());
        start(Optional.of(url()), Optional.empty());

        Awaitility.await().until(() -> posted.size() == 2);
    }

    /** An alert on the increase of a counter would miss the first increment if the counter did not exist before. */
    @Test
    void lossesAreCountedFromZero() throws IOException {
        start(Optional.of(url()), Optional.empty());
        assertThat(registry.find("slotkeeper.notifications")
                        .tag("outcome", "lost")
                        .counter())
                .isNotNull();
    }

    @Test
    void errorsNeverQuoteTheUrlFile() throws IOException {
        Path file = Files.writeString(directory.resolve("wrong"), "hooks.example.com/secret part");
        assertThatThrownBy(() -> NotifyOptions.requireAddress(file))
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("secret");
    }
}
