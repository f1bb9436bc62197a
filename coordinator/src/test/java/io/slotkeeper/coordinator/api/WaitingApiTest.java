package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the responses of a coordinator that is waiting for the other members of its group. */
class WaitingApiTest {
    private static final int TAKE_OVERS = 200;

    private final Vertx vertx = Vertx.vertx();
    private final Access access = RunningApi.await(Access.open(vertx, AccessOptions.OPEN));
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        RunningApi.await(vertx.close());
    }

    @Test
    void isLiveButNotReadyAndNamesTheMissingCoordinators() throws Exception {
        int port = FreePorts.reserve();
        WaitingApi api = RunningApi.await(WaitingApi.start(vertx, access, "127.0.0.1", port, () -> "waits for c2"));
        assertThat(get(port, "/health/live").statusCode()).isEqualTo(200);
        for (String path : new String[] {"/health/live?serving", "/health/ready", "/v1/status", "/"}) {
            HttpResponse<String> answer = get(port, path);
            assertThat(answer.statusCode()).as(path).isEqualTo(503);
            assertThat(answer.body()).contains("NOT_READY", "waits for c2");
        }
        RunningApi.await(api.close());
        try (ServerSocket socket = new ServerSocket(port)) {
            assertThat(socket.isBound()).isTrue();
        }
    }

    /** The operating system may release the port some time after the server reports that it is closed. */
    @Test
    void theRealApiCanBindThePortImmediately() {
        for (int round = 0; round < TAKE_OVERS; round++) {
            int port = FreePorts.reserve();
            HttpServer next = RunningApi.await(WaitingApi.start(vertx, access, "127.0.0.1", port, () -> "waits for c2")
                    .compose(WaitingApi::close)
                    .compose(closed -> vertx.createHttpServer()
                            .requestHandler(request -> {})
                            .listen(port, "127.0.0.1")));
            RunningApi.await(next.close());
            FreePorts.release(port);
        }
    }

    @Test
    void theErrorForAPortInUseNamesTheFlag() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            int port = taken.getLocalPort();
            assertThatThrownBy(() -> RunningApi.await(WaitingApi.start(vertx, access, "0.0.0.0", port, () -> "")))
                    .hasStackTraceContaining("0.0.0.0:" + port)
                    .hasStackTraceContaining("--http-port");
        }
    }

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }
}
