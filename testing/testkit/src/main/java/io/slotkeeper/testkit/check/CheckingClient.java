package io.slotkeeper.testkit.check;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisConnections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * A cluster client that continuously writes, reads and deletes its own keys, and verifies every reply. It follows MOVED
 * and ASK. A write whose reply was lost may or may not have taken effect; the next acknowledged write makes the value
 * certain again. Each thread has its own keys.
 */
public final class CheckingClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int REDIRECTIONS = 8;

    private final List<HostAndPort> nodes;
    private final Login login;
    private final long pauseNanos;
    private final List<Thread> threads = new ArrayList<>();
    private final List<Latencies> latencies = Collections.synchronizedList(new ArrayList<>());
    private final List<String> wrong = Collections.synchronizedList(new ArrayList<>());
    private final List<String> unexpected = Collections.synchronizedList(new ArrayList<>());
    private final AtomicLong answers = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicReference<String> firstFailure = new AtomicReference<>();
    private volatile boolean stopped;

    /** Creates a client that runs at full speed against these nodes. */
    public CheckingClient(List<HostAndPort> nodes, Login login) {
        this(nodes, login, Duration.ZERO);
    }

    /**
     * Creates a paced client for these nodes.
     *
     * @param pause each thread's pause after every reply
     */
    public CheckingClient(List<HostAndPort> nodes, Login login, Duration pause) {
        this.nodes = List.copyOf(nodes);
        this.login = login;
        this.pauseNanos = pause.toNanos();
    }

    /**
     * Starts the threads.
     *
     * @param slots the slots of the keys
     */
    public CheckingClient start(int count, List<Integer> slots, int keysPerThread, long seed) {
        for (int t = 0; t < count; t++) {
            Worker worker = new Worker(t, slots, keysPerThread, new Random(seed + t));
            Thread thread = new Thread(worker, "checking-client-" + t);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
        return this;
    }

    /** Returns the number of correct replies so far. */
    public long answers() {
        return answers.get();
    }

    /** Returns the number of requests that were refused or not answered. */
    public long failures() {
        return failures.get();
    }

    /** Returns the reason for the first of the {@link #failures}. */
    public Optional<String> firstFailure() {
        return Optional.ofNullable(firstFailure.get());
    }

    /**
     * Returns the latencies, including redirections, of the requests that were sent in a period, in nanoseconds.
     *
     * @param from the start of the period, from {@link System#nanoTime()}
     * @param to the end of the period
     */
    public long[] latencies(long from, long to) {
        return List.copyOf(latencies).stream()
                .flatMapToLong(one -> LongStream.of(one.between(from, to)))
                .toArray();
    }

    /** Returns one line for each reply that contradicts what was written. */
    public List<String> wrong() {
        return List.copyOf(wrong);
    }

    /** Returns the error replies that are neither redirections nor expected during a failover. */
    public List<String> unexpected() {
        return List.copyOf(unexpected);
    }

    @Override
    public void close() {
        stop();
    }

    /** Stops all threads and waits for them. Each thread reads all its keys once more before it exits. */
    public void stop() {
        stopped = true;
        for (Thread thread : threads) {
            try {
                thread.join(10_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while the clients stop", e);
            }
        }
    }

    @Override
    public String toString() {
        return answers + " right answers, " + failures + " failures"
                + firstFailure().map(reason -> " (" + reason + ")").orElse("") + ", wrong " + wrong + ", unexpected "
                + unexpected;
    }

    /** One thread. */
    private final class Worker implements Runnable {
        private final List<String> keys = new ArrayList<>();
        private final Map<String, Set<Optional<String>>> possible = new HashMap<>();
        private final Map<HostAndPort, Connection> connections = new HashMap<>();
        private final Map<Integer, HostAndPort> owners = new HashMap<>();
        private final Random random;
        private final Latencies took = new Latencies();
        private long counter;

        Worker(int number, List<Integer> slots, int count, Random random) {
            this.random = random;
            latencies.add(took);
            for (int i = 0; i < count; i++) {
                int slot = slots.get(random.nextInt(slots.size()));
                String key = "check" + number + "-" + i + "{" + HashTags.forSlot(slot) + "}";
                keys.add(key);
            }
        }

        @Override
        public void run() {
            try {
                // An earlier client may have left unknown values under the same keys.
                keys.forEach(key -> possible.put(key, null));
                while (!stopped) {
                    runRandomOperation(keys.get(random.nextInt(keys.size())));
                    if (pauseNanos > 0) {
                        // This sleep paces the load.
                        LockSupport.parkNanos(pauseNanos);
                    }
                }
                keys.forEach(this::read);
            } catch (RuntimeException e) {
                unexpected.add("the client failed: " + e);
            } finally {
                connections.values().forEach(Connection::close);
            }
        }

        private void runRandomOperation(String key) {
            int dice = random.nextInt(10);
            if (possible.get(key) == null || dice < 4) {
                String value = Long.toString(++counter) + "-" + "v".repeat(random.nextInt(200));
                change(key, Optional.of(value), "SET", key, value);
            } else if (dice == 4) {
                change(key, Optional.empty(), "DEL", key);
            } else {
                read(key);
            }
        }

        private void change(String key, Optional<String> value, String... words) {
            Set<Optional<String>> before = possible.get(key);
            Optional<Object> reply = send(key, words);
            if (reply.isPresent()) {
                possible.put(key, new HashSet<>(Set.of(value)));
                answers.incrementAndGet();
            } else if (before != null) {
                before.add(value);
            }
        }

        private void read(String key) {
            Set<Optional<String>> expected = possible.get(key);
            Optional<Object> reply = expected == null ? Optional.empty() : send(key, "GET", key);
            if (reply.isEmpty()) {
                return;
            }
            Optional<String> value = reply.get().equals(NIL) ? Optional.empty() : Optional.of((String) reply.get());
            if (!expected.contains(value)) {
                wrong.add(System.currentTimeMillis() + " " + key + " is " + abbreviate(value) + " and must be one of "
                        + expected.stream().map(Worker::abbreviate).toList());
                possible.put(key, null);
            } else {
                answers.incrementAndGet();
            }
        }

        private static String abbreviate(Optional<String> value) {
            return value.map(text -> text.substring(0, Math.min(12, text.length())))
                    .orElse("missing");
        }

        private Optional<Object> send(String key, String... words) {
            long sent = System.nanoTime();
            Optional<Object> reply = sendOnce(key, words);
            took.add(sent, System.nanoTime() - sent);
            return reply;
        }

        /** Returns the reply: {@link #NIL} for nil, and empty if the request failed. */
        private Optional<Object> sendOnce(String key, String... words) {
            int slot = KeySlot.of(key);
            HostAndPort node = owners.getOrDefault(slot, nodes.get(random.nextInt(nodes.size())));
            boolean asking = false;
            for (int i = 0; i < REDIRECTIONS; i++) {
                try {
                    Connection connection = connections.computeIfAbsent(
                            node, address -> RedisConnections.open(address, login, TIMEOUT_MILLIS));
                    if (asking) {
                        RedisConnections.send(connection, "ASKING");
                        connection.getOne();
                    }
                    RedisConnections.send(connection, words);
                    Object reply = RedisConnections.decoded(connection.getOne());
                    return Optional.of(reply == null ? NIL : reply);
                } catch (JedisAskDataException ask) {
                    node = ask.getTargetNode();
                    asking = true;
                } catch (JedisMovedDataException moved) {
                    node = moved.getTargetNode();
                    owners.put(slot, node);
                    asking = false;
                } catch (JedisConnectionException down) {
                    discard(node, slot);
                    return failed(node + ": " + down.getMessage());
                } catch (JedisDataException refused) {
                    if (!isFailoverError(refused.getMessage())) {
                        unexpected.add(key + ": " + refused.getMessage());
                    }
                    owners.remove(slot);
                    return failed(node + ": " + refused.getMessage());
                }
            }
            owners.remove(slot);
            return failed("redirected " + REDIRECTIONS + " times for slot " + slot + ", last to " + node);
        }

        private Optional<Object> failed(String reason) {
            firstFailure.compareAndSet(null, reason);
            failures.incrementAndGet();
            Pause.millis(5);
            return Optional.empty();
        }

        private void discard(HostAndPort node, int slot) {
            Connection broken = connections.remove(node);
            if (broken != null) {
                broken.close();
            }
            owners.remove(slot);
        }

        private static boolean isFailoverError(String message) {
            return message.startsWith("CLUSTERDOWN")
                    || message.startsWith("NOREPLICAS")
                    || message.startsWith("LOADING")
                    || message.startsWith("MASTERDOWN")
                    || message.startsWith("READONLY")
                    || message.startsWith("UNBLOCKED");
        }
    }

    /** The send times and latencies of one thread's requests. */
    private static final class Latencies {
        private long[] sent = new long[1024];
        private long[] took = new long[1024];
        private int count;

        synchronized void add(long sentNanos, long nanos) {
            if (count == sent.length) {
                sent = Arrays.copyOf(sent, 2 * count);
                took = Arrays.copyOf(took, 2 * count);
            }
            sent[count] = sentNanos;
            took[count++] = nanos;
        }

        synchronized long[] between(long from, long to) {
            return IntStream.range(0, count)
                    .filter(i -> sent[i] - from >= 0 && sent[i] - to <= 0)
                    .mapToLong(i -> took[i])
                    .toArray();
        }
    }

    private static final Object NIL = new Object();

    /** A short backoff after a failed request. */
    private static final class Pause {
        static void millis(long millis) {
            try {
                Thread.sleep(millis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
