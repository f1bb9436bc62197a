package io.slotkeeper.cli.quickstart;

import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.cli.certs.CertificateAuthority;
import io.slotkeeper.cli.certs.Tokens;
import io.slotkeeper.cli.process.AgentSettings;
import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.cli.process.JoinSettings;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.RunningServer;
import io.slotkeeper.cli.process.ServerLifecycle;
import io.slotkeeper.cli.process.StartingServer;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.plan.Grouping;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.local.RedisBinary;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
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
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "quickstart-restarts");
        thread.setDaemon(true);
        return thread;
    });
    // The servers and their names, in start order.
    private final List<Map.Entry<String, StartingServer>> servers = new ArrayList<>();
    private QuickstartDirectory directory;
    private RedisNodes nodes;
    private final Map<ClusterRole, ClusterFiles> certificates = new EnumMap<>(ClusterRole.class);
    /** Present if the servers require a password. Everyone may still read the topology. */
    private Optional<Tokens> tokens = Optional.empty();

    private boolean closed;

    QuickstartCluster(QuickstartSettings settings, ProcessLauncher launcher, QuickstartConsole console) {
        this.settings = settings;
        this.launcher = launcher;
        this.console = console;
    }

    /** Returns a client for the coordinators' REST API. */
    CoordinatorClient client() {
        return new CoordinatorClient(
                IntStream.range(0, settings.coordinators())
                        .mapToObj(i -> URI.create("http://" + QuickstartSettings.HOST + ":"
                                + settings.ports().of(i).http()))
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
     * @throws io.slotkeeper.commandline.CommandFailure if the start fails; the caller must still close the cluster
     */
    long start() {
        prepare();
        // Start the nodes first, because a cluster node rejects writes during its first two seconds.
        nodes.start();
        long nodesStartedNanos = System.nanoTime();
        startCoordinators();
        startAgents();
        awaitNodes();
        awaitServers();
        try (WriteProbe probe = new WriteProbe(settings.redis().password())) {
            long version = new ReadinessWaiter(client(), probe, console).await(nodesStartedNanos);
            directory.markFormed();
            return version;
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
        for (int i = servers.size() - 1; i >= 0; i--) {
            servers.get(i)
                    .getValue()
                    .stop(servers.get(i).getKey(), STOP_TIMEOUT)
                    .ifPresent(console::log);
        }
        if (nodes != null) {
            nodes.close();
        }
        if (directory != null) {
            directory.close();
        }
    }

    private synchronized void prepare() {
        RedisBinary binary = settings.redis().binary().map(RedisBinary::at).orElseGet(RedisBinary::find);
        PortPlan.of(settings).check();
        directory = QuickstartDirectory.open(settings);
        // Redirect the log before the first message, because messages are also logged.
        QuickstartLog.writeTo(directory.root());
        console.log("redis-server " + binary.version() + " from " + binary.path()
                + (binary.origin() == RedisBinary.Origin.EMBEDDED ? " (embedded)" : ""));
        console.log("data in " + directory.root() + (directory.isTemporary() ? " (removed on exit)" : ""));
        if (settings.tls() || settings.redis().password().isPresent()) {
            issueCertificates();
        }
        tokens = settings.redis().password().map(password -> new Tokens(directory.certificates()).create(true));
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

    private void awaitNodes() {
        Topology topology = settings.topology();
        nodes.awaitAnswering();
        console.log(topology.size() + " Redis nodes up on ports " + topology.redisPort() + "-"
                + (topology.redisPort() + topology.size() - 1));
    }

    private void startCoordinators() {
        Map<String, String> peers = new TreeMap<>();
        for (int i = 0; i < settings.coordinators(); i++) {
            peers.put(
                    id(i),
                    QuickstartSettings.HOST + ":" + settings.ports().of(i).raft());
        }
        for (int i = 0; i < settings.coordinators(); i++) {
            add("coordinator " + id(i), launcher.startCoordinator(coordinator(i, peers)));
        }
    }

    private void startAgents() {
        List<AgentSettings> agents =
                settings.topology().members().stream().map(this::agent).toList();
        add("agents a1-a" + agents.size(), launcher.startAgents(agents));
    }

    private CoordinatorSettings coordinator(int index, Map<String, String> peers) {
        Topology topology = settings.topology();
        return new CoordinatorSettings(
                id(index),
                membership(ClusterRole.COORDINATOR, settings.ports().clusterOf(index)),
                settings.ports().of(index),
                peers,
                directory.coordinator(id(index)),
                Replacement.NEVER,
                new CoordinatorSettings.ClusterSpec(
                        OptionalInt.of(topology.shards()),
                        topology.replicas(),
                        Grouping.SPREAD,
                        false,
                        Duration.ofSeconds(1),
                        CoordinatorSettings.FencingSettings.defaults(settings.writeSafety()),
                        CoordinatorSettings.ShardLossSettings.DEFAULTS,
                        CoordinatorSettings.DriftSettings.DEFAULTS,
                        MigrationOptions.DEFAULTS,
                        settings.preference(),
                        Duration.ZERO),
                DrillPermission.SHARED_PROCESS,
                new AccessOptions(tokens.map(Tokens::list), Optional.empty()),
                settings.ports().topologyOf(index),
                NotifyOptions.NONE,
                Optional.of("quickstart"),
                "");
    }

    private AgentSettings agent(Topology.Member member) {
        AgentSettings agent = new AgentSettings(
                member.agent(),
                membership(ClusterRole.AGENT, settings.ports().agents()),
                new AgentSettings.Node(
                        QuickstartSettings.HOST + ":" + member.port(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        settings.redis().access(),
                        Optional.empty()),
                member.zone(),
                AgentSettings.Ports.DEFAULTS,
                AccessOptions.OPEN,
                AgentSettings.HangTimeouts.DEFAULTS,
                DrillPermission.SHARED_PROCESS);
        return settings.topology().standalone() ? agent.withGroup(Optional.of(GroupReport.DEFAULT_NAME)) : agent;
    }

    private JoinSettings membership(ClusterRole role, int port) {
        return new JoinSettings(
                QuickstartSettings.HOST,
                port,
                IntStream.range(0, settings.coordinators())
                        .mapToObj(i ->
                                QuickstartSettings.HOST + ":" + settings.ports().clusterOf(i))
                        .toList(),
                Optional.ofNullable(certificates.get(role)));
    }

    private static String id(int index) {
        return "c" + (index + 1);
    }

    private synchronized void add(String name, StartingServer server) {
        servers.add(Map.entry(name, server));
    }

    private void awaitServers() {
        for (var server : List.copyOf(servers)) {
            RunningServer running =
                    ServerLifecycle.awaitStart(server.getValue().server(), server.getKey(), START_TIMEOUT);
            console.log(server.getKey() + " up");
            // Printing cannot fail, so the future is ignored.
            CompletableFuture<Void> _ = running.ended().thenAccept(console::log);
        }
    }
}
