package io.slotkeeper.coordinator.notify;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A destination that stalls must not block its notification thread. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StalledDeliveryTest {
    @TempDir
    Path directory;

    private Path url(String scheme, int port) throws IOException {
        return Files.writeString(directory.resolve("url"), scheme + "://127.0.0.1:" + port + "/secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aWebhookThatNeverRespondsTimesOut(String scheme) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Webhook webhook = new Webhook(url(scheme, silent.getLocalPort()), Duration.ofMillis(300));

            assertThatThrownBy(() -> webhook.deliver("{}"))
                    .hasMessageContaining("timed out")
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void aResponseBodyIsNotAwaited() throws IOException, InterruptedException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        server.start();
        try {
            new Webhook(url("http", server.getAddress().getPort()), Duration.ofSeconds(10)).deliver("{}");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aProgramThatNeverReadsIsKilledWithItsChildren() throws IOException {
        Path pid = directory.resolve("pid");
        Path program =
                Files.writeString(directory.resolve("hang"), "#!/bin/sh\nsleep 100 &\necho $! > '" + pid + "'\nwait\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));

        assertThatThrownBy(() -> new ProgramDelivery(program, Duration.ofSeconds(2)).deliver("x".repeat(1 << 20)))
                .hasMessageContaining("did not exit within 2 s");

        long child = Long.parseLong(Files.readString(pid).strip());
        // A killed process that init has not reaped yet has no command.
        await().until(() ->
                ProcessHandle.of(child).flatMap(each -> each.info().command()).isEmpty());
    }
}
