package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes a planned {@link Checkpoint} true, and then proposes it. The order matters:
 *
 * <ol>
 *   <li>The replicas' processes are noted, in the plan.
 *   <li>The primary reports its offset afterwards, so that offset includes all that earlier processes have acknowledged.
 *   <li>Every member reports that offset or a higher one.
 * </ol>
 *
 * <p>A round can also bar replicas. The primary then reports how many remain connected. All replicas that are not barred and have
 * a link must reach its offset, which shows that they are the connected ones.
 */
final class CheckpointRound {
    private final LoopContext context;
    private final Shard shard;
    private final Checkpoint plan;
    private final Runnable onReply;
    private final long beganNanos;
    /** The replicas that this round bars, instead of those that the committed checkpoint names. */
    private final List<NodeId> barring;
    /** The replicas that must reach the offset. */
    private final List<NodeId> witnesses;

    private boolean failed;
    private OptionalLong offset = OptionalLong.empty();

    CheckpointRound(LoopContext context, ShardView view, Checkpoint plan, List<NodeId> barring, Runnable onReply) {
        this.context = context;
        this.shard = view.shard();
        this.barring = barring;
        this.witnesses = barring.isEmpty()
                ? plan.members()
                : Stream.concat(plan.members().stream(), ReplicaBar.connected(view).stream())
                        .distinct()
                        .toList();
        this.plan = plan;
        this.onReply = onReply;
        this.beganNanos = context.now().nanos();
    }

    void start() {
        send(shard.primary(), isBarring() ? new AgentCommand.BarReplicas() : new AgentCommand.Report(), outcome -> {
            failed = isBarring()
                    && outcome.stats().getOrDefault(AgentCommand.BarReplicas.CONNECTED, -1L) != witnesses.size();
            outcome.currentState()
                    .filter(state -> !failed && plan.isAbout(state))
                    .ifPresent(this::onPrimaryOffset);
        });
    }

    boolean isBarring() {
        return !barring.isEmpty();
    }

    private void onPrimaryOffset(ReportedNodeState primary) {
        offset = OptionalLong.of(primary.offset());
        // The members' next heartbeats would do, but clients may be waiting for a replica that is down.
        shard.replicas().stream()
                .filter(replica -> witnesses.contains(replica.id()))
                .forEach(member -> send(member, new AgentCommand.Report(), outcome -> onReply.run()));
        onReply.run();
    }

    private void send(Node node, AgentCommand command, Consumer<CommandOutcome> callback) {
        context.send(node, "", 0, command, Long.MAX_VALUE, ReplicaTracker.MAX_DELAY_MILLIS, callback);
    }

    /** Proposes the checkpoint once it is true. Returns whether the round goes on. */
    boolean advance(ShardView view) {
        List<ObservedNode> members = view.replicas().stream()
                .filter(replica -> witnesses.contains(replica.id()))
                .toList();
        boolean possible = !failed
                && view.shard().epoch() == shard.epoch()
                && members.size() == witnesses.size()
                && members.stream().allMatch(this::isUnchanged)
                && context.now().millisSince(beganNanos) <= 2 * ReplicaTracker.MAX_DELAY_MILLIS;
        if (possible
                && offset.isPresent()
                && members.stream().allMatch(member -> member.offset() >= offset.getAsLong())) {
            List<NodeId> barred = isBarring() ? barring : InSyncSets.barred(context, shard);
            context.propose(new CheckpointTaken(
                    shard.id(),
                    shard.epoch(),
                    plan.withOffset(offset.getAsLong()).withBarred(barred),
                    context.now().epochMillis()));
            return false;
        }
        return possible;
    }

    private boolean isUnchanged(ObservedNode member) {
        return member.isUpAs(NodeRole.REPLICA)
                && member.runs(plan.processOf(member.id()).orElseThrow())
                && member.reportedState()
                        .filter(state -> state.synced() && state.replicationId().equals(plan.replicationId()))
                        .isPresent();
    }
}
