package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.RedisAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ClosedPortTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String HOST = LOOPBACK.getHostAddress();

    /**
     * A kernel under load may delay the refusal, so the test requires only one of several probes to be refused
     * immediately.
     */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "other kernels refuse later")
    void detectsAPortWithoutAListener() throws IOException {
        try (Socket bound = new Socket()) {
            bound.bind(new InetSocketAddress(LOOPBACK, 0));
            RedisAddress address = RedisAddress.tcp(HOST, bound.getLocalPort());
            assertThat(Stream.generate(() -> ClosedPort.probeRefusal(address)).limit(100))
                    .anyMatch(Optional::isPresent);
        }
    }

    @Test
    void aListenerThatNeverAcceptsIsNotARefusal() throws IOException {
        try (ServerSocket listener = new ServerSocket()) {
            listener.bind(new InetSocketAddress(LOOPBACK, 0), 1);
            RedisAddress address = RedisAddress.tcp(HOST, listener.getLocalPort());
            assertThat(Stream.generate(() -> ClosedPort.probeRefusal(address)).limit(10))
                    .allMatch(Optional::isEmpty);
        }
    }

    @Test
    void hostNamesAndUnixSocketsAreNotProbed() throws IOException {
        try (Socket bound = new Socket()) {
            bound.bind(new InetSocketAddress(LOOPBACK, 0));
            assertThat(ClosedPort.probeRefusal(RedisAddress.tcp("localhost", bound.getLocalPort())))
                    .isEmpty();
            assertThat(ClosedPort.probeRefusal(RedisAddress.parse("unix:/nonexistent")))
                    .isEmpty();
        }
    }
}
