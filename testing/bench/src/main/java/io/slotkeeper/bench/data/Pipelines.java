package io.slotkeeper.bench.data;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.NativeCluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/**
 * Processes a data set on all primaries in parallel. Each primary gets one connection, and its keys are sent in long
 * pipelines.
 */
final class Pipelines {
    private static final int TIMEOUT_MILLIS = 60_000;

    private Pipelines() {}

    /** Processes a chunk of one primary's keys. */
    @FunctionalInterface
    interface Work {
        void run(Connection primary, int[] keys);
    }

    /**
     * Processes all keys, and blocks until that is done.
     *
     * @param chunk the maximum number of keys per call
     * @throws BenchFailure if a primary does not answer
     */
    static void run(DataSet data, HostAndPort[] owners, int chunk, Work work) {
        List<HostAndPort> primaries = Arrays.stream(owners).distinct().toList();
        ExecutorService threads = Executors.newFixedThreadPool(primaries.size());
        try {
            List<Future<?>> ends = new ArrayList<>();
            for (HostAndPort primary : primaries) {
                int[] keys = IntStream.range(0, data.keys())
                        .filter(key -> primary.equals(owners[data.slot(key)]))
                        .toArray();
                ends.add(threads.submit(() -> runOnPrimary(primary, keys, chunk, work)));
            }
            for (Future<?> end : ends) {
                end.get();
            }
        } catch (ExecutionException e) {
            throw new BenchFailure(
                    "The data cannot be written or read: " + e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BenchFailure("Interrupted.", e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns the primary of each slot. */
    static HostAndPort[] owners(List<HostAndPort> nodes) {
        HostAndPort[] owners = new HostAndPort[NativeCluster.SLOTS];
        for (ClusterView.Primary primary : ClusterView.read(nodes).primaries()) {
            primary.node().slots().set().stream().forEach(slot -> owners[slot] = primary.address());
        }
        return owners;
    }

    /** Returns an owner table in which one server owns all slots. */
    static HostAndPort[] everywhere(HostAndPort server) {
        HostAndPort[] owners = new HostAndPort[NativeCluster.SLOTS];
        Arrays.fill(owners, server);
        return owners;
    }

    private static void runOnPrimary(HostAndPort primary, int[] keys, int chunk, Work work) {
        try (Connection connection = new Connection(
                primary,
                DefaultJedisClientConfig.builder()
                        .resp2()
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                        .build())) {
            for (int from = 0; from < keys.length; from += chunk) {
                int start = from;
                work.run(
                        connection,
                        IntStream.range(start, Math.min(keys.length, start + chunk))
                                .map(i -> keys[i])
                                .toArray());
            }
        }
    }

    /** Sends a command without waiting for the reply. */
    static void send(Connection connection, byte[] command, byte[]... arguments) {
        connection.sendCommand(() -> command, arguments);
    }
}
