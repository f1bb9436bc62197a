package io.slotkeeper.bench.cluster;

import io.slotkeeper.admin.Json;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import redis.clients.jedis.HostAndPort;

/**
 * A production-like Slotkeeper cluster, or set of groups, with three coordinators. Each coordinator and each agent runs in its own JVM on
 * a host of a {@link Site}. Thread-safe as far as {@link MeasuredCluster} requires.
 */
public final class GroupContender extends SlotkeeperContender implements OwnServers {
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(20);

    private final Site site;

    private final BenchDirectory directory;

    private final List<RedisServer> servers;
    private final CoordinatorJvms coordinators;
    private final List<ChildJvm> agents = new ArrayList<>();

    private GroupContender(
            BenchSetup layout,
            Site site,
            BenchDirectory directory,
            CoordinatorJvms coordinators,
            List<RedisServer> servers) {
        super(coordinators.addresses(), health(layout, servers));
        this.site = site;

        this.directory = directory;
        this.coordinators = coordinators;
        this.servers = servers;
    }

    private static NodeHealth health(BenchSetup layout, List<RedisServer> servers) {
        List<HostAndPort> nodes = servers.stream().map(RedisServer::address).toList();
        return layout.standalone()
                ? new StandaloneNodes(nodes, layout.shards())
                : new ClusterHealth(nodes, layout.shards());
    }

    /** Starts the cluster and waits until it is healthy. */
    public static GroupContender start(BenchSetup layout, Site site) {
        return start(layout, site, UnaryOperator.identity());
    }

    /** Starts the cluster with further settings of the servers. */
    public static GroupContender start(BenchSetup layout, Site site, UnaryOperator<RedisServerOptions> tuning) {
        BenchDirectory directory = BenchDirectory.create();
        TlsFlags tls = TlsFlags.of(layout, directory.path());
        List<String> flags = new ArrayList<>(List.of("--shards=" + layout.shards(), "--replicas=" + layout.replicas()));
        flags.addAll(tls.coordinator());
        flags.addAll(layout.leaseFlags());
        CoordinatorJvms coordinators = new CoordinatorJvms(site, flags);
        List<RedisServer> servers = new ArrayList<>();
        for (int i = 0; i < layout.nodes(); i++) {
            int port = FreePorts.reserve();
            RedisServerOptions options =
                    tuning.apply(RedisServerOptions.in(directory.path().resolve("redis-" + port), port)
                            .withBootGuard(true));
            servers.add(new RedisServer(
                    layout.binary(), site.place(layout.standalone() ? options.withoutClusterMode() : options, i)));
        }
        GroupContender contender = new GroupContender(layout, site, directory, coordinators, servers);
        try {
            servers.forEach(RedisServer::start);
            servers.forEach(server -> server.awaitAnswering(NODE_TIMEOUT));
            coordinators.start();
            contender.startAgents(layout, tls);
            contender.awaitHealthy();
            return contender;
        } catch (RuntimeException e) {
            contender.close();
            throw e;
        }
    }

    private synchronized void startAgents(BenchSetup layout, TlsFlags tls) {
        for (int i = 0; i < servers.size(); i++) {
            List<String> arguments = new ArrayList<>(List.of(
                    "agent",
                    "--name=a" + i,
                    "--host=" + site.node(i),
                    "--redis=" + servers.get(i).address(),
                    "--zone=" + site.zone(i),
                    "--cluster-port=" + FreePorts.reserve(),
                    "--seeds=" + coordinators.seeds()));
            arguments.addAll(tls.agent());
            if (layout.standalone()) {
                arguments.add("--group=s" + i % layout.shards());
            }
            agents.add(ChildJvm.start(
                    site.enterNode(i), "agent-a" + i, directory.path(), LauncherOptions.AGENT, arguments));
        }
    }

    /** Sends SIGKILL to the leader. */
    public synchronized void killLeader() {
        String leader = Json.text(Json.parse(client().get("/v1/status")).path("leader"));
        if (!coordinators.kill(leader)) {
            throw new BenchFailure(name() + ": there is no leader at the moment.");
        }
    }

    /** Starts every coordinator that is not running. */
    public void restartCoordinators() {
        coordinators.start();
    }

    @Override
    public List<RedisServer> servers() {
        return servers;
    }

    @Override
    public synchronized String outputTail() {
        return coordinators.outputTail();
    }

    /** Stops the agents, then the coordinators, then the nodes, so that a stopping node is not mistaken for a crash. */
    @Override
    public synchronized void close() {
        agents.forEach(ChildJvm::requestStop);
        agents.forEach(ChildJvm::close);
        coordinators.close();
        servers.forEach(RedisServer::close);
        servers.forEach(server -> FreePorts.release(server.port()));
        directory.close();
    }
}
