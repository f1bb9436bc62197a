package io.slotkeeper.agent.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("quick")
class HealthServerIT {
    private static final String TOKEN = "0123456789abcdef0123";

    private final Vertx vertx = Vertx.vertx();
    private final int port = FreePorts.reserve();

    @AfterEach
    void stop() throws Exception {
        await(vertx.close());
        FreePorts.release(port);
    }

    @Test
    void listensOnItsOwnHostOnly() throws Exception {
        await(server("127.0.0.1", AccessOptions.OPEN).start(port));
        assertThatCode(() -> await(server("127.0.0.2", AccessOptions.OPEN).start(port)))
                .doesNotThrowAnyException();
    }

    @Test
    void metricsRequireATokenAndHealthDoesNot(@TempDir Path directory) throws Exception {
        Path tokens = Files.writeString(directory.resolve("tokens"), "read " + TOKEN + "\n");
        await(server("127.0.0.1", new AccessOptions(Optional.of(tokens), Optional.empty()))
                .start(port));
        assertThat(status("/metrics", TOKEN)).isEqualTo(200);
        assertThat(status("/metrics", "another-one-0123456789")).isEqualTo(401);
        assertThat(status("/metrics", "")).isEqualTo(401);
        assertThat(status("/health/live", "")).isEqualTo(200);
    }

    private int status(String path, String token) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private HealthServer server(String host, AccessOptions guard) throws Exception {
        return new HealthServer(
                vertx,
                host,
                await(Access.open(vertx, guard)),
                Optional::empty,
                () -> Optional.of(ServingRole.NONE),
                () -> "");
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
