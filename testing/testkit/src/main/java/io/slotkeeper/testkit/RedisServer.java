package io.slotkeeper.testkit;

import io.slotkeeper.local.LocalServer;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisDirectory;
import io.slotkeeper.local.RedisProcessException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/** A local server that tests can reach with Jedis, also over TLS, and can freeze and restart. */
public final class RedisServer extends LocalServer {
    private final RedisServerOptions options;

    /** Whether the latest process was sent SIGKILL and its exit has not been awaited yet. */
    private volatile boolean killed;

    /** Creates the server without starting it or writing any file. */
    public RedisServer(RedisBinary binary, RedisServerOptions options) {
        super(binary, options.conf());
        this.options = options;
    }

    public RedisServerOptions options() {
        return options;
    }

    /** Waits for a killed predecessor to exit first. */
    @Override
    public synchronized RedisServer start() {
        if (killed) {
            killAndWait();
            killed = false;
        }
        super.start();
        return this;
    }

    @Override
    public RedisServer awaitAnswering(Duration timeout) {
        super.awaitAnswering(timeout);
        return this;
    }

    /** Returns the client address. */
    public HostAndPort address() {
        return new HostAndPort(options().endpoint().bind(), port());
    }

    /**
     * Sends SIGKILL and returns immediately.
     *
     * @return {@link System#nanoTime()} just before the signal was sent
     */
    public long kill9() {
        long now = System.nanoTime();
        started().destroyForcibly();
        killed = true;
        return now;
    }

    public RedisBinary binary() {
        return binary;
    }

    /** Freezes the process (SIGSTOP). Its sockets stay open, but it does not answer. */
    public void sigstop() {
        Signals.send("STOP", pid());
    }

    /** Resumes a frozen process (SIGCONT). */
    public void sigcont() {
        Signals.send("CONT", pid());
    }

    /**
     * Resumes a frozen process that its agent may kill at any moment. Checking {@link #isAlive()} first would race with
     * that kill.
     *
     * @throws RedisProcessException if the signal cannot be sent although the process keeps running
     */
    public void sigcontUnlessKilled() {
        if (!isAlive()) {
            return;
        }
        try {
            sigcont();
        } catch (RedisProcessException e) {
            // The JVM learns of the exit shortly after it has collected the process.
            if (onExit().completeOnTimeout(null, 10, TimeUnit.SECONDS).join() == null) {
                throw e;
            }
        }
    }

    /**
     * Kills the process if it is running, and starts it again in the same directory. Returns before the server answers.
     */
    public synchronized RedisServer restart() {
        killAndWait();
        return start();
    }

    /**
     * Like {@link #restart()}, but deletes all data first. The node keeps its ID and its view of the cluster
     * (nodes.conf).
     */
    public synchronized RedisServer restartEmpty() {
        killAndWait();
        deleteData(options().directory());
        return start();
    }

    /**
     * Kills a managed server, and waits until its agent has checked the config file. A later check could add the boot guard to the file
     * that the next start generates.
     */
    public synchronized void killAndAwaitConfigCheck() {
        Path file = options().directory().resolve("redis.conf");
        String unguarded = "port " + port() + "\n";
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        try {
            Files.writeString(file, unguarded);
            killAndWait();
            while (Files.readString(file).equals(unguarded)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new RedisProcessException("No agent has restored the boot guard in " + file + ".");
                }
                LockSupport.parkNanos(1_000_000);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected boolean answersPing() {
        try (RedisProbe probe = new RedisProbe(address(), Login.to(options()))) {
            return "PONG".equals(probe.command("PING"));
        } catch (JedisException e) {
            // The server refuses connections, is loading or is exiting. The caller retries until its deadline, and then
            // shows the log.
            return false;
        }
    }

    /** Deletes only the RDB and AOF files. The AOF is one file in Redis 6.2, and a directory since Redis 7. */
    public static void deleteData(Path directory) {
        data(directory).forEach(RedisDirectory::deleteTree);
    }

    /** Returns the RDB files and the AOF file or directory. */
    public static List<Path> data(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(RedisServer::isData).toList();
        } catch (IOException e) {
            throw new UncheckedIOException("The data in " + directory + " cannot be listed", e);
        }
    }

    private static boolean isData(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".rdb") || name.endsWith(".aof") || name.equals("appendonlydir");
    }
}
