package io.slotkeeper.coordinator;

import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.bus.BuildInfo;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.coordinator.api.ApiServices;
import io.slotkeeper.coordinator.api.EventBusApi;
import io.slotkeeper.coordinator.api.HttpApi;
import io.slotkeeper.coordinator.api.TcpBridge;
import io.slotkeeper.coordinator.api.WaitingApi;
import io.slotkeeper.coordinator.consensus.Admission;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.ConsensusOptions;
import io.slotkeeper.coordinator.consensus.DataDirectory;
import io.slotkeeper.coordinator.consensus.RatisConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.control.Control;
import io.slotkeeper.coordinator.group.CoordinatorGroup;
import io.slotkeeper.coordinator.group.GroupReconfigurer;
import io.slotkeeper.coordinator.group.GroupView;
import io.slotkeeper.coordinator.group.KnownSeeds;
import io.slotkeeper.coordinator.group.PeerAddresses;
import io.slotkeeper.coordinator.group.PresenceRecorder;
import io.slotkeeper.coordinator.notify.Notifications;
import io.slotkeeper.coordinator.publish.CoordinatorMetrics;
import io.slotkeeper.coordinator.publish.CurrencyCheck;
import io.slotkeeper.coordinator.publish.LeaderlessWatch;
import io.slotkeeper.coordinator.publish.RedisChannel;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.site.SiteLink;
import io.slotkeeper.coordinator.site.StandbyMetrics;
import io.slotkeeper.coordinator.topology.TopologyPort;
import io.slotkeeper.core.map.Node;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the components of one coordinator.
 *
 * <p>The Raft log and the cluster bus start in parallel. In a group of several coordinators, the log opens only after
 * the other coordinators have been queried. The control loop starts next, and the public interfaces start last.
 * Components stop in reverse order, also when a later component fails to start.
 *
 * <p>Methods may be called from any thread.
 */
