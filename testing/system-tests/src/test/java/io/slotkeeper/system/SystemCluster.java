package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.command.ClientTls;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import io.slotkeeper.testkit.check.SlotData;
import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.TestNetwork;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/**
 * A whole cluster of real processes on free loopback ports: redis-servers, and separate or shared JVMs for coordinators
 * and agents. The output of the JVMs is kept below {@code target/system-logs}. Not thread-safe.
 */
final class SystemCluster extends ClusterRestView implements AutoCloseable {
    private static final Path LOGS = Path.of("target", "system-logs");
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final SystemOptions options;
    private final Path logs;
    private final LocalRedisGroup redis;
    private final CoordinatorJvms coordinators;
    private final AgentJvms agents;
    private final HealthAssertions health;
    private final ServerMode mode;

    private SystemCluster(SystemOptions options) {
        this(options, LocalRedisGroup.start(options.binary(), Math.max(1, options.nodes()), options.redisOptions()));
    }

    private SystemCluster(SystemOptions options, LocalRedisGroup redis) {
        this.options = options;
        this.logs = newDirectory(options.name());
        this.redis = redis;
        this.coordinators = new CoordinatorJvms(options, logs, redis.directory().resolve("coordinator"));
        this.agents = new AgentJvms(options, logs, redis, coordinators::seeds);
        this.mode = options.standalone() ? new StandaloneMode(this, options.shards()) : new ClusterMode(this);
        this.health = new HealthAssertions(this, options.nodes());
    }

    /** Starts all processes, and waits until the cluster is healthy. */
    static SystemCluster start(SystemOptions options) {
        SystemCluster cluster = new SystemCluster(options);
        try {
            cluster.startJvms();
            cluster.awaitHealthy(START);
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            try (cluster) {
                cluster.keepNodeLogs();
            } catch (IOException missing) {
                e.addSuppressed(missing);
            }
            LogTails.print(cluster.logs);
            throw e;
        }
    }

    /**
     * Starts agents and coordinators for nodes that are already running. Does not form a cluster, and does not wait.
     */
    static SystemCluster attachTo(LocalRedisGroup running, SystemOptions options) {
        SystemCluster cluster = new SystemCluster(options, running);
        cluster.startJvms();
        return cluster;
    }

    /** Starts only the coordinator. The test starts the agents. */
    static SystemCluster coordinatorOnly(SystemOptions options) {
        SystemCluster cluster = new SystemCluster(options);
        cluster.coordinators.start();
        cluster.awaitCoordinators();
        return cluster;
    }

    private void startJvms() {
        if (options.oneJvm()) {
            agents.startIn(coordinators::startWithAgents);
        } else {
            coordinators.start();
            agents.start();
        }
    }

    // --- Processes ---

    /** Returns the fixture that starts, moves and replaces coordinators. */
    CoordinatorJvms coordinators() {
        return coordinators;
    }

    /** Returns the fixture for the nodes and their agents. */
    AgentJvms agents() {
        return agents;
    }

    /** Returns the loads and checks that depend on whether the servers run in cluster mode. */
    ServerMode mode() {
        return mode;
    }

    /** Restarts a coordinator or agent with another release, and with arguments in addition to its original ones. */
    void replace(String member, Release release, String... more) {
        if (coordinators.ids().contains(member)) {
            coordinators.replace(member, release, List.of(more));
        } else {
            agents.replace(member, release, List.of(more));
        }
    }

    /** Returns the first coordinator. */
    JavaProcess coordinator() {
        return coordinator("c1");
    }

    JavaProcess coordinator(String id) {
        return coordinators.get(id);
    }

    void restartCoordinator() {
        coordinator().start();
    }

    /** Returns the IDs of all coordinators. */
    List<String> coordinatorIds() {
        return List.copyOf(coordinators.ids());
    }

    /** Returns the leader according to a running coordinator. */
    String leader() {
        return coordinators.leader();
    }

