package io.slotkeeper.local;

import io.slotkeeper.resp.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One redis-server child process, with the settings that Slotkeeper needs ({@link RedisConf}).
 *
 * <p>The process never outlives this JVM ({@link ProcessReaper}). Methods block and are thread-safe; starting and
 * stopping are mutually exclusive.
 */
public class LocalServer implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FORK_TIMEOUT = Duration.ofSeconds(5);
    private static final int PING_TIMEOUT_MILLIS = 2000;
    private static final long POLL_NANOS = 2_000_000;

    protected final RedisBinary binary;
    private final RedisConf conf;
    private volatile Process process;

    /** Creates the server without starting it or writing any file. */
    public LocalServer(RedisBinary binary, RedisConf conf) {
        this.binary = binary;
        this.conf = conf;
    }

    /**
     * Writes redis.conf and starts the process. Returns before the server accepts commands.
     *
     * @throws RedisProcessException if a port is in use, the directory is not writable, or the binary cannot be run
     * @throws IllegalStateException if the server is already running
     */
    public synchronized LocalServer start() {

        if (isAlive()) {
            throw new IllegalStateException("redis-server on port " + port() + " is already running, pid " + pid());
        }
        requireFree(port(), "port");
        if (conf.clusterMode()) {
            requireFree(port() + FreePorts.BUS_OFFSET, "cluster bus port");
        }
        try {
            Files.createDirectories(conf.directory());
            Path file = conf.write();
            List<String> command = new ArrayList<>(conf.enter());
            command.addAll(List.of(binary.path().toString(), file.toString()));
            command.addAll(conf.arguments());
            if (conf.bootGuard()) {
                command.addAll(binary.vectorSetArguments());
            }
            process = ProcessReaper.start(new ProcessBuilder(command)
                    .directory(conf.directory().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile())));
            return this;
        } catch (IOException e) {
            throw new RedisProcessException(
                    "redis-server cannot be started in " + conf.directory() + ": " + e
                            + ". Check that the directory is writable and " + binary.path() + " can be run.",
                    e);
        }
    }

    /**
     * Waits until the server answers {@code PING}, which means that it has also loaded its data.
     *
     * @throws RedisProcessException if the server exits or does not answer in time. The message includes the end of its
     *     log
     */
    public LocalServer awaitAnswering(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!answersPing()) {
            if (!isAlive()) {
                throw new RedisProcessException("redis-server on port " + port() + " has exited. " + logTail());
            }
            if (System.nanoTime() - deadline > 0) {
                throw new RedisProcessException(
                        "redis-server on port " + port() + " did not answer within " + timeout + ". " + logTail());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return this;
    }

    /** Returns the client port. */
    public int port() {
        return conf.port();
    }

    /**
     * Returns the process ID of the latest process, even after it has exited.
     *
     * @throws IllegalStateException if the server was never started
     */
    public long pid() {
        return started().pid();
    }

    /** Returns whether the process exists. A process stopped by SIGSTOP counts as alive. */
    public boolean isAlive() {
        Process current = process;
        return current != null && current.isAlive();
    }

    /** Completes with the exit code of the latest process, which is 128 + the signal number if a signal killed it. */
    public CompletableFuture<Integer> onExit() {
        return started().onExit().thenApply(Process::exitValue);
    }

    /** Stops the process with SIGTERM, and with SIGKILL after 5 s. Does nothing if the process is not running. */
    public void stop() {
        stop(STOP_TIMEOUT);
    }

    /** Stops the process with SIGTERM, and with SIGKILL after the timeout. */
    public synchronized void stop(Duration timeout) {
        if (process == null) {
            return;
        }
        process.destroy();
        if (!waitForExit(timeout)) {
            process.destroyForcibly();
            awaitExit();
        }
    }

    /** Kills the process and its forks, which would otherwise keep writing. The directory is kept. */
    @Override
    public synchronized void close() {
        List<ProcessHandle> forks = isAlive() ? process.children().toList() : List.of();
        killAndWait();
        forks.forEach(ProcessHandle::destroyForcibly);
    }

    protected final void killAndWait() {
        if (process != null) {
            process.destroyForcibly();
            awaitExit();
        }
    }

    private void awaitExit() {
        if (!waitForExit(KILL_TIMEOUT)) {
            throw new RedisProcessException("redis-server pid " + pid() + " has not exited " + KILL_TIMEOUT
                    + " after SIGKILL. It is blocked in the kernel; check for a hung disk or network file system.");
        }
    }

    private boolean waitForExit(Duration timeout) {
        try {
            return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RedisProcessException("interrupted while waiting for redis-server pid " + pid() + " to exit", e);
        }
    }

    protected final Process started() {
        Process current = process;
        if (current == null) {
            throw new IllegalStateException("redis-server on port " + port() + " was never started: call start()");
        }
        return current;
    }

    /** Returns whether the server answers {@code PING}. This implementation does not support TLS. */
    protected boolean answersPing() {
        try (RespClient client = RespClient.connect(conf.bind(), port(), PING_TIMEOUT_MILLIS, Optional.empty())) {
            if (conf.password().isPresent()) {
                client.login(Optional.empty(), conf.password().get());
            }
            return client.call("PING").text().equals("PONG");
        } catch (IOException e) {
            // The caller retries until its deadline, and then shows the server's log.
            return false;
        }
    }

    private void requireFree(int requiredPort, String name) {
        if (conf.enter().isEmpty() && !awaitFree(requiredPort)) {
            throw new RedisProcessException("The " + name + " " + requiredPort + " (Redis port " + port()
                    + ") is taken on " + conf.bind() + ". "
                    + (conf.clusterMode() ? "A node needs its port and port + " + FreePorts.BUS_OFFSET + ". " : "")
                    + "Stop the process that listens there, or choose another port.");
        }
    }

    /**
     * Returns whether the port is free, waiting briefly on a restart. A child that the previous process forked for an
     * RDB save or a full sync holds the ports until it is scheduled and closes them. A first start does not wait,
     * because only unrelated processes can hold the port then.
     */
    private boolean awaitFree(int requiredPort) {
        long deadline = System.nanoTime() + (process == null ? 0 : FORK_TIMEOUT.toNanos());
        while (!FreePorts.isFree(conf.bind(), requiredPort)) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    private Path output() {
        return conf.directory().resolve("redis-output.log");
    }

    private String logTail() {
        return RedisDirectory.logTail(List.of(conf.directory().resolve("redis.log"), output()));
    }
}
