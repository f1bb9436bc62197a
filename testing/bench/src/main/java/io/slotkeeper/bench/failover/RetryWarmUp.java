package io.slotkeeper.bench.failover;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.Polls;
import io.slotkeeper.bench.cluster.SlotOwner;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/**
 * Warms up the JIT for the writers' retry path, by sending them to a closed port and to a node that redirects them.
 * Otherwise only the first system under test would share the CPUs with that compilation. No key is written. Stateless.
 */
final class RetryWarmUp {

    private static final int WRITERS = 4;
    private static final int ATTEMPTS = 2000;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private RetryWarmUp() {}

    /** Runs the warm-up, which takes about a second. The cluster must be healthy and have at least two nodes. */
    static void run(List<HostAndPort> nodes) {
        HostAndPort owner = SlotOwner.of(0, nodes).primary();
        // Bind the port without listening, so that no other process can listen on it.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Stream<HostAndPort> other =
                    nodes.stream().filter(node -> !node.equals(owner)).limit(1);
            HostAndPort closedPort = new HostAndPort(closed.getLocalAddress().getHostAddress(), closed.getLocalPort());
            runRefusedWrites(Stream.concat(other, Stream.of(closedPort)).toList());
        } catch (IOException e) {
            throw new BenchFailure("No port of the loopback address is free: " + e.getMessage(), e);
        }
    }

    private static void runRefusedWrites(List<HostAndPort> seeds) {
        try (WriteLoad load = WriteLoad.start(
                WriteLoadOptions.to(seeds).withWriters(WRITERS).withSlot(0).withoutRedirection())) {
            Polls.until(
                    () -> Optional.of(refusals(load)).filter(n -> n < ATTEMPTS).map(n -> "only " + n + " attempts"),
                    "warm-up of the writers",
                    LIMIT);
        }
    }

    private static long refusals(WriteLoad load) {
        return load.history().errors().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
