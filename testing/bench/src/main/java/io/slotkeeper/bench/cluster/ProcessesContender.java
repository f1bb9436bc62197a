package io.slotkeeper.bench.cluster;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import redis.clients.jedis.HostAndPort;

/** A production-like Slotkeeper cluster, with one JVM for the coordinator and one for each agent. */
public final class ProcessesContender extends SlotkeeperContender implements OwnServers {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LIMITED_TIMEOUT = Duration.ofMinutes(20);

    private final BenchDirectory directory = BenchDirectory.create();
    private final List<RedisServer> servers = new ArrayList<>();
    private final List<ChildJvm> jvms = new ArrayList<>();

    private final int nodes;
    private final List<String> commandPrefix;
    private final TlsFlags tls;

    private ProcessesContender(BenchPorts ports, BenchSetup layout) {
        super(ports, layout);
        this.nodes = layout.nodes();
        this.commandPrefix = layout.commandPrefix();
        this.tls = TlsFlags.of(layout, directory.path());
    }

    /** Starts the cluster and waits until it is healthy. */
    public static ProcessesContender start(BenchSetup layout) {
        return start(layout, 0, UnaryOperator.identity());
    }

    /**
     * Starts the cluster with spare nodes, and waits until it is healthy.
     *
     * @param spares the number of nodes that belong to no shard
     * @param change adjusts the options of every node
     */
    public static ProcessesContender start(BenchSetup layout, int spares, UnaryOperator<RedisServerOptions> change) {
        return start(layout, spares, change, Optional.empty());
    }

    private static ProcessesContender start(
            BenchSetup layout, int spares, UnaryOperator<RedisServerOptions> change, Optional<LongConsumer> limit) {
        int count = layout.nodes() + spares;
        BenchPorts ports = BenchPorts.find(count);
        ProcessesContender contender = new ProcessesContender(ports, layout);
        try {
            contender.startNodes(ports, layout.binary(), count, change);
            contender.startControlPlane(ports, layout, limit.isPresent());
            limit.ifPresent(hold -> contender.jvms.forEach(jvm -> hold.accept(jvm.pid())));
            contender.awaitHealthy(limit.isPresent() ? LIMITED_TIMEOUT : HEAL_TIMEOUT);
            // Start the spares' agents only now, because the cluster is formed from the nodes that register first.
            contender.startAgents(ports, layout.nodes(), count);
            return contender;
        } catch (RuntimeException e) {
            contender.close();
            throw e;
        }
    }

    /**
     * Starts a cluster whose JVMs have a CPU limit, and waits until it is healthy, which takes minutes.
     *
     * @param limit receives the process ID of each JVM as soon as they are running
     */
    public static ProcessesContender startLimited(BenchSetup layout, LongConsumer limit) {
        return start(layout, 0, UnaryOperator.identity(), Optional.of(limit));
    }

    /** Returns the addresses of the nodes that start as spares. */
    public synchronized List<HostAndPort> spares() {
        return servers.stream().skip(nodes).map(RedisServer::address).toList();
    }

    /** Returns the process IDs of the agents, in the order of the nodes. */
    public List<Long> agents() {
        return jvms.stream().skip(1).map(ChildJvm::pid).toList();
    }

    /** Returns the process ID of the coordinator. */
    public long coordinator() {
        return jvms.get(0).pid();
    }

    @Override
    public List<RedisServer> servers() {
        return servers;
    }

    /** Stops the agents and the coordinator before the nodes, so that a stopping node is not mistaken for a crash. */
    @Override
    public synchronized void close() {
        jvms.forEach(ChildJvm::requestStop);
        jvms.forEach(ChildJvm::close);
        servers.forEach(RedisServer::close);
        directory.close();
    }

    private synchronized void startNodes(
            BenchPorts ports, RedisBinary binary, int count, UnaryOperator<RedisServerOptions> change) {
        for (int i = 0; i < count; i++) {
            int port = ports.redis() + i;
            RedisServerOptions options = RedisServerOptions.in(directory.path().resolve("redis-" + port), port)
                    .withBootGuard(true);
            servers.add(new RedisServer(binary, change.apply(options)));
        }
        servers.forEach(RedisServer::start);
        servers.forEach(server -> server.awaitAnswering(NODE_TIMEOUT));
    }

    private synchronized void startControlPlane(BenchPorts ports, BenchSetup layout, boolean limited) {
        List<String> options =
                limited ? LauncherOptions.COORDINATOR : LauncherOptions.unlimited(LauncherOptions.COORDINATOR);
        jvms.add(ChildJvm.start(commandPrefix, "coordinator", directory.path(), options, coordinator(ports, layout)));
        startAgents(ports, 0, layout.nodes());
    }

    private synchronized void startAgents(BenchPorts ports, int from, int to) {
        for (int i = from; i < to; i++) {
            jvms.add(ChildJvm.start(
                    commandPrefix, "agent-a" + (i + 1), directory.path(), LauncherOptions.AGENT, agent(ports, i)));
        }
    }

    private List<String> coordinator(BenchPorts ports, BenchSetup layout) {
        List<String> arguments = new ArrayList<>(List.of(
                "coordinator",
                "--id=c1",
                "--http-port=" + ports.http(),
                "--cluster-port=" + ports.cluster(),
                "--raft-port=" + ports.raft(),
                "--topology-port=0",
                "--seeds=" + HOST + ":" + ports.cluster(),
                "--data-dir=" + directory.path().resolve("c1"),
                "--shards=" + layout.shards(),
                "--replicas=" + layout.replicas()));
        arguments.addAll(tls.coordinator());
        arguments.addAll(layout.leaseFlags());
        return arguments;
    }

    private List<String> agent(BenchPorts ports, int index) {
        List<String> arguments = new ArrayList<>(List.of(
                "agent",
                "--name=a" + (index + 1),
                "--redis=" + servers.get(index).address(),
                "--zone=" + "abc".charAt(index % 3),
                "--cluster-port=" + ports.agent(index),
                "--seeds=" + HOST + ":" + ports.cluster()));
        arguments.addAll(tls.agent());
        return arguments;
    }

    @Override
    public String outputTail() {
        return jvms.stream()
                .filter(jvm -> !jvm.isAlive())
                .findFirst()
                .orElse(jvms.get(0))
                .outputTail();
    }
}
