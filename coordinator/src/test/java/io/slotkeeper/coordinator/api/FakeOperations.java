package io.slotkeeper.coordinator.api;

import io.slotkeeper.coordinator.load.ClusterLoad;
import io.slotkeeper.coordinator.publish.SlotMapPublisher;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.plan.Placement;
import io.slotkeeper.core.plan.SlotPlanner;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.LostWrites;
import io.slotkeeper.core.protocol.ScanStats;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardsPlanned;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.OperationRecord.OperationThrottled;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A fake coordinator without a log. It applies real records immediately and publishes the resulting changes. */
public class FakeOperations implements CoordinatorOperations {
    final Map<Integer, FakeServers.Condition> serverConditions = new ConcurrentHashMap<>();
    final List<ManagementRequest> managementRequests = new CopyOnWriteArrayList<>();
    final List<MaintenanceRequest> maintenanceRequests = new CopyOnWriteArrayList<>();

    public final List<LostWrites> lostWrites = new CopyOnWriteArrayList<>();
    private final List<ClusterOverview.Pause> pauses = new CopyOnWriteArrayList<>();
    private static final long AT = 1_790_000_000_000L;
    /**
     * The wait reason of the running operation. Only the leader knows it, so the overview omits it, as on a follower.
     */
    static final String LEADER_WAIT_REASON = "the agent of a3 is silent";

    private final List<Consumer<Operation>> endListeners = new CopyOnWriteArrayList<>();
    private final SlotMapPublisher publisher;
    private final ClusterLoad load = new ClusterLoad();
    private volatile ClusterState state = ClusterState.initial();
    private volatile Optional<RuntimeException> failure = Optional.empty();

    public FakeOperations(SlotMapPublisher publisher) {
        this.publisher = publisher;
    }

    /** Returns the groups of this coordinator. */
    public FakeServers servers() {
        return new FakeServers(this);
    }

    @Override
    public int voterCount() {
        return 1;
    }

    /** Applies a record. Records are applied one at a time, as in the real log. */
    public synchronized ApplyOutcome apply(SlotMapRecord record) {
        ApplyOutcome outcome = record.applyTo(state);
        state = outcome.state();
        outcome.delta().ifPresent(delta -> publisher.published(state.map(), delta));
        return outcome;
    }

    /**
     * Forms a cluster with one replica per shard. Map version 1 plans the shards, and each shard adds one version when
     * it is formed.
     */
    public void form(int shards) {
        form(shards, 1);
    }

    /** Forms a cluster with the given number of replicas per shard. */
    public void form(int shards, int replicas) {
        apply(new ClusterInitialized("0123456789abcdef", new ClusterSettings(shards, replicas), AT));
        List<Shard> planned = new ArrayList<>();
        for (int i = 0; i < shards; i++) {
            int first = i * (1 + replicas);
            List<Node> nodes = IntStream.rangeClosed(first, first + replicas)
                    .mapToObj(FakeOperations::node)
                    .toList();
            nodes.forEach(node -> apply(new NodeRegistered(node, AT)));
            planned.add(new Shard(
                    "s" + (i + 1),
                    1,
                    slots(i, shards),
                    ShardState.FORMING,
                    nodes.get(0),
                    nodes.subList(1, nodes.size())));
        }
        apply(new ShardsPlanned(planned, AT));
        planned.forEach(shard -> apply(new ShardFormed(shard.id(), 5, AT)));
    }

    private static SlotSet slots(int index, int shards) {
        int first = KeySlot.SLOTS * index / shards;
        return SlotSet.of(new SlotRange(first, KeySlot.SLOTS * (index + 1) / shards - 1));
    }

    private static Node node(int number) {
        NodeId id = new NodeId(String.format("%040x", number + 0xabc000));
        return new Node(
                id, "127.0.0.1", 7000 + number, 17000 + number, number % 2 == 0 ? "a" : "b", "a" + (number + 1));
    }

    /** Publishes one change: the first node gets another bus port. */
    public long change() {
        Node node = state.nodes().get(state.nodes().firstKey());
        int busPort = node.busPort() == 17000 ? 17001 : 17000;
        apply(new NodeRegistered(
                new Node(node.id(), node.host(), node.port(), busPort, node.zone(), node.agent()), AT));
        return state.map().version();
    }

    /** Changes the port of an agent's node. */
    public void move(String agent, int port) {
        Node node = state.nodeOfAgent(agent).orElseThrow();
        apply(new NodeRegistered(
                new Node(node.id(), node.host(), port, node.busPort(), node.zone(), node.agent()), AT));
    }

