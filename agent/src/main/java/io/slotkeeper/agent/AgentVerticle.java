package io.slotkeeper.agent;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.agent.command.CommandDispatcher;
import io.slotkeeper.agent.command.CommandExecutor;
import io.slotkeeper.agent.declare.DeclaredReconciler;
import io.slotkeeper.agent.declare.InheritedSettings;
import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.driver.ShardAddresses;
import io.slotkeeper.agent.driver.cluster.ClusterDriver;
import io.slotkeeper.agent.driver.standalone.StandaloneDriver;
import io.slotkeeper.agent.gate.ImportGate;
import io.slotkeeper.agent.guard.LeaseGuard;
import io.slotkeeper.agent.health.AgentMetrics;
import io.slotkeeper.agent.health.ConditionReporter;
import io.slotkeeper.agent.health.FailoverChecks;
import io.slotkeeper.agent.health.HealthServer;
import io.slotkeeper.agent.health.LoadReporter;
import io.slotkeeper.agent.health.ServingRole;
import io.slotkeeper.agent.history.ReplicationHistoryWatch;
import io.slotkeeper.agent.lostwrites.LostWritesSaver;
import io.slotkeeper.agent.node.AckRequester;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.ClientConnection;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.bus.BuildInfo;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ShardHosts;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Wires the components of an agent together and runs them on one event loop. */
final class AgentVerticle extends VerticleBase implements NodeWatch.Listener {
    private static final int BUS_PORT_OFFSET = 10_000;
    private static final int MAX_PORT = 65_535;
    private static final long CHECK_INTERVAL_MILLIS = 4 * PeriodicTimer.IDLE_INTERVAL_MILLIS;

    private final MessageTransport transport;
    private final AgentOptions options;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final AgentProcess process;
    private final Consumer<AgentCommand.Dismiss> dismissed;
    private volatile AgentIdentity identity;
    private volatile NodeState lastState;
    private final ShardAddresses addresses = new ShardAddresses(HostNames.SYSTEM);
    private DriverSelector driver;
    private NodeWatch node;
    private ClientConnection client;
    private ReplicationHistoryWatch data;
    private AckRequester acks;
    private AgentMetrics metrics;
    private HeartbeatSender heartbeats;
    private ConditionReporter conditions;
    private DeclaredReconciler declared;
    private InheritedSettings inherited;
    private SlotChannel channel;
    private LoadReporter load;
    private CommandExecutor executor;
    private LeaseGuard guard;
    private LostWritesSaver lostWrites;
    private ImportGate gate;
    private Optional<RoleHookRunner> roleHook = Optional.empty();
    private Optional<HealthServer> health = Optional.empty();

    /** The periodic tasks and the subscriptions, which end before the components stop. */
    private final List<MessageTransport.Registration> running = new ArrayList<>();

    AgentVerticle(
            MessageTransport transport,
            AgentOptions options,
            AgentProcess process,
            Consumer<AgentCommand.Dismiss> dismissed) {
        this.process = process;
        this.transport = transport;
        this.options = options;
        this.dismissed = dismissed;
        this.identity = identity(UUID.randomUUID().toString(), options.group().isPresent() ? 0 : guessedBusPort());
    }

