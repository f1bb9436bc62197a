package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.coordinator.api.CoordinatorOperations;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.coordinator.membership.MemberStates;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.coordinator.site.SiteLink;
import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The decision-making component of a coordinator. It runs the control loop and implements the operations that the
 * public interfaces call.
 *
 * <p>Create the instance first, pass its {@link #listener()} to the log, and then start it. Methods may be called from
 * any thread.
 */
public final class Control implements CoordinatorOperations {
    private final String id;
    private final String site;
    private final ActiveOnly logEvents;
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final ControlOptions options;
    private final ControlMetrics metrics;
    private final LeaderDrill leaderDrill;
    private final MemberStates members;
    private final Inbox inbox = new Inbox();
    private final ClusterLoad load = new ClusterLoad();
    private final List<Consumer<Operation>> endListeners = new CopyOnWriteArrayList<>();
    private volatile ClusterState state = ClusterState.initial();
    private volatile ControlVerticle verticle;
    private volatile Supplier<Future<Void>> undeploy = Future::succeededFuture;
    private ConsensusLog log;
    private SiteLink sites;
    private boolean busShared = true;
    private LeaderForwarder forwarder;
    private DiagnosisCalls diagnoses;

    /**
     * Creates the component without starting the control loop.
     *
     * @param id the ID of this coordinator
     * @param site the zone of its group if that is in the second site, and else empty
     * @param drills the faults that this coordinator or its agents may inject on request
     */
    public Control(String id, String site, ControlOptions options, DrillPermission drills, MeterRegistry registry) {
        this.site = site;
        this.logEvents = new ActiveOnly(!site.isEmpty(), this::onLogEvent);
        this.id = id;
        this.options = options;
        this.leaderDrill = new LeaderDrill(id, this::voterCount, drills);
        this.metrics = new ControlMetrics(registry);
        this.members = new MemberStates(registry);
    }

    /** Returns the members' states, which learn from heartbeats in which member each agent runs. */
    public MemberStates members() {
        return members;
    }

    /** Returns the listener for the log. It buffers events that arrive before the start. */
    public Consumer<ControlEvent> listener() {
        return event -> inbox.put(() -> logEvents.accept(event));
    }

    /**
     * Processes an event of the log. Records replayed at startup arrive before this coordinator is the leader, and are
     * not logged again.
     */
    private void onLogEvent(ControlEvent event) {
        verticle.step(event);
        if (event instanceof ControlEvent.RecordApplied applied
                && applied.outcome().rejection().isEmpty()) {
            ClusterState after = applied.outcome().state();
            if ((verticle.leading() || !busShared) && applied.record() instanceof OperationChanged changed) {
                after.operations()
                        .find(changed.id())
                        .filter(operation -> !operation.isLive())
                        .ifPresent(ended -> endListeners.forEach(listener -> listener.accept(ended)));
            }
            if (verticle.leading()) {
                ControlEventLogger.write(applied.record(), after);
            }
        }
    }

    /** Starts the control loop. */
    public Future<Void> start(ClusterBus bus, ConsensusLog consensus, SlotMapPublisher publisher) {
        log = consensus;
        sites = new SiteLink(id, site, consensus, bus, logEvents::roleIn);
        busShared = bus.isEventBusShared();
        forwarder = new LeaderForwarder(bus.vertx(), bus.transport(), () -> state.nextSequence());
        diagnoses = new DiagnosisCalls(bus.transport());
        ControlPorts ports = new ControlPorts(id, bus.transport(), inbox, consensus, publisher, next -> state = next);
        verticle = new ControlVerticle(new ControlLoop(options), ports, leaderDrill, metrics, load, members);
        bus.membership().onLeft(this::memberLeft);
        ports.others().forEach(peer -> watch(bus, peer));
        bus.membership().onJoined(member -> {
            if (member.role() == BusMember.Role.COORDINATOR) {
                watch(bus, member.name());
            }
        });
        // Complete on the process's regular event loops, where the rest of the startup must run.
        return Future.fromCompletionStage(
                        bus.controlVertx().deployVerticle(verticle).toCompletionStage(),
                        bus.vertx().getOrCreateContext())
                .onSuccess(deployment -> {
                    undeploy = () -> bus.controlVertx().undeploy(deployment);
                    forwarder.serve(id, this::submitLocally);
                    forwarder.serveProgress(id, this::localProgress);
                    diagnoses.serve(id, this::overview);
                })
                .mapEmpty();
    }

    /** Returns the link to the other site. Call it only after the start. */
    public SiteLink sites() {
        return sites;
    }

    @Override
    public int voterCount() {
        return log.voters().size();
    }

    /**
     * Reconnects immediately whenever the coordinator becomes reachable again. This also covers coordinators that
     * joined the group after the start.
     */
    private void watch(ClusterBus bus, String coordinator) {
        if (!coordinator.equals(id) && watched.add(coordinator)) {
            bus.transport().onReachable(AddressNames.term(coordinator), () -> log.reconnect(coordinator));
        }
    }

    /** Stops processing events. Must be called before the event bus is closed. */
    public Future<Void> stop() {
        inbox.close();
        return undeploy.get();
    }

    private void memberLeft(BusMember member) {
        if (member.role() == BusMember.Role.AGENT) {
            inbox.put(() -> members.agentsIn(member.name())
                    .forEach(agent -> verticle.step(new ControlEvent.AgentDeparted(agent))));
        }
    }

    /** Records that a version of the slot map has been sent to all subscribers. */
    public void published(long version, long micros) {
        inbox.put(() -> verticle.published(version, micros));
    }

    /**
     * Returns whether the control loop is the leader. If so, published changes belong to its own term and are not a
     * replay of the log.
     */
    public boolean isLeader() {
        return verticle.leading();
    }

    /** Returns whether agents are executing commands of this coordinator. Call it only after the start. */
    public boolean hasCommandsInFlight() {
        return verticle.hasCommandsInFlight();
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public Future<ClusterOverview> overview() {
        return onLoop(() -> Future.succeededFuture(verticle.overview()));
    }

    @Override
    public Future<ClusterOverview> status() {
        return overview()
                .compose(own -> leader().filter(leader -> !leader.equals(id))
                        .map(leader -> diagnoses.ask(leader, own).otherwise(own))
                        .orElseGet(() -> Future.succeededFuture(own)));
    }

    @Override
    public ClusterLoad load() {
        return load;
    }

    @Override
    public Future<Optional<LiveProgress>> liveProgress() {
        boolean ask = !isLeader() && state.operations().current().isPresent();
        return leader().filter(leader -> ask && !leader.equals(id))
                .map(leader -> forwarder.askProgress(leader).recover(failure -> localProgress()))
                .orElseGet(this::localProgress);
    }

    private Future<Optional<LiveProgress>> localProgress() {
        return onLoop(() -> Future.succeededFuture(verticle.progress()));
    }

    @Override
    public void onOperationEnded(Consumer<Operation> listener) {
        endListeners.add(listener);
    }

    /** Retries during a leader election, except for drills: the cluster is not healthy during an election. */
    @Override
    @SuppressWarnings("unchecked") // the result of a request and a refusal both have the request's result type
    public <A extends Result> Future<A> submit(Request<A> request) {
        return (Future<A>)
                (request instanceof DrillRequest
                        ? submitToLeader(request)
                        : forwarder.retry(() -> submitToLeader(request), Control::lacksLeader));
    }

    /** Returns whether the request was refused for lack of a leader. Nothing was done then, so a retry is safe. */
    private static boolean lacksLeader(Result result) {
        return result instanceof Result.Refused refused && refused.code() == RefusalCode.NOT_LEADER;
    }

    private Future<Result> submitToLeader(Request<?> request) {
        Optional<String> leader = leader();
        if ((log.isLeader() && sites.isActive()) || leader.filter(id::equals).isPresent()) {
            return submitLocally(request);
        }
        return leader.map(other -> forwarder.forward(other, request))
                .orElseGet(() -> Future.succeededFuture(new Result.Refused(
                        RefusalCode.NOT_LEADER, "the coordinators have no leader at the moment; try again")));
    }

    private Future<Result> submitLocally(Request<?> request) {
        return (request instanceof DrillRequest drill ? leaderDrill.refusal(drill) : Optional.<Result>empty())
                .map(Future::succeededFuture)
                .orElseGet(() -> onLoop(() -> verticle.submit(request)));
    }

    /** Runs work on the control loop's context. The future completes on the caller's context, if the caller has one. */
    private <T> Future<T> onLoop(Supplier<Future<T>> work) {
        Promise<T> promise = Promise.promise();
        Context caller = Vertx.currentContext();
        inbox.put(() -> Future.succeededFuture().compose(v -> work.get()).onComplete(result -> {
            if (caller == null) {
                promise.handle(result);
            } else {
                caller.runOnContext(v -> promise.handle(result));
            }
        }));
        return promise.future();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public Optional<String> leader() {
        return sites.isActive() ? log.leader() : sites.activeLeaderElsewhere();
    }
}
