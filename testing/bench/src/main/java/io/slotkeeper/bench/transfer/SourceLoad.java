package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.report.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A write load on a standalone server. Each client writes its own keys with a 1 ms pause after each reply, until a
 * write is refused or the load is stopped.
 */
final class SourceLoad implements AutoCloseable {
    private static final long PAUSE_NANOS = 1_000_000;

    private final List<Writer> writers = new ArrayList<>();

    /** Starts the clients. */
    SourceLoad(HostAndPort server, String prefix, int clients) {
        for (int i = 0; i < clients; i++) {
            Writer writer = new Writer(server, prefix + i + ":");
            writers.add(writer);
            writer.start();
        }
    }

    private static final class Writer extends Thread {
        private final HostAndPort server;
        private final String prefix;
        private final List<long[]> answers = new ArrayList<>();
        private volatile boolean stopped;

        Writer(HostAndPort server, String prefix) {
            super("source-load");
            setDaemon(true);
            this.server = server;
            this.prefix = prefix;
        }

        @Override
        public void run() {
            try (Jedis redis = new Jedis(
                    server,
                    DefaultJedisClientConfig.builder().serverDefaultProtocol().build())) {
                for (int i = 0; !stopped; i++) {
                    long sent = System.nanoTime();
                    redis.set(prefix + i, Integer.toString(i));
                    synchronized (this) {
                        answers.add(new long[] {sent, System.nanoTime() - sent});
                    }
                    // This sleep paces the load.
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (JedisException e) {
                // The source refuses writes from the cutover on.
                stopped = true;
            }
        }

        synchronized List<long[]> answers() {
            return List.copyOf(answers);
        }
    }

    /** Returns the latencies of the requests that were sent in a period. */
    Distribution latencies(long from, long to) {
        List<Long> nanos = writers.stream()
                .flatMap(writer -> writer.answers().stream())
                .filter(answer -> answer[0] >= from && answer[0] < to)
                .map(answer -> answer[1])
                .toList();
        if (nanos.isEmpty()) {
            throw new BenchFailure("No client request was sent during the measurement: use more --keys.");
        }
        return Distribution.ofNanos(nanos);
    }

    /** Stops the clients, and returns the number of acknowledged keys that a cluster lacks. */
    long missingAt(List<HostAndPort> nodes) {
        stop();
        long missing = 0;
        try (RedisClusterClient cluster = RedisClusterClient.create(Set.copyOf(nodes))) {
            for (Writer writer : writers) {
                int written = writer.answers().size();
                for (int i = 0; i < written; i++) {
                    missing += Integer.toString(i).equals(cluster.get(writer.prefix + i)) ? 0 : 1;
                }
            }
        }
        return missing;
    }

    long acknowledged() {
        return writers.stream().mapToLong(writer -> writer.answers().size()).sum();
    }

    /** Stops the clients and waits for their last replies. */
    void stop() {
        writers.forEach(writer -> writer.stopped = true);
        for (Writer writer : writers) {
            try {
                writer.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new BenchFailure("Interrupted.", e);
            }
        }
    }

    @Override
    public void close() {
        stop();
    }
}
