package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.Checkpoint;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.CommandOutcome;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Makes a planned {@link Checkpoint} true, and then proposes it. The order matters:
 *
 * <ol>
 *   <li>The replicas' processes are noted, in the plan.
 *   <li>The primary reports its offset afterwards, so that offset includes all that earlier processes have acknowledged.
 *   <li>Every member reports that offset or a higher one.
 * </ol>
 */
final class CheckpointRound {
    private final LoopContext context;
    private final Shard shard;
    private final Checkpoint plan;
    private final Runnable onReply;
    private final long beganNanos;
    private OptionalLong offset = OptionalLong.empty();

    CheckpointRound(LoopContext context, Shard shard, Checkpoint plan, Runnable onReply) {
        this.context = context;
        this.shard = shard;
        this.plan = plan;
        this.onReply = onReply;
        this.beganNanos = context.now().nanos();
    }

    void start() {
        requestReport(
                shard.primary(),
                outcome -> outcome.currentState().filter(plan::isAbout).ifPresent(this::onPrimaryOffset));
    }

    private void onPrimaryOffset(ReportedNodeState primary) {
        offset = OptionalLong.of(primary.offset());
        // The members' next heartbeats would do, but clients may be waiting for a replica that is down.
        shard.replicas().stream()
                .filter(replica -> plan.members().contains(replica.id()))
                .forEach(member -> requestReport(member, outcome -> onReply.run()));
        onReply.run();
    }

    private void requestReport(Node node, Consumer<CommandOutcome> callback) {
        context.send(node, "", 0, new AgentCommand.Report(), Long.MAX_VALUE, ReplicaTracker.MAX_DELAY_MILLIS, callback);
    }

    /** Proposes the checkpoint once it is true. Returns whether the round goes on. */
    boolean advance(ShardView view) {
        List<ObservedNode> members = view.replicas().stream()
                .filter(replica -> plan.members().contains(replica.id()))
                .toList();
        boolean possible = view.shard().epoch() == shard.epoch()
                && members.size() == plan.members().size()
                && members.stream().allMatch(this::isUnchanged)
                && context.now().millisSince(beganNanos) <= 2 * ReplicaTracker.MAX_DELAY_MILLIS;
        if (possible
                && offset.isPresent()
                && members.stream().allMatch(member -> member.offset() >= offset.getAsLong())) {
            context.propose(new CheckpointTaken(
                    shard.id(),
                    shard.epoch(),
                    plan.withOffset(offset.getAsLong()),
                    context.now().epochMillis()));
            return false;
        }
        return possible;
    }

    private boolean isUnchanged(ObservedNode member) {
        return member.isUpAs(NodeRole.REPLICA)
                && plan.processOf(member.id()).orElseThrow().isProcessOf(member)
                && member.reportedState()
                        .filter(state -> state.synced() && state.replicationId().equals(plan.replicationId()))
                        .isPresent();
    }
}