    /** Returns the IDs of the followers. */
    List<String> followers() {
        String leader = leader();
        return coordinators.ids().stream().filter(id -> !id.equals(leader)).toList();
    }

    JavaProcess agent(String name) {
        return agents.get(name);
    }

    /** Returns the node of an agent. */
    RedisServer server(String agent) {
        return agents.server(agent);
    }

    /** Runs a {@code slotkeeper} client command against this cluster, in this JVM. */
    CommandResult cli(String... arguments) {
        CommandRun run = CommandRun.of(environment(), arguments);
        return new CommandResult(run.code(), run.out(), run.err());
    }

    /** Returns the environment that points the command line at the coordinators, and lets it log in to the nodes. */
    Map<String, String> environment() {
        Map<String, String> environment = new HashMap<>(Map.of("SLOTKEEPER_COORDINATOR", rest().base()));
        password().ifPresent(secret -> environment.put("SLOTKEEPER_REDIS_PASSWORD_FILE", passwordFile(secret)));
        tls().ifPresent(files -> environment.putAll(Map.of(
                "SLOTKEEPER_REDIS_TLS", "true",
                "SLOTKEEPER_REDIS_CA_FILE", files.authority().toString(),
                "SLOTKEEPER_REDIS_CERT_FILE", files.certificate().toString(),
                "SLOTKEEPER_REDIS_KEY_FILE", files.key().toString())));
        return environment;
    }

    /** Returns the arguments of a command that uses the coordinators and the nodes, for a process of its own. */
    List<String> command(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--coordinator=" + String.join(",", coordinators.bases()));
        password().ifPresent(secret -> all.add("--redis-password-file=" + passwordFile(secret)));
        all.addAll(options.security().tlsFlags());
        return all;
    }

    private String passwordFile(String secret) {
        return Security.write(scratch().resolve("password"), secret).toString();
    }

    // --- Addresses ---

    @Override
    Rest rest() {
        return coordinators.rest();
    }

    /** Returns a REST client for one coordinator. */
    Rest rest(String coordinator) {
        return coordinators.rest(coordinator);
    }

    /** Follows the slot map with the command line's client, which is given all coordinators. */
    SlotMapFollower follow(long since) {
        List<URI> all = coordinators.bases().stream().map(URI::create).toList();
        return new SlotMapFollower(
                new CoordinatorClient(all), since, notice -> System.out.println("stream: " + notice));
    }

    int httpPort() {
        return httpPort("c1");
    }

    int httpPort(String coordinator) {
        return coordinators.httpPort(coordinator);
    }

    Path logs() {
        return logs;
    }

    /** Copies the logs of the Redis servers into the directory with the JVM logs. */
    void keepNodeLogs() throws IOException {
        for (String agent : agents.names()) {
            RedisServer server = server(agent);
            Files.copy(
                    server.options().directory().resolve("redis.log"),
                    logs.resolve(agent + "-" + server.port() + ".log"));
        }
    }

    /** Returns a directory for the test's own files. The directory is deleted when the cluster is closed. */
    Path scratch() {
        return redis.directory();
    }

    List<HostAndPort> addresses() {
        return agents.servers().stream().map(RedisServer::address).toList();
    }

    RedisProbe probe(String agent) {
        return new RedisProbe(server(agent).address(), login());
    }

    /** Connects to a node or to a topology port. */
    Jedis jedis(HostAndPort address) {
        return new Jedis(address, login().jedisConfig().build());
    }

    /** Returns the login of the backup and import code. */
    NodeAccess nodeAccess() {
        return new NodeAccess(
                RedisAccess.read(null, null, password().orElse(null)),
                tls().map(files -> ClientTls.context("TLS", files.authority(), files.certificate(), files.key())),
                false);
    }

    RedisClusterClient clusterClient() {
        return login().clusterClient(addresses());
    }

    SlotData slotData() {
        return new SlotData(addresses(), login());
    }

    HistoryChecker checker() {
        return new HistoryChecker(addresses(), login());
    }

