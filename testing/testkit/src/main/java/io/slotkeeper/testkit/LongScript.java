package io.slotkeeper.testkit;

import java.util.concurrent.CompletableFuture;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisBusyException;

/** A script that runs until it is closed. Meanwhile its server says {@code BUSY} to nearly everything. */
public final class LongScript implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 60_000;

    private final Jedis control;
    private final CompletableFuture<Void> running;

    /** Returns when the server says so. */
    public LongScript(HostAndPort server) {
        control = connect(server);
        control.configSet("lua-time-limit", "1");
        running = CompletableFuture.runAsync(() -> spin(server), work -> new Thread(work, "long-script").start());
        while (answers()) {
            if (running.isDone()) {
                control.close();
                throw new IllegalStateException(
                        "the script does not run",
                        running.handle((none, why) -> why).join());
            }
        }
    }

    private static Jedis connect(HostAndPort server) {
        return new Jedis(server.getHost(), server.getPort(), PATIENCE_MILLIS);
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

    /** Whether the script has been stopped. */
    public boolean hasEnded() {
        return running.isDone();
    }

    /** Returns when the server serves again. */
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
