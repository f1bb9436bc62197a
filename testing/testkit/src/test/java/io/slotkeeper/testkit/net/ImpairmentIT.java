package io.slotkeeper.testkit.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class ImpairmentIT {
    private static final int PORT = 6379;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @BeforeAll
    static void requireSupport() {
        assumeThat(TestNetwork.missing()).as("test networks").isEmpty();
        assumeThat(Files.isWritable(Path.of("/dev/net/tun"))).as("TAP devices").isTrue();
    }

    @Test
    void aRoundTripTakesAtLeastTwoDelays(@TempDir Path directory) {
        try (TestNetwork network = create(Duration.ofMillis(50), 0);
                RedisServer server = new RedisServer(
                                RedisBinary.find(),
                                RedisServerOptions.in(directory, PORT).withHost(network.host("a")))
                        .start()) {
            server.awaitAnswering(TIMEOUT);
            try (RedisProbe probe = new RedisProbe(server.address())) {
                probe.command("PING");
                long begin = System.nanoTime();
                probe.command("PING");
                assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(100));
            }
        }
    }

    @Test
    void someFramesAreLost() throws IOException {
        try (TestNetwork network = create(Duration.ZERO, 50);
                DatagramSocket socket = new DatagramSocket()) {
            Host host = network.host("a");
            Host outside = network.outside();
            DatagramPacket packet = new DatagramPacket(new byte[1], 1, new InetSocketAddress(host.address(), PORT));
            Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> {
                for (int i = 0; i < 50; i++) {
                    socket.send(packet);
                }
                return packets(outside, "TX") > 400;
            });
            Awaitility.await().until(() -> packets(host, "RX") > 100);
            assertThat(packets(host, "RX")).isLessThan(packets(outside, "TX") * 3 / 4);
        }
    }

    private static long packets(Host host, String direction) {
        String output = Shell.attempt(host.tool("ip", "-s", "link", "show", "dev", host.device()))
                .output();
        String counters = output.substring(output.indexOf('\n', output.indexOf(direction + ":")));
        return Long.parseLong(counters.strip().split("\\s+", 3)[1]);
    }

    private static TestNetwork create(Duration delay, double lossPercent) {
        return TestNetwork.create(List.of("a"), Optional.of(new Impairment(delay, lossPercent)));
    }
}
