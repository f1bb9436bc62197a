package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.coordinator.api.CoordinatorOperations;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.control.ControlLoop;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The deciding part of a coordinator: the control loop, its shell and what the interfaces ask of it. Create it first, give
 * its {@link #listener()} to the log, then start it. Methods may be called from any thread.
 */
public final class Control implements CoordinatorOperations {
    private final String id;
    private final int level;
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final ControlOptions options;
    private final ControlMetrics metrics;
    private final LeaderDrill leaderDrill;
    private final Inbox inbox = new Inbox();
    private final ClusterLoad load = new ClusterLoad();
    private final OperationEnds ends = new OperationEnds();
    private volatile ClusterState state = ClusterState.initial();
    private volatile ControlVerticle verticle;
    private volatile Supplier<Future<Void>> undeploy = Future::succeededFuture;
    private ConsensusLog log;
    private boolean busShared = true;
    private LeaderCalls calls;
    private LiveProgressCalls liveProgress;
    private Patience patience;

    /**
     * Decides nothing yet.
     *
     * @param id of this coordinator
     * @param level of the records that the log may hold, see {@link io.slotkeeper.core.record.RecordType}
     * @param drills which faults it makes on purpose, or has its agents make, when asked
     */
    public Control(String id, int level, ControlOptions options, DrillPermission drills, MeterRegistry registry) {
        this.id = id;
        this.level = level;
        this.options = options;
        this.leaderDrill = new LeaderDrill(id, () -> coordinators().size(), drills);
        this.metrics = new ControlMetrics(registry);
    }

    /** Hears the log, from its very first word. */
    public ConsensusLog.Listener listener() {
        return new LogEvents(inbox, this::heard);
    }

    /** What is replayed at the start comes before this coordinator leads, and is no news. */
    private void heard(ControlEvent event) {
        verticle.step(event);
        if (verticle.leading() || !busShared) {
            ends.heard(event);
        }
        if (verticle.leading()
                && event instanceof ControlEvent.RecordApplied applied
                && applied.outcome().rejection().isEmpty()) {
            NoteLog.write(applied.record(), applied.outcome().state());
        }
    }

    /** Begins to decide. */
    public Future<Void> start(ClusterBus bus, ConsensusLog consensus, SlotMapPublisher publisher) {
        log = consensus;
        busShared = bus.isEventBusShared();
        patience = new Patience(bus.vertx());
        calls = new LeaderCalls(bus.lines(), new AppliedPosition(() -> state.nextSequence(), patience));
        liveProgress = new LiveProgressCalls(bus.lines());
        ControlPorts ports = new ControlPorts(
                id, this::coordinators, level, bus.lines(), inbox, consensus, publisher, next -> state = next);
        verticle = new ControlVerticle(new ControlLoop(options), ports, leaderDrill, metrics, load);
        bus.onLeft(this::memberLeft);
        coordinators().forEach(peer -> watch(bus, peer));
        bus.onJoined(member -> {
            if (member.role() == BusMember.Role.COORDINATOR) {
                watch(bus, member.name());
            }
        });
        // What follows the start belongs on the process's event loops.
        return Future.fromCompletionStage(
                        bus.carrier().deployVerticle(verticle).toCompletionStage(),
                        bus.vertx().getOrCreateContext())
                .onSuccess(deployment -> {
                    undeploy = () -> bus.carrier().undeploy(deployment);
                    calls.serve(id, this::askHere);
                    liveProgress.serve(id, this::liveProgressHere);
                })
                .mapEmpty();
    }

    private Set<String> coordinators() {
        return log.voters().stream().map(Voter::id).collect(Collectors.toSet());
    }

    /** Whoever comes back is connected with at once, also one that was not in the group at the start. */
    private void watch(ClusterBus bus, String coordinator) {
        if (!coordinator.equals(id) && watched.add(coordinator)) {
            bus.lines().watch(AddressNames.term(coordinator), () -> log.reconnect(coordinator));
        }
    }

    /** Takes nothing in any more. To be called before the event bus is closed. */
    public Future<Void> stop() {
        inbox.close();
        return undeploy.get();
    }

    private void memberLeft(BusMember member) {
        if (member.role() == BusMember.Role.AGENT) {
            inbox.put(() -> verticle.step(new ControlEvent.AgentDeparted(member.name())));
        }
    }

    /** A version of the slot map has reached its subscribers. */
    public void published(long version, long micros) {
        inbox.put(() -> verticle.published(version, micros));
    }

    /** Whether what is published now is news of this coordinator's own term, and no replay of the log. */
    public boolean leads() {
        return verticle.leading();
    }

    /** Whether agents are at work on its orders. Only after the start. */
    public boolean isOrdering() {
        return verticle.isOrdering();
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
    public ClusterLoad load() {
        return load;
    }

    @Override
    public Future<Optional<LiveProgress>> liveProgress() {
        boolean ask = !log.isLeader() && state.operations().current().isPresent();
        return leader().filter(leader -> ask && !leader.equals(id))
                .map(leader -> liveProgress.ask(leader).recover(silence -> liveProgressHere()))
                .orElseGet(this::liveProgressHere);
    }

    private Future<Optional<LiveProgress>> liveProgressHere() {
        return onLoop(() -> Future.succeededFuture(verticle.progress()));
    }

    @Override
    public void onOperationEnded(Consumer<Operation> listener) {
        ends.listen(listener);
    }

    /** A drill is not repeated for a leader that is being elected: the cluster is not healthy then. */
    @Override
    @SuppressWarnings("unchecked") // what comes of a request, and a refusal, are results of its kind
    public <A extends Result> Future<A> ask(Request<A> request) {
        return (Future<A>)
                (request instanceof DrillRequest
                        ? atLeader(request)
                        : patience.until(() -> atLeader(request), Control::lacksLeader));
    }

    /** Nothing was done, and the next leader may be there in a moment. */
    private static boolean lacksLeader(Result result) {
        return result instanceof Result.Refused refused && refused.code() == RefusalCode.NOT_LEADER;
    }

    private Future<Result> atLeader(Request<?> request) {
        Optional<String> leader = leader();
        if (log.isLeader() || leader.filter(id::equals).isPresent()) {
            return askHere(request);
        }
        return leader.map(other -> calls.forward(other, request))
                .orElseGet(() -> Future.succeededFuture(new Result.Refused(
                        RefusalCode.NOT_LEADER, "the coordinators have no leader at the moment; try again")));
    }

    private Future<Result> askHere(Request<?> request) {
        return (request instanceof DrillRequest drill ? leaderDrill.refusal(drill) : Optional.<Result>empty())
                .map(Future::succeededFuture)
                .orElseGet(() -> onLoop(() -> verticle.ask(request)));
    }

    /** Runs on the control loop's context, and completes on the caller's when it has one. */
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
        return log.leader();
    }
}