    @Override
    public Future<?> start() {
        context.put(Agent.class, options.name());
        process.nextPace().applyTo(context);

        metrics = new AgentMetrics(registry, () -> notReadyReason().isEmpty());
        BuildInfo.current().bindTo(registry);
        options.endpoints().identity().ifPresent(own -> own.registerMetrics(registry));
        driver = new DriverSelector(
                vertx,
                options,
                this,
                watch -> new ClusterDriver(vertx, options, watch),
                watch -> new StandaloneDriver(vertx, options, watch, addresses));
        node = driver.node();
        data = new ReplicationHistoryWatch(vertx, options, node, report -> heartbeats.onData(report));
        acks = new AckRequester(vertx, options, node.settings());

        guard = new LeaseGuard(
                vertx,
                options,
                driver,
                data.dataTracker(),
                () -> process.minTimerMillis(options.name()),
                () -> heartbeats.report());
        lostWrites = new LostWritesSaver(vertx, options, node, guard.decisions());
        metrics.trackLostWrites(lostWrites.records()::unreviewedWrites);
        gate = new ImportGate(vertx, options, new SideConnection(vertx, options));

        heartbeats = new HeartbeatSender(
                vertx,
                transport,
                driver,
                this::identity,
                this::guardStatus,
                options,
                process,
                guard,
                acks,
                this::onHeartbeatSent);
        // FUNCTION LOAD blocks while writes are paused, so it must not share the driver's connection.
        client = new ClientConnection(vertx, options);
        declared = new DeclaredReconciler(client, new SideConnection(vertx, options), options.credentials());
        inherited = new InheritedSettings(vertx, node, declared::managesSetting, heartbeats::onShardSettings);
        conditions = new ConditionReporter(
                vertx,
                condition -> heartbeats.onCondition(lostWrites.records().addTo(condition)),
                options,
                driver,
                this::identity,
                declared,
                new FailoverChecks(options, node, () -> roleHook.flatMap(RoleHookRunner::failure)));
        channel = new SlotChannel(vertx, new SideConnection(vertx, options));
        load = new LoadReporter(node, client, heartbeats::onLoad);
        CommandDispatcher dispatcher = new CommandDispatcher(
                vertx, options, driver, guard, conditions.bootGuard(), declared, inherited, lostWrites, dismissed);
        executor = new CommandExecutor(
                vertx,
                options,
                driver,
                dispatcher,
                guard.decisions(),
                metrics,
                heartbeats::nextReport,
                this::onCommand);
        roleHook = options.roleHook().map(hook -> new RoleHookRunner(vertx, hook, options.name(), this::groupName));
        lastState = node.state();
        return startHealthServer()
                .compose(served -> guard.start(transport, identity))
                .compose(guarding -> options.group().isPresent() ? Future.<Void>succeededFuture() : gate.start())
                .onFailure(_ -> guard.stop())
                .onSuccess(listening -> startWork());
    }

    private void startWork() {
        running.add(transport.handleRequests(identity.commandAddress(), executor::receive));
        running.add(transport.subscribe(
                AddressNames.hosts(options.name()), bytes -> addresses.onHosts(ShardHosts.decode(bytes))));
        running.add(transport.handleRequests(AddressNames.frames(options.name()), channel::publish));
        node.start();
        heartbeats.start();
        every(CHECK_INTERVAL_MILLIS, conditions::check);
        every(CHECK_INTERVAL_MILLIS, inherited::checkIfIdle);
        every(LoadReporter.INTERVAL_MILLIS, load::collect);
        if (options.outside().canChange()) {
            every(
                    CHECK_INTERVAL_MILLIS,
                    () -> vertx.executeBlocking(Executors.callable(options.outside()::reload), false));
        }
        options.credentials()
                .map(login -> new PasswordRenewal(vertx, node, login))
                .ifPresent(renewal -> every(CHECK_INTERVAL_MILLIS, renewal::checkPassword));
        options.tls().map(tls -> new CertificateRenewal(vertx, node, tls)).ifPresent(renewal -> {
            long timer = vertx.setPeriodic(CertificateRenewal.CHECK_INTERVAL_MILLIS, tick -> renewal.checkFiles());
            running.add(() -> vertx.cancelTimer(timer));
        });
    }

    private void every(long millis, Runnable task) {
        running.add(PeriodicTimer.startAligned(vertx, millis, task)::stop);
    }

    @Override
    public Future<?> stop() {
        // The agent keeps working until the hook has run, because a virtual IP address may still lead clients here.
        return roleHook.map(hook -> hook.stop().compose(done -> stopComponents()))
                .orElseGet(this::stopComponents);
    }

    private Future<Void> stopComponents() {
        running.forEach(MessageTransport.Registration::cancel);
        heartbeats.stop();
        client.close();
        lostWrites.stop();
        // Closed first, because it would report the stopped components as a lost role.
        Future<Void> healthStopped = health.map(HealthServer::stop).orElse(Future.succeededFuture());
        driver.selected().stop();
        return guard.stop()
                .eventually(conditions::stop)
                .eventually(channel.node()::close)
                .eventually(gate::stop)
                .eventually(acks::stop)
                .eventually(node::stop)
                .eventually(() -> healthStopped)
                .onComplete(_ -> process.remove(options.name()));
    }

