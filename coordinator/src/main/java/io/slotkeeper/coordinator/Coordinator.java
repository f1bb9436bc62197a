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
import io.slotkeeper.coordinator.api.HttpApiOptions;
import io.slotkeeper.coordinator.api.TcpBridge;
import io.slotkeeper.coordinator.api.WaitingApi;
import io.slotkeeper.coordinator.consensus.Admission;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.ConsensusOptions;
import io.slotkeeper.coordinator.consensus.KnownGroup;
import io.slotkeeper.coordinator.consensus.RatisConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.control.Control;
import io.slotkeeper.coordinator.group.CoordinatorGroup;
import io.slotkeeper.coordinator.group.Enrolment;
import io.slotkeeper.coordinator.group.GroupView;
import io.slotkeeper.coordinator.group.KnownSeeds;
import io.slotkeeper.coordinator.group.Neighbours;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.coordinator.notify.Notifications;
import io.slotkeeper.coordinator.publish.CoordinatorMetrics;
import io.slotkeeper.coordinator.publish.RedisChannel;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.topology.TopologyPort;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One coordinator: the log and the bus start side by side (in a group, the log waits until the others were asked), then the control
 * loop, then the interfaces. What was started is stopped in reverse order, also when a later part fails to start.
 *
 * <p>Methods may be called from any thread.
 */
