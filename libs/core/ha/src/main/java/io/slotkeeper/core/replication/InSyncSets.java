package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.SlotMapRecord;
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
 *   a node saves its data differently                              records that
 *   a replica's host has been lost for some seconds                bars it; see {@link ReplicaBar}
 * </pre>
 */
public final class InSyncSets {
    private final LoopContext context;
    private final Map<String, ReplicaTracker> trackers = new HashMap<>();
    private final Map<String, CheckpointRound> rounds = new HashMap<>();
    private final Map<String, ReplicaBar> bars = new HashMap<>();
    private final Successions successions;

    public InSyncSets(LoopContext context) {
        this.context = context;
        this.successions = new Successions(context);
    }

    /** Must run before the leader acts on an election. */
    public void onApplied(SlotMapRecord record) {
        if (record instanceof PrimaryElected elected
                && elected.election()
                        .equals(context.state()
                                .elections()
                                .get(elected.election().shard()))) {
            successions.onElected(elected.election());
        }
    }

    public void reconcile(Shard shard) {
        liftUnusedBar(shard);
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
        successions.reconcile(view);
        if (obstacle.isPresent() || !hasServingPrimary(view)) {
            trackers.remove(shard.id());
            rounds.remove(shard.id());
        } else {
            advance(view);
        }
    }

    private Optional<String> obstacle(Shard shard) {
        if (shard.state() == ShardState.OBSERVED || context.management().mode() == ManagementMode.OBSERVING) {
            return Optional.of("Slotkeeper does not manage it");
        }
        return context.state().replicaRoles().promotable(shard).isEmpty()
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
        ReplicaBar bar = barOf(view.shard());
        bar.update(view);
        if (recordAddedReplicas(view.shard()) || endBar(view)) {
            rounds.remove(shard);
            return;
        }
        CheckpointRound round = rounds.get(shard);
        if (round != null && !round.advance(view)) {
            rounds.remove(shard);
        }
        if (!rounds.containsKey(shard) && !context.isProposing(ProposalSubject.inSyncSet(shard))) {
            tracker.emptiedCheckpoint(view).ifPresent(emptied -> propose(view.shard(), emptied));
            List<NodeId> barring =
                    view.checkpoint().map(committed -> bar.due(view, committed)).orElse(List.of());
            tracker.nextCheckpoint(view, !barring.isEmpty()).ifPresent(plan -> startRound(view, plan, barring));
        }
    }

    private void startRound(ShardView view, Checkpoint plan, List<NodeId> barring) {
        String shard = view.shard().id();
        CheckpointRound round = new CheckpointRound(context, view, plan, barring, () -> reconcile(shard));
        if (round.isBarring()) {
            barOf(view.shard()).onBarring();
        }
        rounds.put(shard, round);
        round.start();
    }

    private ReplicaBar barOf(Shard shard) {
        return bars.computeIfAbsent(shard.id(), id -> new ReplicaBar(context));
    }

    /** Returns the replicas that the committed checkpoint names as barred. */
    static List<NodeId> barred(LoopContext context, Shard shard) {
        return context.state()
                .checkpoint(shard.id())
                .map(checkpoint -> checkpoint.safeguards().barred())
                .orElse(List.of());
    }

    /** Proposes the checkpoint without its barred replicas if the bar must end, and returns whether it must. */
    private boolean endBar(ShardView view) {
        boolean due = ReplicaBar.mustEnd(view, barred(context, view.shard()));
        if (due) {
            propose(
                    view.shard(),
                    context.state().checkpoint(view.shard().id()).orElseThrow().withBarred(List.of()));
        }
        return due;
    }

    /** Lifts a bar on which no checkpoint relies, even if the shard no longer protects confirmed writes. */
    private void liftUnusedBar(Shard shard) {
        ObservedNode primary = context.observed(shard.primary());
        CheckpointRound round = rounds.get(shard.id());
        if (primary.isUpAs(NodeRole.PRIMARY)
                && primary.reportedState().orElseThrow().syncGuard() == SyncGuard.BARRED) {
            boolean pending =
                    (round != null && round.isBarring()) || context.isProposing(ProposalSubject.inSyncSet(shard.id()));
            context.view(shard)
                    .evidence()
                    .unbar(barred(context, shard), pending)
                    .permit()
                    .ifPresent(permit -> barOf(shard).lift(primary.node(), permit));
        }
    }

    private void propose(Shard shard, Checkpoint checkpoint) {
        context.propose(new CheckpointTaken(
                shard.id(), shard.epoch(), checkpoint, context.now().epochMillis()));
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
            propose(shard, committed.orElseThrow().withAdded(added));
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
