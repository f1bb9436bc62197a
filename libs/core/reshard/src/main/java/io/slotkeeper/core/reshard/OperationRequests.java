package io.slotkeeper.core.reshard;

import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.membership.LastCopyCheck;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import io.slotkeeper.core.raftlog.OperationRecord.OperationThrottled;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.request.Result;
import java.util.ArrayList;
import java.util.List;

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
    private final List<PendingRequest> waiting = new ArrayList<>();

    private record PendingRequest(Responder responder, OperationRequest.Start start, long sinceNanos) {}

    public OperationRequests(LoopContext context, PlanEstimator estimator) {
        this.context = context;
        this.estimator = estimator;
        this.planner = new OperationPlanner(context);
    }

    public void onRequest(Responder responder, OperationRequest request) {
        switch (request) {
            case OperationRequest.Start start ->
                start(new PendingRequest(responder, start, context.now().nanos()));
            case OperationRequest.Control control -> control(responder, control);
        }
    }

    public void tick() {
        List<PendingRequest> due = List.copyOf(waiting);
        waiting.clear();
        due.forEach(pending -> pending.responder().attempt(() -> start(pending)));
    }

    private void start(PendingRequest pending) {
        OperationRequest.Start start = pending.start();
        Responder responder = pending.responder();
        boolean groups = new GroupMembership(context).isGroupMode();
        if (groups && !start.kind().isNodeOperation()) {
            throw new RefusedException(
                    RefusalCode.NO_SLOTS,
                    "groups run without cluster mode, so they have no slots or shards for "
                            + start.kind().label()
                            + "; to add a replica or a group, start a server and an agent with --group");
        }
        NotManaging.check(context, "run operations");
        if (context.state().map().shards().isEmpty()) {
            throw new RefusedException(
                    RefusalCode.CLUSTER_NOT_FORMED,
                    groups
                            ? "no group is formed yet; `slotkeeper status` shows what is missing"
                            : "the cluster is not formed yet; wait until its shards are active");
        }
        if (start.kind() == OperationKind.REBALANCE_BY_MEMORY) {
            new MemoryRebalance(context, estimator, responder, start).run(plan -> commit(responder, start, plan));
            return;
        }
        OperationPlan plan;
        try {
            plan = planner.plan(start);
        } catch (RefusedException refused) {
            waitOrRefuse(pending, refused);
            return;
        }
        // An empty plan may have work once earlier operations have ended. Those never include explicitly named slots.
        boolean mayChange = plan.kind() != OperationKind.MOVE
                && context.state().operations().hasLive();
        if (start.dryRun()) {
            estimator.estimate(plan, start.settings(), responder::answer);
        } else if (plan.isEmpty() && !mayChange) {
            responder.refuse(
                    RefusalCode.NOTHING_TO_DO,
                    "all slots are already on their intended shards; there is nothing to move");
        } else {
            commit(responder, start, plan);
        }
    }

    /**
     * Distinguishes a real lack of nodes from spares whose heartbeats are late. Spares have often just been started, on a
     * host that is still busy. A second of missed heartbeats is no reason to ask the operator for more nodes.
     */
    private void waitOrRefuse(PendingRequest pending, RefusedException refused) {
        boolean lacksNodes =
                refused.code() == RefusalCode.NOT_ENOUGH_NODES || refused.code() == RefusalCode.NODE_IN_USE;
        List<Node> silent = lacksNodes
                ? SpareNodes.forShards(context).silent(pending.start().nodes())
                : List.of();
        if (silent.isEmpty()) {
            throw refused;
        }
        if (context.now().millisSince(pending.sinceNanos()) >= SPARE_WAIT_MILLIS) {
            throw new RefusedException(
                    refused.code(),
                    refused.getMessage() + "; " + OperationPlanner.agents(silent)
                            + " could be used, but the node or its agent does not respond");
        }
        waiting.add(pending);
    }

    private void commit(Responder responder, OperationRequest.Start start, OperationPlan plan) {
        long id = context.state().operations().nextId();
        propose(
                responder,
                id,
                new OperationStarted(id, plan, start.settings(), context.now().epochMillis()));
    }

    private void control(Responder responder, OperationRequest.Control control) {
        Operation operation = context.state()
                .operations()
                .find(control.id())
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.UNKNOWN_OPERATION,
                        "there is no operation " + control.id()
                                + "; `slotkeeper operations` lists the current and recent operations"));
        OperationState state = operation.state();
        SlotMapRecord record = switch (control.action()) {
            case PAUSE -> {
                checkState(operation, state == OperationState.RUNNING, "paused");
                yield changed(operation, OperationState.PAUSED, "PAUSE_REQUESTED", "the operator paused it.");
            }
            case RESUME -> {
                checkState(operation, state == OperationState.PAUSED, "resumed");
                yield changed(operation, OperationState.RUNNING, "RESUME_REQUESTED", "the operator resumed it.");
            }
            case THROTTLE -> {
                checkState(operation, operation.isLive(), "throttled");
                yield new OperationThrottled(
                        operation.id(), control.keysPerSecond(), context.now().epochMillis());
            }
            case ABORT -> abort(operation);
        };
        propose(responder, operation.id(), record);
    }

    private SlotMapRecord abort(Operation operation) {
        checkState(operation, operation.isLive() && operation.state() != OperationState.ABORTING, "aborted");
        if (operation.plan().kind() == OperationKind.ADD_REPLICA) {
            // An abort removes the replicas that the operation has added.
            LastCopyCheck.check(context, operation.plan().nodes());
        }
        OperationState next =
                operation.state() == OperationState.QUEUED ? OperationState.ABORTED : OperationState.ABORTING;
        return changed(operation, next, "ABORT_REQUESTED", "the operator aborted it.");
    }

    private static void checkState(Operation operation, boolean possible, String participle) {
        if (!possible) {
            throw new RefusedException(
                    RefusalCode.WRONG_STATE,
                    "operation " + operation.id() + " is " + operation.state().label() + " and cannot be "
                            + participle);
        }
    }

    private SlotMapRecord changed(Operation operation, OperationState next, String code, String text) {
        OperationStatus status = new OperationStatus(next, code, text);
        return new OperationChanged(
                operation.id(), operation.state(), status, context.now().epochMillis());
    }

    private void propose(Responder responder, long operation, SlotMapRecord record) {
        context.proposeFor(
                responder.requestId(),
                record,
                outcome -> responder.answer(outcome.rejection()
                        .<Result>map(reason -> new Result.Refused(RefusalCode.WRONG_STATE, reason.text()))
                        .orElseGet(() -> new OperationResult.Accepted(
                                outcome.state().operations().find(operation).orElseThrow()))));
    }
}