    /** Makes all further overview and promotion requests fail. */
    public void failWith(RuntimeException e) {
        failure = Optional.of(e);
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public Future<ClusterOverview> overview() {
        if (failure.isPresent()) {
            return Future.failedFuture(failure.get());
        }
        return Future.succeededFuture(new FakeOverview(state, servers()).with(pauses, progress("")));
    }

    private Optional<LiveProgress> progress(String waitingFor) {
        return state.operations().current().map(o -> new LiveProgress(o.id(), 0, 0, 900, 50, 5000, 12_500, waitingFor));
    }

    @Override
    public Future<ClusterOverview> status() {
        return overview();
    }

    @Override
    public ClusterLoad load() {
        return load;
    }

    @Override
    public Future<Optional<LiveProgress>> liveProgress() {
        return Future.succeededFuture(progress(LEADER_WAIT_REASON));
    }

    @Override
    public void onOperationEnded(Consumer<Operation> listener) {
        endListeners.add(listener);
    }

    /** Starts an operation that has no slots to move, and returns its ID. */
    public long rebalance() {
        long id = state.operations().nextId();
        operate(new OperationRequest.Start(
                OperationKind.REBALANCE,
                SlotSet.empty(),
                "",
                Placement.BALANCED,
                Map.of(),
                List.of(),
                MoveSettings.DEFAULTS,
                false));
        return id;
    }

    /** Completes an operation that has no slots left to move. */
    public void end(long id) {
        Operation operation = state.operations().find(id).orElseThrow();
        Operation ended = apply(changed(operation, OperationState.DONE))
                .state()
                .operations()
                .find(id)
                .orElseThrow();
        endListeners.forEach(listener -> listener.accept(ended));
    }

    @Override
    @SuppressWarnings("unchecked") // each request type has its own result type
    public synchronized <A extends Result> Future<A> submit(Request<A> request) {
        if (request instanceof PromotionRequest promotion) {
            return (Future<A>) promote(promotion);
        }
        if (request instanceof OperationRequest operation) {
            return (Future<A>) operate(operation);
        }
        if (request instanceof MaintenanceRequest maintenance) {
            return (Future<A>) maintenance(maintenance);
        }
        return (Future<A>) (request instanceof DrillRequest drill ? drill(drill) : manage((ManagementRequest) request));
    }

    /** Validates and records every plan and change as the log would, but migrates no slots. */
    private Future<OperationResult> operate(OperationRequest request) {
        long id = state.operations().nextId();
        SlotMapRecord record;
        if (request instanceof OperationRequest.Start start) {
            List<SlotMove> moves = start.isSizeQuery()
                    ? List.of(new SlotMove(start.slots(), "s1", ""))
                    : start.kind() == OperationKind.MOVE
                            ? SlotPlanner.move(state.map(), start.slots(), Optional.empty(), start.shard())
                                    .moves()
                            : List.of();
            OperationPlan plan = new OperationPlan(start.kind(), start.shard(), "do it.", moves);
            if (start.dryRun()) {
                return Future.succeededFuture(new OperationResult.Planned(
                        plan,
                        moves.stream()
                                .map(move -> Optional.of(new ScanStats(3, 300, SlotSet.empty(), 200)))
                                .toList(),
                        moves.stream().map(move -> OptionalLong.of(200)).toList(),
                        List.of(),
                        Optional.empty()));
            }
            record = new OperationStarted(id, plan, start.settings(), AT);
        } else {
            OperationRequest.Control control = (OperationRequest.Control) request;
            id = control.id();
            Optional<Operation> found = state.operations().find(id);
            if (found.isEmpty()) {
                return Future.succeededFuture(
                        new Result.Refused(RefusalCode.UNKNOWN_OPERATION, "there is no operation " + id));
            }
            record = switch (control.action()) {
                case THROTTLE -> new OperationThrottled(id, control.keysPerSecond(), AT);
                case PAUSE -> changed(found.get(), OperationState.PAUSED);
                case RESUME -> changed(found.get(), OperationState.RUNNING);
                case ABORT -> changed(found.get(), OperationState.ABORTING);
            };
        }
        ApplyOutcome outcome = apply(record);
        Operation after = outcome.state().operations().find(id).orElseThrow();
        return Future.succeededFuture(outcome.rejection()
                .<OperationResult>map(reason -> new Result.Refused(RefusalCode.WRONG_STATE, reason.text()))
                .orElse(new OperationResult.Accepted(after)));
    }

    private static OperationChanged changed(Operation operation, OperationState next) {
        return new OperationChanged(operation.id(), operation.state(), new OperationStatus(next, "TEST", ""), AT);
    }

    private Future<MaintenanceResult> maintenance(MaintenanceRequest request) {
        if (request instanceof MaintenanceRequest.ListLostWrites) {
            String records = lostWrites.stream().map(LostWrites::toText).collect(Collectors.joining("\n"));
            return Future.succeededFuture(new MaintenanceResult.Done("", Optional.empty(), 0, records));
        }
        maintenanceRequests.add(request);
        if (request instanceof MaintenanceRequest.Pause pause) {
            pauses.add(new ClusterOverview.Pause(pause.shard(), pause.forMillis(), pause.reason()));
            return Future.succeededFuture(
                    new MaintenanceResult.Done(pause.shard(), Optional.empty(), pause.forMillis(), "It is paused."));
        }
        if (request instanceof MaintenanceRequest.Drain drain && drain.node().equals("zz")) {
            return Future.succeededFuture(
                    new Result.Refused(RefusalCode.UNKNOWN_NODE, "there is no node or agent 'zz'"));
        }
        return Future.succeededFuture(new MaintenanceResult.Done("s1", Optional.empty(), 0, "It is done."));
    }

    private Future<PromotionResult> promote(PromotionRequest request) {
        if (failure.isPresent()) {
            return Future.failedFuture(failure.get());
        }
        Optional<Shard> found = state.map().shard(request.shard());
        if (found.isEmpty()) {
            return refused(RefusalCode.UNKNOWN_SHARD, "there is no shard '" + request.shard() + "'; see /v1/shards");
        }
        Shard shard = found.get();
        Optional<Node> to = request.to().isEmpty()
                ? shard.replicas().stream().findFirst()
                : shard.nodes().filter(n -> hasName(n, request.to().get())).findFirst();
        if (to.isEmpty()) {
            return refused(
                    RefusalCode.UNKNOWN_NODE,
                    "there is no node '" + request.to().orElse("") + "'; see /v1/nodes");
        }
        if (to.get().equals(shard.primary())) {
            return refused(RefusalCode.ALREADY_PRIMARY, to.get().agent() + " is primary; name a replica");
        }
        return Future.succeededFuture(
                request.dryRun()
                        ? new PromotionResult.Planned(state.map().version(), to.get(), "No acknowledged write is lost.")
                        : promoted(request.kind(), shard, to.get()));
    }

    private PromotionResult promoted(ElectionKind kind, Shard shard, Node to) {
        long epoch = state.nextElectionEpoch(shard);
        Election election =
                new Election(shard.id(), epoch, kind, to.id(), shard.primary().id(), kind.name(), 0, AT);
        apply(new PrimaryElected(election, shard.epoch(), "Asked for."));
        apply(new PrimaryActivated(shard.id(), epoch, Map.of("epoch", epoch, "totalMicros", 5123L), AT));
        return new PromotionResult.Promoted(
                state.map().version(),
                to,
                5123,
                kind == ElectionKind.SWITCHOVER ? 2001 : 0,
                "No acknowledged write is lost.");
    }

    private static boolean hasName(Node node, String wanted) {
        return node.agent().equals(wanted) || node.id().hex().equals(wanted);
    }

    /** Accepts a release and refuses the other management requests, without changing any state. */
    private Future<ManagementResult> manage(ManagementRequest request) {
        managementRequests.add(request);
        return Future.succeededFuture(
                request.action() == ManagementAction.RELEASE
                        ? new ManagementResult.Accepted("10.0.0.1:6379 gets back its settings.")
                        : new Result.Refused(
                                RefusalCode.ALREADY_IN_CHARGE, "Slotkeeper is in-charge; there is nothing to adopt"));
    }

    private Future<DrillResult> drill(DrillRequest request) {
        boolean unknown = request.fault().target() == DrillFault.Target.NODE
                && state.nodes().values().stream().noneMatch(node -> hasName(node, request.target()));
        return Future.succeededFuture(
                unknown
                        ? new Result.Refused(RefusalCode.UNKNOWN_NODE, "there is no node; see /v1/nodes")
                        : new DrillResult.Started(
                                request.fault(), request.target() + " for " + request.forMillis(), request.dryRun()));
    }

    private static Future<PromotionResult> refused(RefusalCode code, String text) {
        return Future.succeededFuture(new Result.Refused(code, text));
    }

    @Override
    public String id() {
        return "c1";
    }

    @Override
    public Optional<String> leader() {
        return Optional.of("c1");
    }
}
