package io.slotkeeper.core.control;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.maintenance.Pauses;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.overview.ClusterWarnings;
import io.slotkeeper.core.overview.OperationProgressTracker;
import io.slotkeeper.core.overview.OverviewBuilder;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.LeaderNoOp;
import io.slotkeeper.core.raftlog.Sites;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import java.util.List;
import java.util.Optional;

/**
 * The follower role of the control loop. A follower reports the cluster status, refuses requests, and keeps its
 * connections to the agents warm.
 */
final class FollowerRole {
    private static final long INTERVAL_MILLIS = 500;
    private static final long TIMEOUT_MILLIS = 1000;
    private final LoopContext context;
    private final OperationProgressTracker progressTracker;
    private final OverviewBuilder overviews;
    private long lastNanos;
    private int turn;

    FollowerRole(LoopContext context) {
        this.context = context;

        this.progressTracker = new OperationProgressTracker(context, Optional.empty());
        this.overviews =
                new OverviewBuilder(context, new Pauses(context), progressTracker, new ClusterWarnings(context));
    }

    void tick() {
        progressTracker.tick();
        warmUp();
    }

    /** Learns the leader's term from a {@link LeaderNoOp} record. */
    void onApplied(SlotMapRecord record) {
        if (record instanceof LeaderNoOp present) {
            context.onLeaderTerm(present.term());
        }
    }

    void onRequest(long id) {
        context.refuse(
                id, RefusalCode.NOT_LEADER, "this coordinator is not the leader; send the request to the leader");
    }

    OverviewBuilder overviews() {
        return overviews;
    }

    /**
     * Prepares a follower to act quickly if it becomes the leader. Twice a second, the follower requests a report from the
     * next agent in turn, which resolves the agent's address and opens the connection. Otherwise a new leader would do this
     * for the first time in the middle of a failover, using distributed maps that the failed leader may have held.
     *
     * <p>The command carries the current leader's term from the Raft log. Agents therefore accept it, and it changes
     * nothing.
     */
    private void warmUp() {
        if (context.state().nodes().isEmpty()
                || !context.sendsCommands()
                || context.term() == 0
                || context.now().millisSince(lastNanos) < INTERVAL_MILLIS) {
            return;
        }
        lastNanos = context.now().nanos();
        // Probe primaries with silent agents, so that a follower's status is correct too: such a node may still be
        // serving.
        context.state().map().shards().stream()
                .map(Shard::primary)
                .filter(primary -> !context.isReported(primary))
                .map(context::observed)
                .filter(ObservedNode::agentLost)
                .forEach(primary -> context.emit(new Effect.Probe(primary.node())));
        if (context.state().sites().role() != Sites.Role.ACTIVE) {
            // This group's term with the copied generation could outrank the other site's leader.
            return;
        }
        List<Node> nodes = List.copyOf(context.state().nodes().values());
        turn = (turn + 1) % nodes.size();
        // The loop processes the report in the reply, and the leader handles silent agents.
        context.ask(nodes.get(turn), new AgentCommand.Report(), TIMEOUT_MILLIS, _ -> {});
    }
}
