package io.slotkeeper.client.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;

class KeepAliveSocketsTest {
    @Test
    void aSocketGetsAShortKeepalive() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                Socket socket = new KeepAliveSockets(
                                new HostAndPort(loopback.getHostAddress(), server.getLocalPort()),
                                ClusterClients.defaultConfig())
                        .createSocket()) {
            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(5);
        }
    }
}