public final class Coordinator {
    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);
    private static final int HTTP_EVENT_LOOPS = 2;
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long CATCH_UP_POLL_MILLIS = 20;
    private static final long PRUNE_MEMBERS_MILLIS = 60_000;
    /** The name of a Raft group that has a single coordinator. Larger groups generate a random name. */
    private static final String SINGLE_GROUP_NAME = "slotkeeper";

    private final CoordinatorOptions options;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    /** The actions that stop the started components, newest first. */
    private final Deque<Supplier<Future<Void>>> stops = new ConcurrentLinkedDeque<>();

    private final Promise<Void> cancelled = Promise.promise();
    private final Control control;
    private final boolean alone;
    private final GroupView view = new GroupView(List.of());
    private final Promise<String> removed = Promise.promise();
    private ConsensusLog log;
    private Access access;
    private Optional<WaitingApi> waiting = Optional.empty();
    private HttpApi http;

    private Coordinator(CoordinatorOptions options) {
        this.options = options;
        // The group may have grown or shrunk since --peers was configured, so the data directory takes precedence.
        this.alone = DataDirectory.groupSize(options.dataDir())
                        .orElse(options.peers().size())
                == 1;
        this.control = new Control(options.id(), options.zone(), options.control(), options.drills(), registry);
        BuildInfo.current().bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
    }

    /**
     * A handle for a coordinator that is starting.
     *
     * @param future completes when the coordinator's interfaces are listening. Fails if a port is in use, the data
     *     directory is unusable, or the cluster cannot be joined. All components are stopped in that case, and the
     *     exception message names the remedy
     * @param cancel cancels the wait for the other coordinators, so that the future completes or fails soon. May be
     *     called from any thread, also after the start has completed
     */
    public record Start(Future<Coordinator> future, Runnable cancel) {}

    /** Starts a coordinator. */
    public static Start starting(CoordinatorOptions options) {
        Coordinator coordinator = new Coordinator(options);
        Future<Coordinator> started = coordinator
                .startParts()
                .map(coordinator)
                .recover(failure -> coordinator.stop().transform(stopped -> Future.failedFuture(failure)));
        return new Start(started, coordinator.cancelled::tryComplete);
    }

    private Future<Void> startParts() {
        options.identity().ifPresent(this::watchCertificates);
        Future<ClusterBus> joining = HazelcastBus.start(busOptions()).onSuccess(bus -> stops.push(bus::close));
        boolean bootstrapsAlone =
                alone && DataDirectory.groupSize(options.dataDir()).isEmpty();
        WarmUp warmUp = WarmUp.start(options.control().warmUpRounds(), bootstrapsAlone);
        Future<ClusterBus> ready = Future.join(joining, warmUp.beforeServing())
                .compose(v -> Access.open(joining.result().vertx(), options.access()))
                .onSuccess(opened -> {
                    access = opened;
                    onStop(opened::close);
                })
                .map(v -> joining.result());
        Future<Void> started = alone ? startAlone(ready) : ready.compose(this::startInGroup);
        return started.onSuccess(v -> warmUp.finish(joining.result().vertx(), control::hasCommandsInFlight));
    }

    private void watchCertificates(ClusterIdentity identity) {
        identity.watch();
        identity.registerMetrics(registry);
        onStop(identity::close);
    }

    private Future<Void> startAlone(Future<ClusterBus> ready) {
        Future<ConsensusLog> opening = open(Admission.alone(SINGLE_GROUP_NAME));
        return Future.join(opening, ready).compose(v -> {
            createGroup(ready.result()).openedAlone(opening.result());
            return serve(opening.result(), ready.result());
        });
    }

    private CoordinatorGroup createGroup(ClusterBus bus) {
        CoordinatorGroup group = new CoordinatorGroup(bus, options.id(), options.peers(), options.replacement());
        group.removed().onSuccess(removed::tryComplete);
        return group;
    }

    /**
     * Starts the bus first and the log second, because a coordinator must not vote before it has queried the others.
     */
    private Future<Void> startInGroup(ClusterBus bus) {
        CoordinatorGroup group = createGroup(bus);
        cancelled.future().onSuccess(v -> group.cancel());
        return startWaitingApi(bus.vertx(), group)
                .compose(v -> open(group))
                .compose(opened -> {
                    group.opened(opened);
                    return opened.isJoining()
                            ? Blocking.run("rejoin", () -> group.rejoin(opened)).map(opened)
                            : Future.succeededFuture(opened);
                })
                .compose(opened -> serve(opened, bus));
    }

    /**
     * Starts a temporary HTTP server that reports what this coordinator is waiting for. The other coordinators may
     * start late or never. The server is skipped for an ephemeral port, which no client could know.
     */
    private Future<Void> startWaitingApi(Vertx vertx, CoordinatorGroup group) {
        if (options.httpPort() == 0) {
            return Future.succeededFuture();
        }
        Supplier<String> text = () -> "coordinator " + options.id() + " is not ready yet: " + group.waitingFor();
        return WaitingApi.start(vertx, access, options.host(), options.httpPort(), text)
                .onSuccess(api -> {
                    waiting = Optional.of(api);
                    stops.push(api::close);
                })
                .mapEmpty();
    }

    private Future<ConsensusLog> open(Admission admission) {
        return RatisConsensusLog.start(consensusOptions(), admission, control.listener())
                .onSuccess(this::logStarted);
    }

    private void logStarted(ConsensusLog started) {
        log = started;
        // Closing blocks, so it must run neither on the log's own thread nor on an event loop.
        stops.push(() -> Blocking.run("close-log", started::close));
    }

    private Future<Void> serve(ConsensusLog consensus, ClusterBus bus) {
        Vertx vertx = bus.vertx();
        CoordinatorMetrics metrics = new CoordinatorMetrics(registry);
        SlotMapPublisher publisher = new SlotMapPublisher(
                vertx.eventBus(), bus.isEventBusShared(), control::isLeader, metrics, control::published);
        CurrencyCheck currency = CurrencyCheck.serve(vertx, options.id(), bus.transport(), consensus, publisher);
        publisher.addChannel(new RedisChannel(
                bus.controlVertx(), bus.transport(), publisher::current, control::isLeader, metrics)::published);
        EventBusApi busApi = new EventBusApi(vertx, bus.isEventBusShared(), control, publisher);
        stops.push(control::stop);
        Notifications notifications = new Notifications(
                options.notifications(), consensus::state, control::isLeader, registry, Notifications.BACKOFF_MILLIS);
        onStop(notifications::close);
        KnownSeeds.saveOnJoin(bus, options.dataDir());
        control.members().follow(bus.membership(), self());
        every(vertx, PRUNE_MEMBERS_MILLIS, this::pruneMembers);
        GroupReconfigurer reconfigurer = new GroupReconfigurer(options.id(), bus, consensus);
        Future<Void> controlStarted = control.start(bus, consensus, publisher);
        SiteLink sites = control.sites();
        sites.start(publisher::setLeaderContact);
        onStop(sites::stop);
        // A standby's log proves nothing about the active group's.
        publisher.checkCurrencyWith(() -> currency.isCurrent().map(current -> current && sites.isActive()));
        return controlStarted
                .onSuccess(_ -> {
                    StandbyMetrics standby = new StandbyMetrics(registry);
                    every(vertx, StandbyMetrics.INTERVAL_MILLIS, () -> standby.sample(control, sites));
                    notifications.start();
                    onStop(LeaderlessWatch.start(vertx, publisher, control::overview));
                })
                .compose(v -> catchUp(
                        vertx,
                        alone
                                ? () -> control.isLeader() || (consensus.isLeader() && !sites.isActive())
                                : consensus::hasCaughtUp))
                .compose(v -> waiting.map(WaitingApi::close).orElseGet(Future::succeededFuture))
                .compose(v -> HttpApi.start(
                        vertx,
                        new ApiServices(
                                control,
                                publisher,
                                registry,
                                access,
                                view,
                                reconfigurer,
                                control.members(),
                                sites,
                                options.clusterName()),
                        options.host(),
                        options.httpPort(),
                        HTTP_EVENT_LOOPS))
                .compose(api -> {
                    http = api;
                    stops.push(api::close);
                    PeerAddresses peerAddresses = view.start(bus, consensus, httpPort());
                    onStop(peerAddresses::stop);
                    PresenceRecorder presence = new PresenceRecorder(control::submit);
                    every(
                            vertx,
                            PresenceRecorder.INTERVAL_MILLIS,
                            () -> presence.check(view.members(), control.isLeader()));
                    return busApi.start();
                })
                .compose(v -> startBridge(vertx, publisher))
                .compose(v -> startTopologyPort(bus, publisher))
                .onSuccess(v -> LOG.info(
                        "Coordinator {} is listening at {}://{}:{}.",
                        options.id(),
                        access.isEncrypted() ? "https" : "http",
                        options.host(),
                        httpPort()));
    }

    private void pruneMembers() {
        Set<String> agents =
                log.state().nodes().values().stream().map(Node::agent).collect(Collectors.toSet());
        control.members().retain(agents, log.voters().stream().map(Voter::id).collect(Collectors.toSet()));
    }

    private BusMember self() {
        return new BusMember(options.id(), BusMember.Role.COORDINATOR, options.zone());
    }

    private static boolean isLocal(String host) {
        return host.startsWith("127.") || host.equals("localhost") || host.equals("::1");
    }

    /**
     * Delays serving until this coordinator has caught up with the leader. Otherwise a client that switches over from
     * another coordinator could see the slot map go back to an older version.
     *
     * <p>The wait has a deadline, because there may be no leader. The deadline is generous, because a leader can take
     * several seconds to reconnect to a restarted follower (more than three on a busy machine). A single coordinator
     * has applied its whole log as soon as it is the leader.
     */
    private Future<Void> catchUp(Vertx vertx, BooleanSupplier hasCaughtUp) {
        Promise<Void> caughtUp = Promise.promise();
        long deadline = System.nanoTime() + CATCH_UP_NANOS;
        vertx.setPeriodic(CATCH_UP_POLL_MILLIS, timer -> {
            boolean timedOut = System.nanoTime() - deadline > 0;
            if (hasCaughtUp.getAsBoolean() || timedOut) {
                vertx.cancelTimer(timer);
                if (timedOut) {
                    LOG.warn(
                            "Coordinator {} has not caught up with a leader, and starts serving requests anyway.",
                            options.id());
                }
                caughtUp.complete();
            }
        });
        return caughtUp.future();
    }

    private Future<Void> startBridge(Vertx vertx, SlotMapPublisher publisher) {
        return options.bridgePort() == 0
                ? Future.succeededFuture()
                : TcpBridge.start(vertx, options.host(), options.bridgePort(), access, publisher)
                        .onSuccess(bridge -> stops.push(bridge::close))
                        .mapEmpty();
    }

    private Future<Void> startTopologyPort(ClusterBus bus, SlotMapPublisher publisher) {
        var sources = new TopologyPort.Sources(control, publisher, bus.transport(), advertisedHost());
        return TopologyPort.start(
                        bus.vertx(), options.host(), options.topology().withApiAccess(options.access()), sources)
                .onSuccess(port -> stops.push(port::close))
                .mapEmpty();
    }

    /** Returns the host at which the other coordinators reach this one. The host may be a DNS name. */
    private String advertisedHost() {
        return Voter.hostOf(options.peers().get(options.id())).replaceAll("[\\[\\]]", "");
    }

    private ConsensusOptions consensusOptions() {
        return new ConsensusOptions(
                options.id(),
                new TreeMap<>(options.peers()),
                options.dataDir(),
                options.identity(),
                Optional.of(options.host()).filter(host -> !isLocal(host)));
    }

    private BusOptions busOptions() {
        return new BusOptions(
                self(),
                options.host(),
                options.clusterPort(),
                KnownSeeds.mergeWithSaved(options.seeds(), options.dataDir()),
                Optional.of(registry),
                options.eventBusPort(),
                options.identity());
    }

    private void onStop(Runnable stop) {
        stops.push(() -> {
            stop.run();
            return Future.succeededFuture();
        });
    }

    private void every(Vertx vertx, long millis, Runnable task) {
        long timer = vertx.setPeriodic(millis, _ -> task.run());
        onStop(() -> vertx.cancelTimer(timer));
    }

    /**
     * Transfers the leadership, then stops all components in reverse start order. If a component fails to stop, the
     * remaining components are still stopped, and the returned future fails.
     */
    public synchronized Future<Void> stop() {
        Future<Void> stopped = log == null
                ? Future.succeededFuture()
                : Blocking.call("hand-over", log::transferLeadership).mapEmpty();
        while (!stops.isEmpty()) {
            Supplier<Future<Void>> next = stops.pop();
            stopped = stopped.transform(before -> next.get()
                    .compose(_ -> before.succeeded() ? Future.succeededFuture() : Future.failedFuture(before.cause())));
        }
        return stopped;
    }

    /** Returns the port of the REST and WebSocket interface. */
    public int httpPort() {
        return http.port();
    }

    /**
     * Returns a stage that completes with a message for the operator when this coordinator has failed and must be
     * stopped.
     */
    public CompletionStage<String> failed() {
        return log.failed().thenApply(reason -> "Coordinator " + options.id() + " cannot continue: " + reason + ".");
    }

    /**
     * Returns a future that completes with a message for the operator when this coordinator has been removed from its
     * group and must be stopped.
     */
    public Future<String> removed() {
        return removed.future();
    }
}
