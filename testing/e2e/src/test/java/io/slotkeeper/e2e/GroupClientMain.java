package io.slotkeeper.e2e;

import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * {@link ClientMain} for a group, without TLS. It knows only the read-write Service and uses database 1. Like most plain
 * clients, it reconnects only when its connection breaks, and not after a {@code READONLY} error.
 */
final class GroupClientMain {
    private static final int WRITES = 100;
    private static final long PACING_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final HostAndPort service;
    private final JedisClientConfig config;
    private final List<Ack> acks = new ArrayList<>();
    private final Map<String, Long> errors = new TreeMap<>();
    private final Semaphore acknowledged = new Semaphore(0);
    private volatile boolean stopped;
    private long pendingSince = System.nanoTime();

    private GroupClientMain(String group, String password) {
        this.service = new HostAndPort(group + "-rw", 6379);
        this.config = DefaultJedisClientConfig.builder()
                .database(1)
                .password(password.isEmpty() ? null : password)
                .build();
    }

    public static void main(String... arguments) throws IOException, InterruptedException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        GroupClientMain client = new GroupClientMain(arguments[1], input.readLine());
        if (!input.readLine().isEmpty()) {
            throw new IllegalArgumentException("this client does not support TLS");
        }
        if (arguments[0].equals("write")) {
            client.write(Integer.parseInt(input.readLine()), input);
        } else {
            client.verify(HistoryText.parse(input.lines().toList()));
        }
    }

    private void write(int writer, BufferedReader input) throws IOException, InterruptedException {
        Thread thread = new Thread(() -> writeUntilStopped(writer), "writer");
        thread.setDaemon(true);
        thread.start();
        while (input.readLine() != null) {
            acknowledged.drainPermits();
            if (!acknowledged.tryAcquire(WRITES, 3, TimeUnit.MINUTES)) {
                throw new IllegalStateException("the writes are blocked: " + errors);
            }
            System.out.println(ClientMain.PROGRESS);
        }
        stopped = true;
        thread.join();
        HistoryText.lines(new History(acks, errors)).forEach(System.out::println);
    }

    private void writeUntilStopped(int writer) {
        while (!stopped) {
            try (Jedis jedis = new Jedis(service, config)) {
                while (!stopped) {
                    attempt(jedis, writer);
                    LockSupport.parkNanos(PACING_NANOS);
                }
            } catch (JedisConnectionException | JedisDataException e) {
                errors.merge("connection", 1L, Long::sum);
                LockSupport.parkNanos(PACING_NANOS);
            }
        }
    }

    private void attempt(Jedis jedis, int writer) {
        long sent = System.nanoTime();
        Ack next = ack(writer, new Ack.Times(0, 0, 0));
        try {
            jedis.set(next.key(), next.value());
            acks.add(ack(writer, new Ack.Times(pendingSince, sent, System.nanoTime())));
            pendingSince = System.nanoTime() + PACING_NANOS;
            acknowledged.release();
        } catch (JedisDataException e) {
            errors.merge(String.valueOf(e.getMessage()).split(" ", -1)[0], 1L, Long::sum);
        }
    }

    private Ack ack(int writer, Ack.Times times) {
        return new Ack("group", writer, acks.size(), 0, service, times);
    }

    private void verify(History history) {
        try (Jedis jedis = new Jedis(service, config)) {
            List<String> lost = history.acks().stream()
                    .filter(ack -> !ack.value().equals(jedis.get(ack.key())))
                    .map(Ack::key)
                    .toList();
            System.out.println(lost.isEmpty() ? ClientMain.CLEAN : "lost " + lost);
        }
    }
}
