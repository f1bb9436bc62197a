package io.slotkeeper.cli.quickstart;

import io.slotkeeper.local.LocalServer;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisConf;
import io.slotkeeper.local.RedisProcessException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Supervises the redis-server child processes. A process that exits unexpectedly is restarted after a delay, for as
 * long as the quickstart runs. Thread-safe.
 */
final class RedisNodes implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);
    private static final int SIGNAL_BASE = 128;

    /** Exits are polled, because handling an exit immediately would take CPU from the failover that follows it. */
    private static final long POLL_MILLIS = 200;

    private final List<LocalServer> servers = new ArrayList<>();
    private final Set<LocalServer> running = ConcurrentHashMap.newKeySet();
    private final Duration restartDelay;
    private final ScheduledExecutorService scheduler;
    private final Consumer<String> messages;
    private volatile boolean stopping;

    /**
     * Creates the supervisor without starting anything.
     *
     * @param scheduler runs the restarts; the caller shuts it down
     * @param messages receives one message for every exit and restart of a node
     */
    RedisNodes(
            QuickstartSettings settings,
            RedisBinary binary,
            QuickstartDirectory directory,
            ScheduledExecutorService scheduler,
            Consumer<String> messages) {
        this.restartDelay = settings.restartDelay;
        this.scheduler = scheduler;
        this.messages = messages;
        for (QuickstartSettings.Member member : settings.members()) {
            servers.add(new LocalServer(
                    binary,
                    RedisConf.guarded(
                            directory.node(member.port()),
                            member.port(),
                            !settings.standalone,
                            settings.access.password(),
                            !directory.isTemporary())));
        }
    }

    /** Starts all servers. */
    void start() {
        servers.forEach(this::run);
        // The task ends when the scheduler shuts down.
        ScheduledFuture<?> _ =
                scheduler.scheduleWithFixedDelay(this::poll, POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Waits until all servers answer {@code PING}.
     *
     * @throws RedisProcessException if a server does not answer in time
     */
    void awaitAnswering() {
        servers.forEach(server -> server.awaitAnswering(ANSWER_TIMEOUT));
    }

    /** Sends SIGTERM to all servers in parallel, and waits for them to exit. */
    @Override
    public void close() {
        stopping = true;
        servers.parallelStream().forEach(LocalServer::stop);
    }

    /** Catches all exceptions, because a scheduler silently stops repeating a task that has thrown. */
    private void poll() {
        try {
            reportExits();
        } catch (RuntimeException e) {
            if (!stopping) {
                messages.accept("failed to check for exited redis-server processes: " + e);
            }
        }
    }

    /** Reports the servers that have exited since the last poll, and schedules their restart. */
    synchronized void reportExits() {
        for (LocalServer server : servers) {
            if (!stopping && !server.isAlive() && running.remove(server)) {
                messages.accept("redis-server " + server.port() + " (pid " + server.pid() + ") "
                        + describeExit(server.onExit().join()) + "; restart in " + restartDelay.toMillis() / 1000.0
                        + " s");
                scheduleRestart(server);
            }
        }
    }

    private void run(LocalServer server) {
        running.add(server.start());
    }

    private void scheduleRestart(LocalServer server) {
        // restart() handles its own failures.
        ScheduledFuture<?> _ =
                scheduler.schedule(() -> restart(server), restartDelay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void restart(LocalServer server) {
        if (stopping) {
            return;
        }
        try {
            run(server);
            messages.accept("redis-server " + server.port() + " runs again, pid " + server.pid());
            if (stopping) {
                server.stop();
            }
        } catch (RedisProcessException | IllegalStateException e) {
            messages.accept("redis-server " + server.port() + " cannot be restarted: " + e.getMessage());
            scheduleRestart(server);
        }
    }

    private static String describeExit(int code) {
        return code > SIGNAL_BASE ? "ended by signal " + (code - SIGNAL_BASE) : "ended with exit code " + code;
    }
}
