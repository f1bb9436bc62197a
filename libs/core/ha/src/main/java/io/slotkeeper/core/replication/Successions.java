package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.ReplicaProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a new primary a provisional {@link Checkpoint} that needs none of its replicas, so that the shard can fail over again at
 * once. The other nodes are noted at the election, before they can have acknowledged any write of the new primary.
 */
final class Successions {
    private final LoopContext context;
    private final Map<String, Notes> byShard = new HashMap<>();

    /**
     * What was known at an election.
     *
     * @param holders the replicas that have all confirmed writes, whatever the old primary still does
     */
    private record Notes(
            long epoch, String candidateRunId, Checkpoint before, List<ReplicaProcess> others, List<NodeId> holders) {}

    Successions(LoopContext context) {
        this.context = context;
    }

    /** Takes the notes for an election that this leader has not acted on yet. */
    void onElected(Election election) {
        ShardView view =
                context.view(context.state().map().shard(election.shard()).orElseThrow());
        Optional<Checkpoint> before = view.checkpoint().filter(checkpoint -> !checkpoint.isPending());
        Optional<ObservedNode> candidate =
                view.replica(election.candidate()).filter(node -> node.isUpAs(NodeRole.REPLICA));
        if (before.isEmpty() || candidate.isEmpty()) {
            return;
        }
        List<ObservedNode> others = view.nodes()
                .filter(node -> !node.id().equals(election.candidate()))
                .toList();
        List<NodeId> holders = others.stream()
                .filter(node -> node.isUpAs(NodeRole.REPLICA) && !node.equals(view.primary()))
                .filter(node -> ConfirmedWrites.doubtWithoutFiles(view, node, other -> false)
                        .isEmpty())
                .map(ObservedNode::id)
                .toList();
        byShard.put(
                election.shard(),
                new Notes(
                        election.epoch(),
                        candidate.get().runId(),
                        before.get(),
                        others.stream().map(ObservedNode::asReplicaProcess).toList(),
                        holders));
    }

    /** Proposes the provisional checkpoint once the election is complete, even if the new primary has failed since. */
    void reconcile(ShardView view) {
        if (view.shard().state() != ShardState.ACTIVE) {
            return;
        }
        Notes notes = byShard.remove(view.shard().id());
        Optional<Checkpoint> pending = view.checkpoint().filter(Checkpoint::isPending);
        if (notes == null || pending.isEmpty() || notes.epoch != view.shard().epoch()) {
            return;
        }
        view.primary()
                .reportedState()
                .filter(state ->
                        state.role() == NodeRole.PRIMARY && state.runId().equals(notes.candidateRunId))
                .ifPresent(state -> context.propose(new CheckpointTaken(
                        view.shard().id(),
                        notes.epoch,
                        provisional(view, state, notes, pending.get()),
                        context.now().epochMillis())));
    }

    private static Checkpoint provisional(ShardView view, ReportedNodeState primary, Notes notes, Checkpoint pending) {
        return new Checkpoint(
                primary.runId(),
                primary.replicationId(),
                primary.offset(),
                pending.minAcks(),
                List.of(),
                notes.others,
                notes.before.foreignReplicas(),
                view.safeguards().withPredecessor(notes.before.replicationId(), notes.holders));
    }
}