    @Override
    public void onStateRead() {
        lastState = node.state();
        int busPort = busPort();
        if (busPort != identity.busPort()) {
            identity = identity(identity.instance(), busPort);
        }
        lastState.nodeState().ifPresent(state -> process.onOffset(options.name(), state.offset()));
        declared.onStateRead(lastState);
        data.onStateRead(lastState);
        guard.onStateRead();
        heartbeats.onStateRead();
        conditions.onStateRead(lastState);
        executor.onStateRead();
        lostWrites.onStateRead(lastState);
        acks.onStateRead(lastState);

        inherited.onStateRead(lastState);
        driver.onState(lastState);
    }

    @Override
    public void onNodeConnected() {
        metrics.recordConnection();
    }

    @Override
    public void onProbeAnswered(long nanos) {
        metrics.recordProbe(nanos);
        load.onReply(nanos);
    }

    @Override
    public boolean isConfirmedPrimary() {
        return guard.decisions().isConfirmedPrimary();
    }

    @Override
    public boolean hasTimerExpired() {
        return guard.decisions().hasTimerExpired();
    }

    private void onCommand(GuardedCommand command) {
        data.onCommand(command);
        inherited.onCommand(command);
        guard.decisions().onCommand(command.command());
    }

    /** Every change of the node's state causes a heartbeat, and the periodic ones reveal an expired lease. */
    private void onHeartbeatSent() {
        metrics.recordHeartbeat();
        addresses.refresh();
        roleHook.ifPresent(hook -> hook.onRole(servingRole()));
    }

    private ServingRole servingRole() {
        return ServingRole.of(
                node.state(), guard.decisions().isLeased() && !guard.decisions().isFenced());
    }

    /** An agent that has had no lease since its start cannot tell a managed primary from an observed one. */
    private Optional<ServingRole> knownRole() {
        boolean pending = !guard.decisions().enforcesLease() && ServingRole.mayBePrimary(node.state());
        return pending ? Optional.empty() : Optional.of(servingRole());
    }

    private String groupName() {
        return driver.selected().groupReport().map(GroupReport::name).orElse("");
    }

    private GuardStatus guardStatus() {
        return guard.guardStatus().withImportPort(gate.port());
    }

    AgentIdentity identity() {
        return identity;
    }

    private Future<Void> startHealthServer() {
        if (options.endpoints().healthPort() == 0) {
            return Future.succeededFuture();
        }
        return Access.open(vertx, options.endpoints().access()).compose(access -> {
            HealthServer server = new HealthServer(
                    vertx, options.host(), access, this::notReadyReason, this::knownRole, registry::scrape);
            health = Optional.of(server);
            return server.start(options.endpoints().healthPort());
        });
    }

    private Optional<String> notReadyReason() {
        NodeState state = lastState;
        if (state == null || state.process() != ProcessState.UP) {
            return Optional.of("the node at " + options.redis() + " is "
                    + (state == null ? ProcessState.UNKNOWN : state.process()));
        }
        return state.problem() == NodeProblem.NONE
                ? Optional.empty()
                : Optional.of("the node at " + options.redis() + " cannot be used: "
                        + state.problem().text());
    }

    private AgentIdentity identity(String instance, int busPort) {
        Announce announce = options.announced();
        return new AgentIdentity(options.name(), instance, options.zone(), announce.host(), announce.port(), busPort);
    }

    /** Returns the bus port to report. The coordinators take 0 to mean a server without cluster mode. */
    private int busPort() {
        if (driver.isStandalone()) {
            return 0;
        }
        int reported =
                node.clusterNodes().map(nodes -> nodes.myself().busPort()).orElse(0);
        return reported > 0 && options.announced().busPort() == 0 ? reported : guessedBusPort();
    }

    private int guessedBusPort() {
        Announce announce = options.announced();
        return announce.busPort() > 0 ? announce.busPort() : Math.min(announce.port() + BUS_PORT_OFFSET, MAX_PORT);
    }
}
