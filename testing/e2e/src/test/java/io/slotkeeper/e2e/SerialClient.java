package io.slotkeeper.e2e;

import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryText;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.commands.StringCommands;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** The modes of {@link ClientMain} with one writer on a given client. It connects again after any failure but an error reply. */
final class SerialClient {
    private static final int WRITES = 100;
    private static final long PACING_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final HostAndPort service;
    private final Supplier<Connection> connect;
    private final List<Ack> acks = new ArrayList<>();
    private final Map<String, Long> errors = new TreeMap<>();
    private final Semaphore acknowledged = new Semaphore(0);
    private volatile boolean stopped;
    private long pendingSince = System.nanoTime();

    /** A client, and the action that closes it. */
    record Connection(StringCommands commands, Runnable closer) implements AutoCloseable {
        @Override
        public void close() {
            closer.run();
        }
    }

    SerialClient(HostAndPort service, Supplier<Connection> connect) {
        this.service = service;
        this.connect = connect;
    }

    /** Runs a mode on the input that follows the password. */
    void run(String mode, BufferedReader input) throws IOException, InterruptedException {
        if (!input.readLine().isEmpty()) {
            throw new IllegalArgumentException("this client does not support TLS");
        }
        if (mode.equals("write")) {
            write(Integer.parseInt(input.readLine()), input);
        } else {
            verify(HistoryText.parse(input.lines().toList()));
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
            try (Connection client = connect.get()) {
                while (!stopped) {
                    attempt(client.commands(), writer);
                    LockSupport.parkNanos(PACING_NANOS);
                }
            } catch (JedisException e) {
                errors.merge(e.getClass().getSimpleName(), 1L, Long::sum);
                LockSupport.parkNanos(PACING_NANOS);
            }
        }
    }

    private void attempt(StringCommands client, int writer) {
        long sent = System.nanoTime();
        Ack next = ack(writer, new Ack.Times(0, 0, 0));
        try {
            client.set(next.key(), next.value());
            acks.add(ack(writer, new Ack.Times(pendingSince, sent, System.nanoTime())));
            pendingSince = System.nanoTime() + PACING_NANOS;
            acknowledged.release();
        } catch (JedisDataException e) {
            errors.merge(String.valueOf(e.getMessage()).split(" ", -1)[0], 1L, Long::sum);
        }
    }

    private Ack ack(int writer, Ack.Times times) {
        return new Ack("serial", writer, acks.size(), 0, service, times);
    }

    private void verify(History history) {
        try (Connection client = connect.get()) {
            List<String> lost = history.acks().stream()
                    .filter(ack -> !ack.value().equals(client.commands().get(ack.key())))
                    .map(Ack::key)
                    .toList();
            System.out.println(lost.isEmpty() ? ClientMain.CLEAN : "lost " + lost);
        }
    }
}