    /** Returns the options of a server outside the cluster that accepts the same logins as the nodes. */
    RedisServerOptions protect(RedisServerOptions server) {
        return options.security().protect(server, options.binary());
    }

    Optional<String> password() {
        return options.security().password();
    }

    /** Returns the credentials for clients. */
    Login login() {
        return options.security().login();
    }

    Optional<Certificates> tls() {
        return options.security().tls();
    }

    /** Opens a stream and waits for its snapshot, so that every later change arrives as a separate frame. */
    FrameRecorder stream() {
        FrameRecorder frames = FrameRecorder.connect(httpPort());
        frames.await("a snapshot", SOON, frame -> true);
        return frames;
    }

    /** Starts writers on all slots. They are throttled so that the JVMs get enough CPU. */
    WriteLoad load(int writers) {
        WriteLoadOptions load = WriteLoadOptions.to(addresses())
                .withWriters(writers)
                .withPacing(Duration.ofMillis(2))
                .withTimeout(Duration.ofSeconds(5));
        return WriteLoad.start(load.withLogin(login()));
    }

    // --- Health ---

    /**
     * Heals the network and restarts stopped processes. Then waits until all nodes are up, in sync and unfenced, and
     * all agents are alive.
     */
    void heal() {
        options.hostLayout().network().ifPresent(TestNetwork::heal);
        startMissing();
        awaitCoordinators();
        Await.asserted(START, () -> {
            startMissing();
            health.assertHealthy();
            health.assertNoneFenced();
        });
    }

    /**
     * Waits until the replicas of a shard have reached the primary's current offset. A link that is up does not
     * guarantee that.
     */
    void awaitReplicated(String shard) {
        long written = offset(primary(shard));
        Await.asserted(
                SOON,
                () -> assertThat(replicas(shard))
                        .as("replicas of %s at offset %d", shard, written)
                        .allMatch(replica -> offset(replica) >= written));
    }

    private long offset(String agent) {
        try (RedisProbe probe = probe(agent)) {
            return probe.role().offset();
        }
    }

    /** Restarts stopped processes, like a supervisor. */
    void startMissing() {
        agents.startMissing();
        coordinators.startMissing();
    }

    void awaitHealthy() {
        awaitHealthy(SOON);
    }

    /** Waits until the first coordinator has logged that it is running. */
    void awaitCoordinator() {
        awaitCoordinator("c1");
    }

    /** Waits until a coordinator has logged that it is running, since its last start. */
    void awaitCoordinator(String id) {
        coordinators.await(id, START);
    }

    private void awaitCoordinators() {
        coordinators.ids().forEach(this::awaitCoordinator);
    }

    private void awaitHealthy(Duration timeout) {
        awaitCoordinators();
        Await.asserted(timeout, health::assertHealthy);
        // Without a higher priority, the agents' shared JVM gets no more CPU on a busy machine than a single node, and
        // fences primaries. Raising the priority during startup would starve the cluster of another test.
        agents.raisePriority();
        coordinators.raisePriority();
        Await.asserted(timeout, health::assertNoneFenced);
    }

    /** Returns the test network, which has a host for every coordinator and every agent. */
    TestNetwork network() {
        return options.hostLayout().network().orElseThrow();
    }

    /** Returns the host of a coordinator, or of an agent and its node. */
    Host host(String member) {
        return network().host(member);
    }

    @Override
    public void close() {
        agents.close();
        coordinators.close();
        agents.closeNodes();
        options.hostLayout().network().ifPresent(TestNetwork::close);
    }

    /** Several test JVMs run at once. If they shared a log, one would take the other's coordinator for its own. */
    private static Path newDirectory(String name) {
        try {
            String prefix = String.format("%02d-%s-", COUNT.incrementAndGet(), name);
            return Files.createTempDirectory(Files.createDirectories(LOGS), prefix);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the log directory", e);
        }
    }

    @Override
    public String toString() {
        return options.toString();
    }
}
