package io.slotkeeper.system;

import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisConnections;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Waits without a timeout for one message or list element. Like the simplest Sentinel clients, it looks the primary up
 * again only when its connection fails. Thread-safe.
 */
final class WaitingClient implements AutoCloseable {
    private static final Duration RETRY = Duration.ofMillis(10);
    private static final int NO_TIMEOUT = 0;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    private WaitingClient(Supplier<HostAndPort> primary, Login login, int replies, String... command) {
        Thread thread = new Thread(() -> await(primary, login, replies, command), "waiting-client");
        thread.setDaemon(true);
        thread.start();
    }

    static WaitingClient subscribe(Supplier<HostAndPort> primary, Login login, String channel) {
        // The first reply only confirms the subscription.
        return new WaitingClient(primary, login, 2, "SUBSCRIBE", channel);
    }

    static WaitingClient pop(Supplier<HostAndPort> primary, Login login, String list) {
        return new WaitingClient(primary, login, 1, "BLPOP", list, "0");
    }

    private void await(Supplier<HostAndPort> primary, Login login, int replies, String... command) {
        while (!closed && received.isEmpty()) {
            try (Connection connection = RedisConnections.open(primary.get(), login, NO_TIMEOUT)) {
                RedisConnections.send(connection, command);
                for (int i = 1; i < replies; i++) {
                    connection.getOne();
                }
                List<?> reply = (List<?>) RedisConnections.decoded(connection.getOne());
                received.add((String) reply.get(reply.size() - 1));
            } catch (JedisException e) {
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    List<String> received() {
        return List.copyOf(received);
    }

    /** Stops reconnecting. A thread that still waits exits when its server does. */
    @Override
    public void close() {
        closed = true;
    }
}
