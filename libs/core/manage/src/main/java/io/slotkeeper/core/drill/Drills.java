package io.slotkeeper.core.drill;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.failover.Promotions;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.DrillFault;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.request.Result;
import java.util.List;
import java.util.Optional;

/**
 * Injects faults at the operator's request. Only one drill runs at a time, and only in a healthy cluster.
 * Groups are independent, so only the group of the target has to be healthy.
 *
 * <pre>
 * step        action
 * requested   check that the target exists, the cluster is healthy, and a switchover has a candidate;
 *             for a fault on a node, ask its agent whether it can inject the fault (a dry run)
 * validated   a dry run ends here; otherwise propose the history event for the drill
 * committed   node:       send the command to the agent, and answer with its outcome
 *             switchover: answer, and request an ordinary switchover
 *             leader:     answer; the handler of the answer injects the fault
 * </pre>
 */
public final class Drills {
    /** The reason code of a drill in the history. */
    static final String CODE = "DRILL";

    private static final long COMMAND_TIMEOUT_MILLIS = 3000;

    /** The command's deadline. A later command would inject a fault that the operator no longer expects. */
    private static final long START_WITHIN_NANOS = 1_000_000_000L;

    private final LoopContext context;
    private final Promotions promotions;
    private final Health health;
    private Optional<Pending> current = Optional.empty();

    /** What a drill needs of the status. Each method returns the first problem as a clause, or empty if there is none. */
    public interface Health {
        Optional<String> firstProblem();

        Optional<String> firstProblem(List<Shard> groups);
    }

    /**
     * The drill in progress.
     *
     * @param node the target node, if the fault targets a node
     * @param runId the run ID of that node; empty for other targets
     * @param event the history event for the drill
     */
    private record Pending(
            Responder responder, DrillRequest request, Optional<Node> node, String runId, DecisionRecorded event) {}

    public Drills(LoopContext context, Promotions promotions, Health health) {
        this.context = context;
        this.promotions = promotions;
        this.health = health;
    }

