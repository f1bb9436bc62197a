package io.slotkeeper.cli.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.http.ServerWebSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SlotMapFollowerTest {
    private final List<Long> versions = new CopyOnWriteArrayList<>();
    private final List<String> texts = new CopyOnWriteArrayList<>();
    private final List<String> notices = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;
    private CompletableFuture<Void> following;

    @AfterEach
    void stop() {
        stopped = true;
    }

    @Test
    void deliversEveryFrameUnchanged() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(-1, server.port());
            ServerWebSocket socket = server.next();
            socket.writeTextMessage("{\"type\": \"snapshot\",  \"version\":4}");
            socket.writeTextMessage(change(5));
            awaitVersions(4, 5);
            assertThat(texts.get(0)).isEqualTo("{\"type\": \"snapshot\",  \"version\":4}");
            assertThat(server.requests()).containsExactly("/v1/slots/stream slotkeeper.v1.json");
        }
    }

    @Test
    void resumesAfterTheLastVersionWhenTheConnectionIsClosed() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(6, server.port());
            ServerWebSocket first = server.next();
            first.writeTextMessage(change(7));
            awaitVersions(7);
            first.close((short) 1001, "going away");
            server.next().writeTextMessage(change(8));
            awaitVersions(7, 8);
            assertThat(server.requests())
                    .containsExactly(
                            "/v1/slots/stream?since=6 slotkeeper.v1.json",
                            "/v1/slots/stream?since=7 slotkeeper.v1.json");
            assertThat(notices)
                    .singleElement()
                    .asString()
                    .contains("closed, status 1001, going away", "reconnecting from version 7");
        }
    }

    @Test
    void returnsWhenStopped() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(-1, server.port());
            server.next();
            stopped = true;
            following.get(10, TimeUnit.SECONDS);
            assertThat(notices).isEmpty();
        }
    }

    @Test
    void rejectsAFrameThatIsNotJson() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(-1, server.port());
            server.next().writeTextMessage("hello");
            assertThatThrownBy(() -> following.get(10, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .hasMessageContaining("Check that --coordinator names a Slotkeeper coordinator");
        }
    }

    @Test
    void failsImmediatelyIfTheFirstConnectionFails() {
        SlotMapFollower stream = new SlotMapFollower(client(FreePorts.reserve()), -1, notices::add);
        assertThatThrownBy(() -> stream.follow((frame, text) -> {}, () -> stopped))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.UNREACHABLE));
    }

    private void follow(long since, int... ports) {
        SlotMapFollower stream = new SlotMapFollower(client(ports), since, notices::add);
        following = CompletableFuture.runAsync(
                () -> stream.follow(this::onFrame, () -> stopped), task -> new Thread(task, "follow").start());
    }

    private void onFrame(JsonNode frame, String text) {
        texts.add(text);
        versions.add(frame.path("version").asLong());
    }

    private void awaitVersions(long... expected) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(versions)
                        .containsExactlyElementsOf(
                                Arrays.stream(expected).boxed().toList()));
    }

    private static CoordinatorClient client(int... ports) {
        return new CoordinatorClient(Arrays.stream(ports)
                .mapToObj(port -> URI.create("http://127.0.0.1:" + port))
                .toList());
    }

    private static String change(long version) {
        return "{\"type\":\"change\",\"version\":" + version + ",\"cause\":\"PRIMARY_CRASHED\",\"shards\":[]}";
    }
}
