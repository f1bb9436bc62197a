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
 * Has writers meet a closed port and a node that sends them elsewhere, until this JVM has compiled what they do after a kill. Otherwise
 * the first contender shares the processors with that work, and no other does. Nothing is written. Stateless.
 */
final class RetryWarmUp {

    private static final int WRITERS = 4;
    private static final int ATTEMPTS = 2000;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private RetryWarmUp() {}

    /** Blocks for about a second; the cluster is healthy and has two nodes or more. */
    static void run(List<HostAndPort> nodes) {
        HostAndPort owner = SlotOwner.of(0, nodes).primary();
        // Bound, so that nobody else can listen there.
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Stream<HostAndPort> other =
                    nodes.stream().filter(node -> !node.equals(owner)).limit(1);
            HostAndPort nobody = new HostAndPort(closed.getLocalAddress().getHostAddress(), closed.getLocalPort());
            beRefused(Stream.concat(other, Stream.of(nobody)).toList());
        } catch (IOException e) {
            throw new BenchFailure("No port of the loopback address is free: " + e.getMessage(), e);
        }
    }

    private static void beRefused(List<HostAndPort> seeds) {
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