    public void onRequest(Responder responder, DrillRequest request) {
        if (current.isPresent()) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS, "another drill is in progress; wait until it has finished");
        }
        Optional<Node> node = request.fault().target() == DrillFault.Target.NODE
                ? new NodeNames(context).resolve(request.target())
                : Optional.empty();
        Optional<Shard> shard = targetShard(request, node);
        checkHealthy(shard);
        if (request.fault() == DrillFault.SWITCHOVER) {
            promotions.refusal(switchover(request)).ifPresent(refusal -> {
                throw new RefusedException(refusal.code(), refusal.text());
            });
        }
        String runId = node.map(context::observed)
                .flatMap(ObservedNode::reportedState)
                .map(ReportedNodeState::runId)
                .orElse("");
        String text = "A drill was requested: " + describe(request, node, shard) + ".";
        DecisionRecorded event = new DecisionRecorded(
                shard.map(Shard::id).orElse(""), CODE, text, context.now().epochMillis());
        Pending pending = new Pending(responder, request, node, runId, event);
        current = Optional.of(pending);
        if (node.isPresent()) {
            sendCommand(pending, true);
        } else {
            onValidated(pending);
        }
    }

    /** Returns the shard of the target; empty if the fault targets the leader. */
    private Optional<Shard> targetShard(DrillRequest request, Optional<Node> node) {
        SlotMap map = context.state().map();
        String target = request.target();
        return switch (request.fault().target()) {
            case LEADER -> Optional.empty();
            case SHARD ->
                Optional.of(map.shard(target)
                        .orElseThrow(() ->
                                new RefusedException(RefusalCode.UNKNOWN_SHARD, map.unknownShardMessage(target))));
            case NODE ->
                Optional.of(node.map(Node::id)
                        .flatMap(map::shardOf)
                        .orElseThrow(() -> new RefusedException(
                                RefusalCode.UNKNOWN_NODE,
                                "'" + target + "' is not the agent name or node ID of a node in any "
                                        + ShardNames.noun(map))));
        };
    }

    /** Checks the cluster, or the group of the target. A fault of the leader affects all managed groups. */
    private void checkHealthy(Optional<Shard> target) {
        SlotMap map = context.state().map();
        Optional<String> problem;
        if (map.isStandalone()) {
            List<Shard> affected = target.map(List::of).orElseGet(() -> List.copyOf(map.shards()));
            List<Shard> managed = affected.stream().filter(context::isManaging).toList();
            if (managed.isEmpty()) {
                NotManaging.check(context, affected.getFirst(), "run drills");
            }
            problem = health.firstProblem(managed).map(reason -> "healthy groups, but " + reason);
        } else {
            problem = health.firstProblem().map(reason -> "a healthy cluster, but " + reason);
        }
        if (problem.isPresent()) {
            throw new RefusedException(RefusalCode.CLUSTER_NOT_HEALTHY, "drills run only in " + problem.get());
        }
    }

    private static String describe(DrillRequest request, Optional<Node> node, Optional<Shard> shard) {
        String name = shard.map(ShardNames::of).orElse("");
        String role = shard.map(Shard::primary).map(Node::id).equals(node.map(Node::id)) ? "primary" : "replica";
        String where = node.map(n -> n.agent() + ", the " + role + " " + n.address() + " of " + name)
                .orElse("");
        return switch (request.fault()) {
            case CRASH -> "the process of node " + where + ", is killed";
            case HANG -> "the process of node " + where + ", is stopped for " + request.forMillis() + " ms";
            case KILL_AGENT -> "the agent of node " + where + ", is killed";
            case SWITCHOVER -> name + " is switched over";
            case HAND_OVER -> "the leader transfers the leadership to another coordinator";
            case KILL_LEADER -> "the leader is killed";
        };
    }

    private void onValidated(Pending pending) {
        if (pending.request().dryRun()) {
            answerStarted(pending);
        } else if (!context.propose(pending.event())) {
            answerRefused(
                    pending,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "the same drill is already being recorded in the history; try again");
        }
    }

    /** Starts the drill when its history event is committed. No fault is injected before that. */
    public void onApplied(SlotMapRecord record) {
        current.filter(pending -> pending.event().equals(record)).ifPresent(pending -> {
            context.emit(new Effect.ReportEvent(
                    Effect.ReportEvent.Level.WARNING,
                    pending.event().shard(),
                    CODE,
                    pending.event().text()));
            if (pending.node().isPresent()) {
                sendCommand(pending, false);
                return;
            }
            answerStarted(pending);
            if (pending.request().fault() == DrillFault.SWITCHOVER) {
                promotions.onRequest(switchover(pending.request()), ended -> {});
            }
        });
    }

    private static PromotionRequest switchover(DrillRequest request) {
        return new PromotionRequest(
                ElectionKind.SWITCHOVER, request.target(), Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS);
    }

    private void sendCommand(Pending pending, boolean dryRun) {
        Node node = pending.node().orElseThrow();
        DrillRequest request = pending.request();
        long millis = request.fault() == DrillFault.HANG ? request.forMillis() : 0;
        context.send(
                node,
                "",
                0,
                new AgentCommand.Drill(request.fault(), pending.runId(), millis, dryRun),
                context.onAgentClock(node, context.now().nanos() + START_WITHIN_NANOS),
                COMMAND_TIMEOUT_MILLIS,
                outcome -> onCommandOutcome(pending, dryRun, outcome));
    }

    private void onCommandOutcome(Pending pending, boolean dryRun, CommandOutcome outcome) {
        if (outcome.done() && dryRun) {
            onValidated(pending);
        } else if (outcome.done()) {
            answerStarted(pending);
        } else if (outcome.kind() == CommandOutcome.Kind.UNKNOWN && !dryRun) {
            answerRefused(
                    pending,
                    RefusalCode.OUTCOME_UNKNOWN,
                    "the fault may or may not have been injected (" + outcome.text() + "); check `slotkeeper status`");
        } else {
            answerRefused(
                    pending,
                    RefusalCode.DRILL_NOT_POSSIBLE,
                    "agent " + pending.node().orElseThrow().agent() + " cannot inject the fault: " + outcome.text());
        }
    }

    private void answerStarted(Pending pending) {
        DrillRequest request = pending.request();
        answer(pending, new DrillResult.Started(request.fault(), pending.event().text(), request.dryRun()));
    }

    private void answerRefused(Pending pending, RefusalCode code, String text) {
        answer(pending, new Result.Refused(code, text));
    }

    private void answer(Pending pending, DrillResult result) {
        current = Optional.empty();
        pending.responder().answer(result);
    }

    public void onProposalFailed(SlotMapRecord record, String reason) {
        current.filter(pending -> pending.event().equals(record))
                .ifPresent(pending -> answerRefused(
                        pending,
                        RefusalCode.NOT_LEADER,
                        "the drill was not started, because it could not be recorded in the history (" + reason
                                + "); try again"));
    }
}
