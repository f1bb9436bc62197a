package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeSocketsTest {
    /** More than the receiver's socket buffer holds, and less than the sender's. */
    private static final int BYTES = 12_000;

    /** A peer that does not read keeps the data in the sender's buffer, as a network partition does. */
    @Test
    void unsentDataIsDiscardedWhenAConnectionIsClosed() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Vertx vertx = Vertx.vertx();
        try (ServerSocket node = new ServerSocket()) {
            node.setReceiveBufferSize(1024);
            node.bind(new InetSocketAddress(loopback, 0));
            NodeSockets sockets = new NodeSockets(vertx, Optional.empty(), 10_000);
            NetSocket socket = sockets.connect(RedisAddress.tcp(loopback.getHostAddress(), node.getLocalPort()))
                    .await();
            try (Socket accepted = node.accept()) {
                socket.write(" ".repeat(BYTES) + "EXEC\r\n").await();
                sockets.close().await();

                assertThatThrownBy(accepted.getInputStream()::readAllBytes).isInstanceOf(SocketException.class);
            }
        } finally {
            vertx.close().await();
        }
    }
}
