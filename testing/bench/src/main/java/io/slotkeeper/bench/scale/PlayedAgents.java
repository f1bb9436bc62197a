package io.slotkeeper.bench.scale;

import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.bus.line.LineStation;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.cli.process.Parts;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Runs all simulated agents of a {@link PlayedCluster} on one event loop. Thread-safe. */
final class PlayedAgents implements Disposable, PlayedAgent.Listener {

    private static final long HEARTBEAT_MILLIS = 100;

    /** The heartbeats are spread over this many ticks per heartbeat interval. */
    private static final int TURNS = 20;

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int HOSTS_PER_NETWORK = 250;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context context = vertx.getOrCreateContext();

    /** The port of every node. It is reserved and unused, so a coordinator's probe finds nothing there. */
    private final int port = FreePorts.reserve();

    private final PlayedCluster cluster;
    private final List<PlayedAgent> agents = new ArrayList<>();
    private final Map<Integer, CompletableFuture<Long>> awaited = new HashMap<>();
    private final AtomicLong reports = new AtomicLong();
    private final AtomicLong lateLeases = new AtomicLong();
    private final AtomicLong falseFailovers = new AtomicLong();
    private final long beganNanos = System.nanoTime();
    private long turn;

    /** When a crash was reported, and when the promote command arrived, from {@link System#nanoTime()}. */
    record Failover(long reportedNanos, long orderedNanos) {}

    /**
     * Starts the agents at once.
     *
     * @param lines the maximum number of connections to each coordinator; if there are more agents, they share
     *     connections
     */
    PlayedAgents(int shards, int lines, Set<SocketAddress> coordinators) {
        cluster = new PlayedCluster(shards);
        context.runOnContext(begin -> {
            List<LineStation> stations = Stream.generate(() -> new LineStation(vertx))
                    .limit(Math.min(lines, cluster.size()))
                    .toList();
            for (int node = 0; node < cluster.size(); node++) {
                agents.add(new PlayedAgent(
                        cluster,
                        node,
                        identity(node),
                        stations.get(node % lines).lines(),
                        this));
            }
            stations.forEach(station -> station.dial(() -> coordinators));
            Rhythm.start(vertx, HEARTBEAT_MILLIS / TURNS, this::beat);
        });
    }

    private AgentIdentity identity(int node) {
        String host = "127.1." + node / HOSTS_PER_NETWORK + "." + (1 + node % HOSTS_PER_NETWORK);
        return new AgentIdentity("a" + node, UUID.randomUUID().toString(), node % 2 == 0 ? "a" : "b", host, port, port);
    }

    private void beat() {
        long due = (System.nanoTime() - beganNanos) / (HEARTBEAT_MILLIS * 1_000_000 / TURNS);
        // Catch up on missed ticks, but send at most one heartbeat per agent.
        for (turn = Math.max(turn, due - TURNS); turn < due; turn++) {
            for (int node = (int) (turn % TURNS); node < agents.size(); node += TURNS) {
                agents.get(node).beat();
                reports.incrementAndGet();
            }
        }
    }

    /** Crashes the primary of a shard, counted from 0. Blocks until its replica receives the promote command. */
    Failover crash(int shard) {
        CompletableFuture<Long> reported = new CompletableFuture<>();
        CompletableFuture<Long> ordered = new CompletableFuture<>();
        context.runOnContext(now -> {
            awaited.put(shard, ordered);
            cluster.crash(cluster.primaryOf(shard));
            reported.complete(System.nanoTime());
            agents.get(cluster.primaryOf(shard)).report();
        });
        return Parts.await(reported.thenCombine(ordered, Failover::new), "The successor of a dead primary", LIMIT);
    }

    /** Brings the crashed nodes back as replicas. */
    void heal() {
        context.runOnContext(now -> cluster.heal());
    }

    @Override
    public void promoted(int node) {
        Optional.ofNullable(awaited.remove(node / 2))
                .ifPresentOrElse(ordered -> ordered.complete(System.nanoTime()), falseFailovers::incrementAndGet);
    }

    @Override
    public void leaseLate() {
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
