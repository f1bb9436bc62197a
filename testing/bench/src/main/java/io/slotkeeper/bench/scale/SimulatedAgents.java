package io.slotkeeper.bench.scale;

import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.local.FreePorts;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Runs all simulated agents of a {@link SimulatedCluster} on one event loop. Thread-safe. */
final class SimulatedAgents implements Disposable, SimulatedAgent.Listener {

    private static final long HEARTBEAT_MILLIS = SimulatedAgent.BEAT_MILLIS;

    /** The heartbeats are spread over this many ticks per heartbeat interval. */
    private static final int TICKS_PER_HEARTBEAT = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int HOSTS_PER_NETWORK = 250;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context context = vertx.getOrCreateContext();

    /** The port of every node. It is reserved and unused, so a coordinator's probe finds nothing there. */
    private final int port = FreePorts.reserve();

    private final SimulatedCluster cluster;
    private final List<SimulatedAgent> agents = new ArrayList<>();
    private final Map<Integer, CompletableFuture<Long>> awaited = new HashMap<>();
    private final AtomicLong reports = new AtomicLong();
    private final AtomicLong lateLeases = new AtomicLong();
    private final AtomicLong falseFailovers = new AtomicLong();
    private final long beganNanos = System.nanoTime();
    private long tick;

    /** When a crash was reported, and when the promote command arrived, from {@link System#nanoTime()}. */
    record Failover(long reportedNanos, long commandNanos) {}

    /**
     * Starts the agents at once.
     *
     * @param maxConnections the maximum number of connections to each coordinator; if there are more agents, they share
     *     connections
     */
    SimulatedAgents(int shards, int maxConnections, Set<SocketAddress> coordinators) {
        cluster = new SimulatedCluster(shards);
        context.runOnContext(begin -> {
            List<ConnectionManager> managers = Stream.generate(() -> new ConnectionManager(vertx))
                    .limit(Math.min(maxConnections, cluster.size()))
                    .toList();
            for (int node = 0; node < cluster.size(); node++) {
                agents.add(new SimulatedAgent(
                        cluster,
                        node,
                        identity(node),
                        managers.get(node % maxConnections).transport(),
                        this));
            }
            managers.forEach(station -> station.dial(() -> coordinators));
            PeriodicTimer.start(vertx, HEARTBEAT_MILLIS / TICKS_PER_HEARTBEAT, this::beat);
        });
    }

    private AgentIdentity identity(int node) {
        String host = "127.1." + node / HOSTS_PER_NETWORK + "." + (1 + node % HOSTS_PER_NETWORK);
        return new AgentIdentity("a" + node, UUID.randomUUID().toString(), node % 2 == 0 ? "a" : "b", host, port, port);
    }

    private void beat() {
        long due = (System.nanoTime() - beganNanos) / (HEARTBEAT_MILLIS * 1_000_000 / TICKS_PER_HEARTBEAT);
        // Catch up on missed ticks, but send at most one heartbeat per agent.
        for (tick = Math.max(tick, due - TICKS_PER_HEARTBEAT); tick < due; tick++) {
            long lateMillis = (due - 1 - tick) * HEARTBEAT_MILLIS / TICKS_PER_HEARTBEAT;
            for (int node = (int) (tick % TICKS_PER_HEARTBEAT); node < agents.size(); node += TICKS_PER_HEARTBEAT) {
                if (agents.get(node).beat(lateMillis)) {
                    reports.incrementAndGet();
                }
            }
        }
    }

    /** Crashes the primary of a shard, counted from 0. Blocks until its replica receives the promote command. */
    Failover crash(int shard) {
        CompletableFuture<Long> reported = new CompletableFuture<>();
        CompletableFuture<Long> commandArrived = new CompletableFuture<>();
        context.runOnContext(now -> {
            awaited.put(shard, commandArrived);
            cluster.crash(cluster.primaryOf(shard));
            reported.complete(System.nanoTime());
            agents.get(cluster.primaryOf(shard)).report();
        });
        try {
            return reported.thenCombine(commandArrived, Failover::new)
                    .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "No replica was promoted within " + TIMEOUT.toSeconds() + " s.", e);
        }
    }

    /** Brings the crashed nodes back as replicas. */
    void heal() {
        context.runOnContext(now -> cluster.heal());
    }

    @Override
    public void onPromoted(int node) {
        Optional.ofNullable(awaited.remove(node / 2))
                .ifPresentOrElse(
                        commandArrived -> commandArrived.complete(System.nanoTime()), falseFailovers::incrementAndGet);
    }

    @Override
    public void onLateLease() {
        lateLeases.incrementAndGet();
    }

    /** Returns the number of heartbeats sent to each coordinator. It falls behind if the machine cannot keep up. */
    long reports() {
        return reports.get();
    }

    long lateLeases() {
        return lateLeases.get();
    }

    long falseFailovers() {
        return falseFailovers.get();
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
        FreePorts.release(port);
    }
}
