package io.slotkeeper.testkit;

import java.util.concurrent.CompletableFuture;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisBusyException;

/** Runs a Lua script until it is closed. Meanwhile the server answers almost every command with {@code BUSY}. */
public final class LongScript implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Jedis control;
    private final CompletableFuture<Void> running;

    /** Starts the script, and returns once the server answers with {@code BUSY}. */
    public LongScript(HostAndPort server) {
        control = connect(server);
        control.configSet("lua-time-limit", "1");
        running = CompletableFuture.runAsync(() -> spin(server), work -> new Thread(work, "long-script").start());
        while (answers()) {
            if (running.isDone()) {
                control.close();
                throw new IllegalStateException(
                        "the script did not keep running",
                        running.handle((none, failure) -> failure).join());
            }
        }
    }

    private static Jedis connect(HostAndPort server) {
        return new Jedis(server.getHost(), server.getPort(), TIMEOUT_MILLIS);
    }

    private static void spin(HostAndPort server) {
        try (Jedis client = connect(server)) {
            client.eval("while true do end");
        }
    }

    private boolean answers() {
        try {
            control.ping();
            return true;
        } catch (JedisBusyException e) {
            return false;
        }
    }

    /** Returns whether the script has been stopped. */
    public boolean hasEnded() {
        return running.isDone();
    }

    /** Kills the script, and returns once the server serves again. */
    @Override
    public void close() {
        try (control) {
            if (!running.isDone()) {
                control.scriptKill();
                running.exceptionally(killed -> null).join();
            }
        }
    }
}