public final class Coordinator {
    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);
    private static final int HTTP_EVENT_LOOPS = 2;
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long CATCH_UP_POLL_MILLIS = 20;
    private static final long PRUNE_MEMBERS_MILLIS = 60_000;
    /** Name of a Raft group of one; larger ones draw theirs. */
    private static final String GROUP = "slotkeeper";

    private final CoordinatorOptions options;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final StartedParts parts = new StartedParts();
    private final Promise<Void> cancelled = Promise.promise();
    private final Control control;
    private final boolean alone;
    private final GroupView view = new GroupView(List.of());
    private final Promise<String> dismissed = Promise.promise();
    private ConsensusLog log;
    private Access access;
    private Optional<WaitingApi> waiting = Optional.empty();
    private HttpApi http;

    private Coordinator(CoordinatorOptions options) {
        this.options = options;
        // A group may have grown or shrunk since somebody wrote down how to start this one.
        this.alone = KnownGroup.size(options.dataDir()).orElse(options.peers().size()) == 1;
        this.control = new Control(
                options.id(),
                options.keepWayBack() ? FeatureLevel.ROLLBACK : FeatureLevel.LATEST,
                options.control(),
                options.drills(),
                registry);
        BuildInfo.current().bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
    }

    /**
     * A coordinator that is being started.
     *
     * @param future completes when its interfaces listen. Fails, with everything stopped again, when a port is taken, the data
     *     directory cannot be used, or the cluster cannot be joined; the exception names the remedy
     * @param giveUp ends its waiting for the others of its group, so that the future completes or fails soon; may be called
     *     from any thread, also later
     */
    public record Start(Future<Coordinator> future, Runnable giveUp) {}

    /** Starts a coordinator. */
    public static Start starting(CoordinatorOptions options) {
        Coordinator coordinator = new Coordinator(options);
        Future<Coordinator> started = coordinator.startParts().map(coordinator).recover(failure -> coordinator
                .stop()
                .transform(stopped -> Future.failedFuture(failure)));
        return new Start(started, coordinator.cancelled::tryComplete);
    }

    private Future<Void> startParts() {
        options.identity().ifPresent(this::follow);
        Future<ClusterBus> joining = HazelcastBus.start(busOptions()).onSuccess(bus -> parts.add(bus::close));
        boolean foundsAlone = alone && KnownGroup.size(options.dataDir()).isEmpty();
        WarmUp warmUp = WarmUp.begin(options.control().warmUpRounds(), foundsAlone);
        Future<ClusterBus> ready = Future.join(joining, warmUp.beforeServing())
                .compose(v -> Access.open(joining.result().vertx(), options.access()))
                .onSuccess(this::guard)
                .map(v -> joining.result());
        Future<Void> started = alone ? startAlone(ready) : ready.compose(this::startInGroup);
        return started.onSuccess(v -> warmUp.finish(joining.result().vertx(), control::isOrdering));
    }

    private void follow(ClusterIdentity identity) {
        identity.watch();
        identity.measure(registry);
        parts.addImmediate(identity::close);
    }

    private Future<Void> startAlone(Future<ClusterBus> ready) {
        Future<ConsensusLog> opening = open(Admission.alone(GROUP));
        return Future.join(opening, ready).compose(v -> {
            among(ready.result()).openedAlone(opening.result());
            return serve(opening.result(), ready.result());
        });
    }

    private CoordinatorGroup among(ClusterBus bus) {
        CoordinatorGroup group = new CoordinatorGroup(bus, options.id(), options.peers(), options.replacement());
        group.dismissed().onSuccess(dismissed::tryComplete);
        return group;
    }

    /** One after the other: nobody votes before the others were asked. */
    private Future<Void> startInGroup(ClusterBus bus) {
        CoordinatorGroup group = among(bus);
        cancelled.future().onSuccess(v -> group.cancel());
        return answerMeanwhile(bus.vertx(), group)
                .compose(v -> open(group))
                .compose(opened -> {
                    group.opened(opened);
                    return opened.replacing()
                            ? Blocking.call("rejoin", () -> {
                                group.rejoin(opened);
                                return opened;
                            })
                            : Future.succeededFuture(opened);
                })
                .compose(opened -> serve(opened, bus));
    }

    /** Others may take long to come, or never do: whoever asks is told so. At a port that is drawn nobody could ask. */
    private Future<Void> answerMeanwhile(Vertx vertx, CoordinatorGroup group) {
        if (options.httpPort() == 0) {
            return Future.succeededFuture();
        }
        Supplier<String> text = () -> "coordinator " + options.id() + " does not serve yet: " + group.waitingFor();
        return WaitingApi.start(vertx, access, options.host(), options.httpPort(), text)
                .onSuccess(api -> {
                    waiting = Optional.of(api);
                    parts.add(api::close);
                })
                .mapEmpty();
    }

    private Future<ConsensusLog> open(Admission admission) {
        return RatisConsensusLog.start(consensusOptions(), admission, control.listener())
                .onSuccess(this::logStarted);
    }

    private void logStarted(ConsensusLog started) {
        log = started;
        // Closing blocks; the log's own thread must not wait for itself, nor may an event loop.
        parts.add(() -> Blocking.call("close-log", () -> {
            started.close();
            return null;
        }));
    }

    private Future<Void> serve(ConsensusLog consensus, ClusterBus bus) {
        Vertx vertx = bus.vertx();
        SlotMapPublisher publisher = new SlotMapPublisher(
                vertx.eventBus(),
                bus.isEventBusShared(),
                control::leads,
                new CoordinatorMetrics(registry),
                control::published);
        consensus.watchContact(publisher::inTouch);
        publisher.add(new RedisChannel(bus.carrier(), bus.lines(), publisher::current)::published);
        EventBusApi busApi = new EventBusApi(vertx, bus.isEventBusShared(), control, publisher);
        parts.add(control::stop);
        Notifications notifications =
                new Notifications(options.notifications(), consensus::state, control::leads, registry);
        parts.addImmediate(notifications::close);
        KnownSeeds.keep(bus, options.dataDir());
        MemberStates memberStates = trackMembers(bus, consensus);
        Enrolment enrolment = new Enrolment(options.id(), bus, consensus);
        return control.start(bus, consensus, publisher)
                .onSuccess(started -> notifications.start())
                .compose(v -> catchUp(vertx, alone ? control::leads : consensus::caughtUp))
                .compose(v -> waiting.map(WaitingApi::close).orElseGet(Future::succeededFuture))
                .compose(v -> HttpApi.start(
                        vertx,
                        new ApiServices(control, publisher, registry, access, view, enrolment, memberStates),
                        new HttpApiOptions(options.host(), options.httpPort(), HTTP_EVENT_LOOPS)))
                .compose(api -> {
                    http = api;
                    parts.add(api::close);
                    Neighbours neighbours = view.start(bus, consensus, httpPort());
                    parts.addImmediate(neighbours::stop);
                    return busApi.start();
                })
                .compose(v -> startBridge(vertx))
                .compose(v -> startTopologyPort(bus, publisher))
                .onSuccess(v -> LOG.info(
                        "Coordinator {} serves at {}://{}:{}.",
                        options.id(),
                        access.isEncrypted() ? "https" : "http",
                        options.host(),
                        httpPort()));
    }

    private MemberStates trackMembers(ClusterBus bus, ConsensusLog consensus) {
        MemberStates states = new MemberStates(registry);
        states.follow(bus, self());
        long timer = bus.vertx()
                .setPeriodic(
                        PRUNE_MEMBERS_MILLIS,
                        due -> states.retain(
                                consensus.state().nodes().values().stream()
                                        .map(Node::agent)
                                        .collect(Collectors.toSet()),
                                consensus.voters().stream().map(Voter::id).collect(Collectors.toSet())));
        parts.addImmediate(() -> bus.vertx().cancelTimer(timer));
        return states;
    }

    private BusMember self() {
        return new BusMember(options.id(), BusMember.Role.COORDINATOR, options.zone());
    }

    private void guard(Access opened) {
        access = opened;
        if (options.identity().isEmpty() && !isLocal(options.host())) {
            LOG.warn(
                    "Whoever reaches {} may give orders to agents and coordinators: they know each other by no certificate."
                            + " Make some by `slotkeeper certs`, and name them by --cluster-ca-file, --cluster-cert-file and"
                            + " --cluster-key-file.",
                    options.host());
        }
        if (!opened.isGuarded() && !isLocal(options.host())) {
            LOG.warn(
                    "Whoever reaches {} may change the cluster: REST wants no token. Name a file by --api-tokens-file.",
                    options.host());
        }
        parts.addImmediate(opened::close);
    }

    private static boolean isLocal(String host) {
        return host.startsWith("127.") || host.equals("localhost") || host.equals("::1");
    }

    /**
     * Serves nobody before this coordinator knows what its leader knows: the map must not go back in the eyes of those who
     * come from another one. Without a leader there is nothing to wait for; but a leader may take some seconds to find one that
     * comes back, on a busy machine more than three. One that is alone has taken its whole log in when it leads.
     */
    private Future<Void> catchUp(Vertx vertx, BooleanSupplier knowsAll) {
        Promise<Void> caughtUp = Promise.promise();
        long deadline = System.nanoTime() + CATCH_UP_NANOS;
        vertx.setPeriodic(CATCH_UP_POLL_MILLIS, timer -> {
            boolean late = System.nanoTime() - deadline > 0;
            if (knowsAll.getAsBoolean() || late) {
                vertx.cancelTimer(timer);
                if (late) {
                    LOG.warn("Coordinator {} serves without having heard of a leader.", options.id());
                }
                caughtUp.complete();
            }
        });
        return caughtUp.future();
    }

    private Future<Void> startBridge(Vertx vertx) {
        return options.bridgePort() == 0
                ? Future.succeededFuture()
                : TcpBridge.start(vertx, options.host(), options.bridgePort(), access)
                        .onSuccess(bridge -> parts.add(bridge::close))
                        .mapEmpty();
    }

    private Future<Void> startTopologyPort(ClusterBus bus, SlotMapPublisher publisher) {
        var sources = new TopologyPort.Sources(control, publisher, bus.lines(), reachedAt());
        return TopologyPort.start(bus.vertx(), options.host(), options.topology(), sources)
                .onSuccess(port -> parts.add(port::close))
                .mapEmpty();
    }

    /** Where the others of the group reach it, which may be by a name. */
    private String reachedAt() {
        String raft = options.peers().get(options.id());
        return raft.substring(0, raft.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
    }

    private ConsensusOptions consensusOptions() {
        return new ConsensusOptions(
                options.id(), new TreeMap<>(options.peers()), options.dataDir(), options.identity());
    }

    private BusOptions busOptions() {
        return new BusOptions(
                self(),
                options.host(),
                options.clusterPort(),
                KnownSeeds.with(options.seeds(), options.dataDir()),
                Optional.of(registry),
                options.eventBusPort(),
                options.identity());
    }

    /**
     * Hands the leadership over, then stops all parts, the last started first; goes on when one fails, and then fails with
     * that.
     */
    public synchronized Future<Void> stop() {
        Future<Void> handedOver = log == null
                ? Future.succeededFuture()
                : Blocking.call("hand-over", log::handOver).mapEmpty();
        return parts.stopAfter(handedOver);
    }

    /** The port of REST and WebSocket. */
    public int httpPort() {
        return http.port();
    }

    /** Completes, with a sentence for the user, when it cannot go on by itself and should be stopped. */
    public CompletionStage<String> ended() {
        return log.failed().thenApply(reason -> "Coordinator " + options.id() + " cannot go on: " + reason + ".");
    }

    /** Completes, with a sentence for the user, when it was taken out of its group and should be stopped. */
    public Future<String> dismissed() {
        return dismissed.future();
    }
}
