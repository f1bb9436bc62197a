package io.slotkeeper.testkit;

import io.slotkeeper.local.LocalServer;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisDirectory;
import io.slotkeeper.local.RedisServerOptions;
import java.time.Duration;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/** A local server that tests can reach with Jedis, also over TLS, and can freeze and restart. */
public final class RedisServer extends LocalServer {
    /** Nothing is started or written yet. */
    public RedisServer(RedisBinary binary, RedisServerOptions options) {
        super(binary, options);
    }

    @Override
    public synchronized RedisServer start() {
        super.start();
        return this;
    }

    @Override
    public RedisServer awaitAnswering(Duration timeout) {
        super.awaitAnswering(timeout);
        return this;
    }

    /** Where clients connect. */
    public HostAndPort address() {
        return new HostAndPort(options().endpoint().bind(), port());
    }

    /** Freezes the process (SIGSTOP): its sockets stay open and nothing answers. */
    public void sigstop() {
        Signals.send("STOP", pid());
    }

    /** Lets a frozen process go on (SIGCONT). */
    public void sigcont() {
        Signals.send("CONT", pid());
    }

    /** Kills the process if it runs, and starts it again on the same directory; returns before it answers. */
    public synchronized RedisServer restart() {
        endNow();
        return start();
    }

    /** As {@link #restart()}, but all data is deleted first; the node keeps its id and its view (nodes.conf). */
    public synchronized RedisServer restartEmpty() {
        endNow();
        RedisDirectory.deleteData(options().directory());
        return start();
    }

    @Override
    protected boolean answers() {
        try (RedisProbe probe = new RedisProbe(address(), Login.to(options()))) {
            return "PONG".equals(probe.command("PING"));
        } catch (JedisException e) {
            // Refused, loading or just dying: the caller asks again until its deadline and then shows the log.
            return false;
        }
    }
}
