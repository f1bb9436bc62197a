package io.slotkeeper.core.reshard;

import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.membership.LastCopies;
import io.slotkeeper.core.migrate.PlanWeighing;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.record.OperationChanged;
import io.slotkeeper.core.record.OperationStarted;
import io.slotkeeper.core.record.OperationTuned;
import io.slotkeeper.core.record.SlotMapRecord;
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
 * {@link #SPARES_MILLIS}.
 */
public final class OperationRequests {
    /** How long a request waits for silent spares. */
    public static final long SPARES_MILLIS = 3000;

    private final LoopContext context;
    private final OperationPlanner planner;
    private final PlanWeighing scales;
    private final SilentSpares silentSpares;
    private final List<Asked> waiting = new ArrayList<>();

    private record Asked(long requestId, OperationRequest.Start start, long sinceNanos) {}

    public OperationRequests(LoopContext context, PlanWeighing scales) {
        this.context = context;
        this.scales = scales;
        this.planner = new OperationPlanner(context);
        this.silentSpares = new SilentSpares(context);
    }

    public void requested(long requestId, OperationRequest request) {
        if (request instanceof OperationRequest.Start start) {
            start(new Asked(requestId, start, context.now().nanos()));
        } else if (request instanceof OperationRequest.Steer steer) {
            steer(requestId, steer);
        }
    }

    public void tick() {
        List<Asked> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(this::start);
    }

    private void start(Asked asked) {
        long requestId = asked.requestId();
        OperationRequest.Start start = asked.start();
        if (!context.inCharge()) {
            context.refuse(
                    requestId,
                    RefusalCode.NOT_IN_CHARGE,
                    "Slotkeeper is " + context.custody().charge().label() + " and cannot run operations; adopt the cluster first with `slotkeeper adopt`");
            return;
        }
        if (context.state().map().shards().isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.CLUSTER_NOT_FORMED,
                    "the cluster is not formed yet; wait until its shards are active");
            return;
        }
        OperationPlan plan;
        try {
            plan = planner.plan(start);
        } catch (PlanRefusedException refused) {
            context.refuse(requestId, RefusalCode.valueOf(refused.refusal().name()), refused.getMessage());
            return;
        } catch (RefusedException refused) {
            waitOrRefuse(asked, refused);
            return;
        }
        if (start.dryRun()) {
            scales.weigh(
                    plan,
                    start.settings(),
                    context.options().migration().atomic(),
                    weights -> context.emit(new Effect.Answer(
                            requestId,
                            new OperationResult.Planned(
                                    plan, weights.held(), weights.memoryLeft(), weights.obstacles()))));
        } else if (plan.isEmpty() && !mayChange(plan)) {
            context.refuse(
                    requestId,
                    RefusalCode.NOTHING_TO_DO,
                    "all slots are already on their intended shards; there is nothing to move");
        } else {
            long id = context.state().operations().nextId();
            propose(
                    requestId,
                    id,
                    new OperationStarted(
                            id, plan, start.settings(), context.now().epochMillis()));
        }
    }

    private void waitOrRefuse(Asked asked, RefusedException refused) {
        if (silentSpares.mayMend(asked.start(), refused)
                && context.now().millisSince(asked.sinceNanos()) < SPARES_MILLIS) {
            waiting.add(asked);
        } else {
            context.refuse(asked.requestId(), refused.code(), silentSpares.explain(asked.start(), refused));
        }
    }

    /**
     * Returns whether an empty plan may have work once earlier operations have ended. That never applies to explicitly
     * named slots, because no earlier operation includes them.
     */
    private boolean mayChange(OperationPlan plan) {
        return plan.kind() != OperationKind.MOVE && context.state().operations().hasLive();
    }

    private void steer(long requestId, OperationRequest.Steer steer) {
        Optional<Operation> found = context.state().operations().find(steer.id());
        if (found.isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.UNKNOWN_OPERATION,
                    "there is no operation " + steer.id() + "; `slotkeeper operations` lists the current and recent operations");
            return;
        }
        Operation operation = found.get();
        Optional<SlotMapRecord> record = record(operation, steer);
        if (record.isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.WRONG_STATE,
                    "operation " + operation.id() + " is " + operation.state().label() + " and cannot be "
                            + past(steer.action()));
            return;
        }
        lastCopy(operation, steer)
                .ifPresentOrElse(
                        why -> context.refuse(requestId, RefusalCode.PRIMARY_DOWN, why),
                        () -> propose(requestId, operation.id(), record.get()));
    }

    /**
     * Returns why an abort would risk the last copy of a shard's data. An abort removes the replicas that the operation
     * has added.
     */
    private Optional<String> lastCopy(Operation operation, OperationRequest.Steer steer) {
        return steer.action() == OperationRequest.Action.ABORT
                        && operation.plan().kind() == OperationKind.ADD_REPLICA
                ? LastCopies.among(context, operation.plan().nodes())
                : Optional.empty();
    }

    private Optional<SlotMapRecord> record(Operation operation, OperationRequest.Steer steer) {
        OperationState state = operation.state();
        return switch (steer.action()) {
            case PAUSE ->
                state == OperationState.RUNNING
                        ? changed(operation, OperationState.PAUSED, "PAUSE_REQUESTED")
                        : Optional.empty();
            case RESUME ->
                state == OperationState.PAUSED
                        ? changed(operation, OperationState.RUNNING, "RESUME_REQUESTED")
                        : Optional.empty();
            case ABORT -> abort(operation);
            case THROTTLE ->
                operation.isLive()
                        ? Optional.of(new OperationTuned(
                                operation.id(),
                                steer.keysPerSecond(),
                                context.now().epochMillis()))
                        : Optional.empty();
        };
    }

    private Optional<SlotMapRecord> abort(Operation operation) {
        return switch (operation.state()) {
            case QUEUED -> changed(operation, OperationState.ABORTED, "ABORT_REQUESTED");
            case RUNNING, PAUSED -> changed(operation, OperationState.ABORTING, "ABORT_REQUESTED");
            case ABORTING, DONE, ABORTED -> Optional.empty();
        };
    }

    private static String past(OperationRequest.Action action) {
        return switch (action) {
            case PAUSE -> "paused";
            case RESUME -> "resumed";
            case ABORT -> "aborted";
            case THROTTLE -> "throttled";
        };
    }

    private Optional<SlotMapRecord> changed(Operation operation, OperationState next, String code) {
        return Optional.of(new OperationChanged(
                operation.id(),
                operation.state(),
                new OperationStatus(next, code, "requested by the operator."),
                context.now().epochMillis()));
    }

    private void propose(long requestId, long operation, SlotMapRecord record) {
        context.proposeFor(requestId, record, outcome -> {
            OperationResult result = outcome.rejection()
                    .<OperationResult>map(why -> new Result.Refused(RefusalCode.WRONG_STATE, why.text()))
                    .orElseGet(() -> new OperationResult.Accepted(
                            outcome.state().operations().find(operation).orElseThrow()));
            context.emit(new Effect.Answer(requestId, result));
        });
    }
}
