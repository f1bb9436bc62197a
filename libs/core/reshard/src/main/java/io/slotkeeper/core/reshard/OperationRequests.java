package io.slotkeeper.core.reshard;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.membership.LastCopyCheck;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.raftlog.OperationChanged;
import io.slotkeeper.core.raftlog.OperationStarted;
import io.slotkeeper.core.raftlog.OperationThrottled;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.request.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles requests for operations: plans and checks each request, commits it, and replies.
 *
 * <p>A request that lacks nodes while a spare is silent is planned again on every tick, for at most
 * {@link #SPARE_WAIT_MILLIS}.
 */
public final class OperationRequests {
    /** How long a request waits for silent spares. */
    public static final long SPARE_WAIT_MILLIS = 3000;

    private final LoopContext context;
    private final OperationPlanner planner;
    private final PlanEstimator estimator;
    private final SilentSpares silentSpares;
    private final MemoryRebalances memoryRebalances;
    private final List<PendingRequest> waiting = new ArrayList<>();

    private record PendingRequest(long requestId, OperationRequest.Start start, long sinceNanos) {}

    public OperationRequests(LoopContext context, PlanEstimator estimator) {
        this.context = context;
        this.estimator = estimator;
        this.planner = new OperationPlanner(context);
        this.silentSpares = new SilentSpares(context);
        this.memoryRebalances = new MemoryRebalances(context, estimator);
    }

    public void onRequest(long requestId, OperationRequest request) {
        if (request instanceof OperationRequest.Start start) {
            start(new PendingRequest(requestId, start, context.now().nanos()));
        } else if (request instanceof OperationRequest.Control steer) {
            steer(requestId, steer);
        }
    }

    public void tick() {
        List<PendingRequest> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(this::start);
    }

    private void start(PendingRequest pending) {
        long requestId = pending.requestId();
        OperationRequest.Start start = pending.start();
        boolean groups = new GroupMembership(context).isGroupMode();
        if (groups && !start.kind().isNodeOperation()) {
            context.refuse(
                    requestId,
                    RefusalCode.NO_SLOTS,
                    "groups run without cluster mode, so they have no slots or shards for "
                            + start.kind().label()
                            + "; to add a replica or a group, start a server and an agent with --group");
            return;
        }
        if (!context.isManaging()) {
            context.refuse(requestId, RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, "run operations"));
            return;
        }
        if (context.state().map().shards().isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.CLUSTER_NOT_FORMED,
                    groups
                            ? "no group is formed yet; `slotkeeper status` shows what is missing"
                            : "the cluster is not formed yet; wait until its shards are active");
            return;
        }
        if (start.kind() == OperationKind.REBALANCE_BY_MEMORY) {
            memoryRebalances.start(requestId, start, measured -> commit(requestId, start, measured));
            return;
        }
        OperationPlan plan;
        try {
            plan = planner.plan(start);
        } catch (PlanRefusedException refused) {
            context.refuse(requestId, RefusalCode.valueOf(refused.refusal().name()), refused.getMessage());
            return;
        } catch (RefusedException refused) {
            waitOrRefuse(pending, refused);
            return;
        }
        if (start.dryRun()) {
            estimator.estimate(
                    plan,
                    start.settings(),
                    estimates -> context.emit(new Effect.Answer(
                            requestId,
                            new OperationResult.Planned(
                                    plan, estimates.slotStats(), estimates.memoryLeft(), estimates.obstacles()))));
        } else if (plan.isEmpty() && !mayChange(plan)) {
            context.refuse(
                    requestId,
                    RefusalCode.NOTHING_TO_DO,
                    "all slots are already on their intended shards; there is nothing to move");
        } else {
            commit(requestId, start, plan);
        }
    }

    private void commit(long requestId, OperationRequest.Start start, OperationPlan plan) {
        long id = context.state().operations().nextId();
        propose(
                requestId,
                id,
                new OperationStarted(id, plan, start.settings(), context.now().epochMillis()));
    }

    private void waitOrRefuse(PendingRequest pending, RefusedException refused) {
        if (silentSpares.maySucceedLater(pending.start(), refused)
                && context.now().millisSince(pending.sinceNanos()) < SPARE_WAIT_MILLIS) {
            waiting.add(pending);
        } else {
            context.refuse(pending.requestId(), refused.code(), silentSpares.explain(pending.start(), refused));
        }
    }

    /**
     * Returns whether an empty plan may have work once earlier operations have ended. That never applies to explicitly
     * named slots, because no earlier operation includes them.
     */
    private boolean mayChange(OperationPlan plan) {
        return plan.kind() != OperationKind.MOVE && context.state().operations().hasLive();
    }

    private void steer(long requestId, OperationRequest.Control steer) {
        Optional<Operation> found = context.state().operations().find(steer.id());
        if (found.isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.UNKNOWN_OPERATION,
                    "there is no operation " + steer.id()
                            + "; `slotkeeper operations` lists the current and recent operations");
            return;
        }
        Operation operation = found.get();
        Optional<SlotMapRecord> record = record(operation, steer);
        if (record.isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.WRONG_STATE,
                    "operation " + operation.id() + " is " + operation.state().label() + " and cannot be "
                            + pastParticiple(steer.action()));
            return;
        }
        lastCopyRisk(operation, steer)
                .ifPresentOrElse(
                        reason -> context.refuse(requestId, RefusalCode.PRIMARY_DOWN, reason),
                        () -> propose(requestId, operation.id(), record.get()));
    }

    /**
     * Returns why an abort would risk the last copy of a shard's data. An abort removes the replicas that the operation
     * has added.
     */
    private Optional<String> lastCopyRisk(Operation operation, OperationRequest.Control steer) {
        return steer.action() == OperationRequest.Action.ABORT
                        && operation.plan().kind() == OperationKind.ADD_REPLICA
                ? LastCopyCheck.refusalFor(context, operation.plan().nodes())
                : Optional.empty();
    }

    private Optional<SlotMapRecord> record(Operation operation, OperationRequest.Control steer) {
        OperationState state = operation.state();
        return switch (steer.action()) {
            case PAUSE ->
                state == OperationState.RUNNING
                        ? changed(operation, OperationState.PAUSED, "PAUSE_REQUESTED", "the operator paused it.")
                        : Optional.empty();
            case RESUME ->
                state == OperationState.PAUSED
                        ? changed(operation, OperationState.RUNNING, "RESUME_REQUESTED", "the operator resumed it.")
                        : Optional.empty();
            case ABORT -> abort(operation);
            case THROTTLE ->
                operation.isLive()
                        ? Optional.of(new OperationThrottled(
                                operation.id(),
                                steer.keysPerSecond(),
                                context.now().epochMillis()))
                        : Optional.empty();
        };
    }

    private Optional<SlotMapRecord> abort(Operation operation) {
        return switch (operation.state()) {
            case QUEUED -> changed(operation, OperationState.ABORTED, "ABORT_REQUESTED", "the operator aborted it.");
            case RUNNING, PAUSED ->
                changed(operation, OperationState.ABORTING, "ABORT_REQUESTED", "the operator aborted it.");
            case ABORTING, DONE, ABORTED -> Optional.empty();
        };
    }

    private static String pastParticiple(OperationRequest.Action action) {
        return switch (action) {
            case PAUSE -> "paused";
            case RESUME -> "resumed";
            case ABORT -> "aborted";
            case THROTTLE -> "throttled";
        };
    }

    private Optional<SlotMapRecord> changed(Operation operation, OperationState next, String code, String text) {
        return Optional.of(new OperationChanged(
                operation.id(),
                operation.state(),
                new OperationStatus(next, code, text),
                context.now().epochMillis()));
    }

    private void propose(long requestId, long operation, SlotMapRecord record) {
        context.proposeFor(requestId, record, outcome -> {
            OperationResult result = outcome.rejection()
                    .<OperationResult>map(reason -> new Result.Refused(RefusalCode.WRONG_STATE, reason.text()))
                    .orElseGet(() -> new OperationResult.Accepted(
                            outcome.state().operations().find(operation).orElseThrow()));
            context.emit(new Effect.Answer(requestId, result));
        });
    }
}
