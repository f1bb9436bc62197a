package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.client.vertx.BridgeEndpoints;
import io.slotkeeper.client.vertx.CoordinatorBridge;
import io.slotkeeper.coordinator.api.EventBusApi;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.Certificates;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ClientSSLOptions;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Vert.x bridge client against a coordinator that requires TLS and tokens. The coordinator has no cluster. */
@Timeout(120)
class CoordinatorBridgeIT {
    private static final String ADMIN = "admin-token-of-this-test";
    private static final String READER = "reader-token-of-this-test";
    private static final int PORT = FreePorts.reserve();

    @TempDir
    static Path dir;

    private static Certificates certificates;
    private static JavaProcess coordinator;

    private final Vertx vertx = Vertx.vertx();

    @BeforeAll
    static void start() throws IOException {
        certificates = Certificates.in(dir);
        Path tokens = Files.writeString(dir.resolve("tokens"), "admin " + ADMIN + "\nread " + READER + "\n");
        coordinator = JavaProcess.slotkeeper(
                dir.resolve("c1.log"),
                List.of("-Xmx256m"),
                List.of(
                        "coordinator",
                        "--adopt",
                        "--bridge-port=" + PORT,
                        "--http-port=" + FreePorts.reserve(),
                        "--cluster-port=" + FreePorts.reserve(),
                        "--raft-port=" + FreePorts.reserve(),
                        "--topology-port=0",
                        "--data-dir=" + dir.resolve("data"),
                        "--api-tokens-file=" + tokens,
                        "--api-cert-file=" + certificates.certificate(),
                        "--api-key-file=" + certificates.key()));
        coordinator.awaitOutput("is listening at", SystemCluster.SOON);
    }

    @AfterAll
    static void stop() {
        coordinator.close();
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void theTokenFileDecidesEachRequest() throws IOException {
        Path token = Files.writeString(dir.resolve("token"), READER + "\n");
        deploy(trusting("127.0.0.1:" + FreePorts.reserve(), "127.0.0.1:" + PORT).withTokenFile(token));
        assertThat(request(EventBusApi.SLOTS_GET, JsonObject.of()).getString("type"))
                .isEqualTo("snapshot");
        JsonObject invalid = JsonObject.of("when", "now");
        assertThatThrownBy(() -> request(EventBusApi.PAUSE, invalid)).hasMessageStartingWith("ADMIN_TOKEN_REQUIRED: ");

        Files.writeString(token, ADMIN);
        assertThatThrownBy(() -> request(EventBusApi.PAUSE, invalid)).hasMessageStartingWith("UNKNOWN_FIELD: ");
        assertThatThrownBy(() -> request(EventBusApi.PAUSE, "text")).hasMessageStartingWith("INVALID_REQUEST: ");

        Files.delete(token);
        assertThatThrownBy(() -> request(EventBusApi.PAUSE, invalid))
                .hasMessageStartingWith("NOT_READY: ")
                .hasMessageContaining("token file");
    }

    @Test
    void everyRequestAddressIsOffered() throws ReflectiveOperationException {
        deploy(trusting("127.0.0.1:" + PORT).withToken(ADMIN));
        Field addresses = EventBusApi.class.getDeclaredField("REQUESTS");
        addresses.setAccessible(true);
        for (Object address : (List<?>) addresses.get(null)) {
            if (!address.equals(EventBusApi.SLOTS_GET)) {
                assertThatThrownBy(() -> request(address.toString(), "text"))
                        .as(address.toString())
                        .hasMessageStartingWith("INVALID_REQUEST: ");
            }
        }
    }

    @Test
    void wrongCredentialsFailTheDeployment() {
        String address = "127.0.0.1:" + PORT;
        assertThatThrownBy(() -> deploy(trusting(address).withToken("an-unknown-token")))
                .hasMessageContaining("TOKEN_REQUIRED")
                .hasMessageNotContaining("an-unknown-token");
        assertThatThrownBy(() -> deploy(BridgeEndpoints.at(address).withToken(ADMIN)))
                .hasMessageContaining("TLS");
        assertThatThrownBy(() -> deploy(BridgeEndpoints.at(address).withTls(new ClientSSLOptions())))
                .hasMessageContaining("certification path");
        assertThatThrownBy(() -> deploy(trusting("localhost:" + PORT).withToken(ADMIN)))
                .hasMessageContaining("matching localhost");
        assertThat(coordinator.output()).doesNotContain(ADMIN);
    }

    @Test
    void aRestartedCoordinatorIsReconnectedWithASnapshot() throws InterruptedException {
        BlockingQueue<JsonObject> frames = new LinkedBlockingQueue<>();
        vertx.eventBus().<JsonObject>consumer("slotkeeper.slots", frame -> frames.add(frame.body()));
        deploy(trusting("127.0.0.1:" + PORT).withToken(READER));
        assertThat(frames.take().getString("type")).isEqualTo("snapshot");

        coordinator.kill9();
        assertThatThrownBy(() -> request(EventBusApi.SLOTS_GET, JsonObject.of()))
                .hasMessageMatching("(NOT_READY|OUTCOME_UNKNOWN): .*");
        frames.clear();
        coordinator.start();
        coordinator.awaitOutput("is listening at", SystemCluster.SOON);
        assertThat(frames.take().getString("type")).isEqualTo("snapshot");
    }

    private static BridgeEndpoints trusting(String... addresses) {
        return BridgeEndpoints.at(addresses).withAuthorities(certificates.authority());
    }

    private void deploy(BridgeEndpoints endpoints) {
        vertx.deployVerticle(new CoordinatorBridge(endpoints)).await();
    }

    private JsonObject request(String address, Object body) {
        return vertx.eventBus().<JsonObject>request(address, body).await().body();
    }
}
