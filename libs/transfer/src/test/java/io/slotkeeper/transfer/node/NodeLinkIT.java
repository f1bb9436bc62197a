package io.slotkeeper.transfer.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NodeLinkIT {
    /**
     * A server that is saving does not close its end either, and it aborts a full sync whose RDB is not read for a
     * minute.
     */
    @Test
    void anEncryptedLinkIsClosedThoughTheServerDoesNotCloseItsEnd(@TempDir Path directory)
            throws IOException, GeneralSecurityException {
        assumeTrue(RedisBinary.find().hasTls(), "this redis-server was built without TLS");
        Certificates files = Certificates.in(directory);
        SSLContext tls = files.client().createSslContext();
        try (LocalRedisGroup group = LocalRedisGroup.start(RedisBinary.find(), 1, options -> options.withTls(files))) {
            NodeLink link = NodeLink.open(
                    new ShardNode("", "127.0.0.1", group.server(0).port()),
                    new NodeAccess(RedisAccess.none(), Optional.of(tls), false));
            group.server(0).sigstop();
            assertThat(CompletableFuture.runAsync(link::close)).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void aConnectionThatEndsDuringTheHandshakeIsNoTlsError() throws IOException, GeneralSecurityException {
        NodeAccess access = new NodeAccess(RedisAccess.none(), Optional.of(SSLContext.getDefault()), false);
        try (ServerSocket dying = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ShardNode node = new ShardNode("", dying.getInetAddress().getHostAddress(), dying.getLocalPort());
            CompletableFuture<Throwable> failure =
                    CompletableFuture.supplyAsync(() -> catchThrowable(() -> NodeLink.open(node, access)));
            try (Socket accepted = dying.accept()) {
                accepted.shutdownOutput();

                assertThat(failure).succeedsWithin(Duration.ofSeconds(30)).isInstanceOf(SocketException.class);
            }
        }
    }

    /**
     * A stopped server receives part of the data. The rest stays in the sender's buffer, as during a network partition.
     */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void unsentDataIsDiscardedWhenTheLinkIsClosed() throws IOException {
        assumeTrue(OS.LINUX.isCurrentOs(), "depends on the sizes of Linux's socket buffers");
        try (LocalRedisGroup group = LocalRedisGroup.start(RedisBinary.find(), 1, options -> options);
                RedisProbe probe = new RedisProbe(group.server(0).address())) {
            try (NodeLink link = NodeLink.open(
                    new ShardNode("", "127.0.0.1", group.server(0).port()),
                    new NodeAccess(RedisAccess.none(), Optional.empty(), false))) {
                link.require("CLIENT", "SETNAME", "given-up");
                group.server(0).sigstop();
                link.send(RespWriter.bytes("ECHO"), new byte[512 << 10]);
                link.flush();
            }

            group.server(0).sigcont();
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !probe.command("CLIENT", "LIST").toString().contains("given-up"));

            assertThat(probe.command("INFO", "commandstats").toString())
                    .contains("cmdstat_ping")
                    .doesNotContain("cmdstat_echo");
        }
    }
}
