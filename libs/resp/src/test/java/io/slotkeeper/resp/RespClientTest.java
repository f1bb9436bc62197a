package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RespClientTest {
    @Test
    void returnsRepliesInOrderAndTimesOutWithoutOne() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback);
                RespClient client = RespClient.connect(
                        loopback.getHostAddress(), listener.getLocalPort(), 30_000, Optional.empty());
                Socket server = listener.accept()) {
            server.getOutputStream().write(RespWriter.bytes("+OK\r\n-ERR no\r\n:7\r\n"));

            assertThat(client.login(Optional.of("ann"), "secret")).hasToString("+OK");
            assertThat(client.pipeline(List.of(List.of("GET", "a"), List.of("DBSIZE"))))
                    .map(ServerReply::toString)
                    .containsExactly("-ERR no", ":7");
            RespReader commands = new RespReader(server.getInputStream(), "the client");
            assertThat(commands.read().elements()).map(ServerReply::text).containsExactly("AUTH", "ann", "secret");
            assertThat(commands.read().elements()).map(ServerReply::text).containsExactly("GET", "a");

            client.setReadTimeout(10);
            assertThatThrownBy(() -> client.call("PING")).isInstanceOf(SocketTimeoutException.class);
        }
    }
}
