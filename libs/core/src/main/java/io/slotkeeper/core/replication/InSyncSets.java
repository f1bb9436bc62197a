package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.Checkpoint;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.RecordType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Maintains each shard's in-sync set and {@link Checkpoint} under {@code write-safety confirmed}. Every set with members comes from a {@link CheckpointRound}, so a replica is a member only once it has caught up, and clients wait for fewer replicas only after the
 * commit.
 *
 * <pre>
 * condition                                                        the next checkpoint
 * a member is down, disconnected, or does not keep up              drops it, and lowers acks and minAcks
 * another replica keeps up                                         adds it, and raises acks
 * no client can still use a lower value than acks                  raises minAcks to acks
 * a replica has stopped, restarted or connected, or was removed    records that, so that a proof can rule it out
 * foreign replicas have come or gone                               records their number
 * </pre>
 */
public final class InSyncSets {
    private final LoopContext context;
    private final Map<String, ReplicaTracker> trackers = new HashMap<>();
    private final Map<String, CheckpointRound> rounds = new HashMap<>();

    public InSyncSets(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        boolean enabled = context.options().policies().writeSafety() == WriteSafety.CONFIRMED;
        if (!enabled && context.state().map().inSyncSets().isEmpty()) {
            return;
        }
        Optional<String> obstacle = enabled ? obstacle(shard) : Optional.of("write-safety is no longer confirmed");
        if (obstacle.isPresent() && context.state().checkpoint(shard.id()).isPresent()) {
            String text = ShardNames.capitalized(shard) + " no longer protects confirmed writes, because "
                    + obstacle.get() + ".";
            context.propose(new InSyncSetEnded(
                    shard.id(), "IN_SYNC_SET_ENDED", text, context.now().epochMillis()));
        }
        ShardView view = context.view(shard);
        if (obstacle.isPresent() || !hasServingPrimary(view)) {
            trackers.remove(shard.id());
            rounds.remove(shard.id());
        } else if (context.isReadable(RecordType.CHECKPOINT_TAKEN)) {
            advance(view);
        } else {
            context.features().onWithheld(RecordType.CHECKPOINT_TAKEN);
        }
    }

    private Optional<String> obstacle(Shard shard) {
        if (shard.state() == ShardState.OBSERVED || context.management().mode() == ManagementMode.OBSERVING) {
            return Optional.of("Slotkeeper does not manage it");
        }
        return context.state().maintenance().replicaRoles().promotable(shard).isEmpty()
                ? Optional.of("it has no replica that could be promoted")
                : Optional.empty();
    }

    private boolean hasServingPrimary(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE
                && context.isManaging()
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && !view.isPrimaryUnverified()
                && !view.hasPrimaryRestarted();
    }

    private void advance(ShardView view) {
        String shard = view.shard().id();
        ReplicaTracker tracker = trackers.computeIfAbsent(shard, id -> new ReplicaTracker(context));
        tracker.update(view);
        if (recordAddedReplicas(view.shard())) {
            rounds.remove(shard);
            return;
        }
        CheckpointRound round = rounds.get(shard);
        if (round != null && !round.advance(view)) {
            rounds.remove(shard);
        }
        if (!rounds.containsKey(shard) && !context.isProposing(ProposalSubject.inSyncSet(shard))) {
            tracker.emptiedCheckpoint(view)
                    .ifPresent(emptied -> context.propose(new CheckpointTaken(
                            shard, view.shard().epoch(), emptied, context.now().epochMillis())));
            tracker.nextCheckpoint(view).ifPresent(checkpoint -> {
                CheckpointRound started =
                        new CheckpointRound(context, view.shard(), checkpoint, () -> reconcile(shard));
                rounds.put(shard, started);
                started.start();
            });
        }
    }

    /**
     * Proposes to list new replicas in the checkpoint, and returns whether there are any. That cannot wait for a round, because a
     * replica may answer {@code WAIT} and be removed again while a member is stalled.
     */
    private boolean recordAddedReplicas(Shard shard) {
        Optional<Checkpoint> committed =
                context.state().checkpoint(shard.id()).filter(checkpoint -> !checkpoint.isPending());
        List<NodeId> added = Stream.concat(shard.replicas().stream(), replicasOfEmptiedSources(shard))
                .map(Node::id)
                .filter(node -> committed
                        .filter(checkpoint -> checkpoint.processOf(node).isEmpty())
                        .isPresent())
                .toList();
        if (!added.isEmpty()) {
            context.propose(new CheckpointTaken(
                    shard.id(),
                    shard.epoch(),
                    committed.orElseThrow().withAdded(added),
                    context.now().epochMillis()));
        }
        return !added.isEmpty();
    }

    /** Redis attaches the replicas of a shard that gives away its last slot to the primary that receives it. */
    private Stream<Node> replicasOfEmptiedSources(Shard target) {
        return context.state()
                .operations()
                .batches()
                .filter(batch -> batch.move().to().equals(target.id()))
                .map(batch -> batch.move().from())
                .distinct()
                .flatMap(source -> context.state().map().shard(source).stream())
                .filter(source -> source.slots().isEmpty())
                .flatMap(source -> source.replicas().stream());
    }

    private void reconcile(String shard) {
        context.state().map().shard(shard).ifPresent(this::reconcile);
    }
}
