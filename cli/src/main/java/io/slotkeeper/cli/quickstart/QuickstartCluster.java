package io.slotkeeper.cli.quickstart;

import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.agent.OutsideAddress;
import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.cli.certs.Tokens;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.RunningServer;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.coordinator.CoordinatorOptions;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisProcessException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A whole cluster in one process and its Redis child processes.
 *
 * <p>{@link #start()} first finds the Redis binary, checks the ports and opens the data directory. It then starts the
 * Redis processes, starts the coordinators and agents in parallel, and waits until every shard accepts writes.
 * {@link #close()} stops everything in reverse order, even after a partial start. Only {@link #close()} is thread-safe.
 */
public final class QuickstartCluster implements AutoCloseable {
    private static final int CERTIFICATE_DAYS = 397;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final QuickstartSettings settings;
    private final ProcessLauncher launcher;
    private final QuickstartConsole console;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("quickstart-restarts").daemon().factory());
    // The servers and their names, in start order.
    private final SequencedMap<String, StartingServer> servers = new LinkedHashMap<>();
    private QuickstartDirectory directory;
    private RedisNodes nodes;
    private final Map<ClusterRole, ClusterFiles> certificates = new EnumMap<>(ClusterRole.class);
    /** Present if the servers require a password. Everyone may still read the topology. */
    private Optional<Tokens> tokens = Optional.empty();

    private Optional<ForkedAgent> forked = Optional.empty();
    private boolean closed;

    QuickstartCluster(QuickstartSettings settings, ProcessLauncher launcher, QuickstartConsole console) {
        this.settings = settings;
        this.launcher = launcher;
        this.console = console;
    }

    /** Runs the first agent in a JVM of its own, for a CDS training run. */
    void forkFirstAgent(ForkedAgent agent) {
        forked = Optional.of(agent);
    }

    /** Returns a client for the coordinators' REST API. */
    CoordinatorClient client() {
        return new CoordinatorClient(
                settings.addresses(settings.httpPort).stream()
                        .map(address -> URI.create("http://" + address))
                        .toList(),
                ClientAccess.read(adminToken().orElse(null), null, null));
    }

    Optional<Path> adminToken() {
        return tokens.map(Tokens::admin);
    }

    /**
     * Starts everything and waits until the cluster is writable.
     *
     * @return the slot map version at that time
     * @throws CommandFailure if the start fails; the caller must still close the cluster
     */
    long start() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "quickstart-close"));
        try {
            prepare();
            // Start the nodes first, because a cluster node rejects writes during its first two seconds.
            nodes.start();
            long nodesStartedNanos = System.nanoTime();
            IntStream.range(0, settings.coordinators)
                    .forEach(i -> add("coordinator c" + (i + 1), () -> launcher.startCoordinator(coordinator(i))));
            startAgents();
            nodes.awaitAnswering();
            int count = settings.members().size();
            console.log(
                    count + " Redis nodes up on ports " + settings.redisPort + "-" + (settings.redisPort + count - 1));
            awaitServers();
            long version = new ReadinessWaiter(client(), settings.access.password(), console).await(nodesStartedNanos);
            directory.markFormed();
            return version;
        } catch (RedisProcessException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
        }
    }

    /**
     * Reports exited Redis processes immediately, instead of at the next poll. May be called from any thread after the
     * start.
     */
    void reportExits() {
        nodes.reportExits();
    }

    /** Stops all processes. Leaves no files except a data directory that the user specified. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        scheduler.shutdownNow();
        // Stop the agents, then the coordinators, then the nodes, so that no stopped node is mistaken for a crash.
        servers.reversed()
                .forEach((name, server) -> server.stop(name, STOP_TIMEOUT).ifPresent(console::log));
        if (nodes != null) {
            nodes.close();
        }
        if (directory != null) {
            directory.close();
        }
    }

    private synchronized void prepare() {
        RedisBinary binary = settings.redisServer == null ? RedisBinary.find() : RedisBinary.at(settings.redisServer);
        PortPlan.check(settings);
        directory = QuickstartDirectory.open(settings);
        // Redirect the log before the first message, because messages are also logged.
        QuickstartConsole.logTo(directory.root());
        console.log("redis-server " + binary.version() + " from " + binary.path()
                + (binary.origin() == RedisBinary.Origin.EMBEDDED ? " (embedded)" : ""));
        console.log("data in " + directory.root() + (directory.isTemporary() ? " (removed on exit)" : ""));
        if (settings.tls || settings.access.password().isPresent()) {
            issueCertificates();
        }
        tokens = settings.access.password().map(password -> new Tokens(directory.certificates()).create(true));
        nodes = new RedisNodes(settings, binary, directory, scheduler, console::log);
    }

    private void issueCertificates() {
        CertificateAuthority authority = CertificateAuthority.open(directory.certificates());
        for (ClusterRole role : ClusterRole.values()) {
            String name = role.name().toLowerCase(Locale.ROOT);
            certificates.put(role, authority.issue(name, role, List.of(), CERTIFICATE_DAYS));
        }
        console.log("certificates in " + directory.certificates());
    }

    private CoordinatorOptions coordinator(int index) {
        String id = "c" + (index + 1);
        Map<String, String> peers = new TreeMap<>();
        settings.addresses(settings.raftPort).forEach(address -> peers.put("c" + (peers.size() + 1), address));
        return new CoordinatorOptions(
                id,
                QuickstartSettings.HOST,
                settings.httpPort + index,
                settings.clusterPort + index,
                settings.addresses(settings.clusterPort),
                peers,
                directory.coordinator(id),
                settings.bridgePort == 0 ? 0 : settings.bridgePort + index,
                0,
                "",
                Replacement.NEVER,
                DrillPermission.SHARED_PROCESS,
                new AccessOptions(tokens.map(Tokens::list), Optional.empty()),
                identity(ClusterRole.COORDINATOR),
                settings.topologyOf(index),
                NotifyOptions.NONE,
                settings.failover.control(settings.shards(), settings.replicas()),
                Optional.of("quickstart"));
    }

    /** The agents in this process share one Hazelcast member, which is named after the first. */
    private void startAgents() {
        List<QuickstartSettings.Member> all = settings.members();
        List<QuickstartSettings.Member> own = all.subList(forked.isPresent() ? 1 : 0, all.size());
        List<String> seeds = settings.addresses(settings.clusterPort);
        Optional<StartingServer> separate = forked.map(agent -> agent.start(all.getFirst(), seeds));
        add("agents " + own.getFirst().agent() + "-" + own.getLast().agent(), () -> {
            BusOptions member = new BusOptions(
                    new BusMember(
                            own.getFirst().agent(),
                            BusMember.Role.AGENT,
                            own.getFirst().zone()),
                    QuickstartSettings.HOST,
                    settings.clusterPort + QuickstartSettings.AGENT_PORT_OFFSET,
                    seeds,
                    Optional.empty(),
                    0,
                    identity(ClusterRole.AGENT));
            return launcher.startAgents(
                    member, own.stream().map(node -> agent(node, member)).toList());
        });
        separate.ifPresent(server -> add("agent " + all.getFirst().agent(), () -> server));
    }

    private AgentOptions agent(QuickstartSettings.Member node, BusOptions member) {
        RedisAccess access = settings.access;
        return new AgentOptions(
                node.agent(),
                RedisAddress.tcp(QuickstartSettings.HOST, node.port()),
                Optional.empty(),
                OutsideAddress.NONE,
                node.zone(),
                access.password().map(_ -> new Credentials(access.user(), Secret.from(access::currentPassword))),
                Optional.empty(),
                AgentTiming.defaults(),
                new AgentEndpoints(QuickstartSettings.HOST, 0, 0, 0, AccessOptions.OPEN, member.identity()),
                DrillPermission.SHARED_PROCESS,
                Optional.of(GroupReport.DEFAULT_NAME).filter(_ -> settings.standalone),
                Optional.empty(),
                OptionalInt.empty(),
                RenamedCommands.NONE,
                LostWritesOptions.DEFAULTS);
    }

    private Optional<ClusterIdentity> identity(ClusterRole role) {
        return Optional.ofNullable(certificates.get(role)).map(files -> ClusterIdentity.read(files, role));
    }

    private synchronized void add(String name, Supplier<StartingServer> start) {
        servers.put(name, StartingServer.validating(start));
    }

    private void awaitServers() {
        servers.forEach((name, server) -> {
            RunningServer running = server.await(name, START_TIMEOUT);
            console.log(name + " up");
            // Printing cannot fail, so the future is ignored.
            CompletableFuture<Void> _ = running.ended().thenAccept(console::log);
        });
    }
}
