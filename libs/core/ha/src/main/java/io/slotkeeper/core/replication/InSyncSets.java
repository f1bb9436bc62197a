package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.Election;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.ReplicaProcess;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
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
    private static final class CheckpointRound {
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
            context.ask(node, command, ReplicaTracker.MAX_DELAY_MILLIS, callback);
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
                    && member.reports(
                            state -> state.synced() && state.replicationId().equals(plan.replicationId()));
        }
    }

    /**
     * Gives a new primary a provisional {@link Checkpoint} that needs none of its replicas, so that the shard can fail over again at
     * once. The other nodes are noted at the election, before they can have acknowledged any write of the new primary.
     */
    private static final class Successions {
        private final LoopContext context;
        private final Map<String, Notes> byShard = new HashMap<>();

        /**
         * What was known at an election.
         *
         * @param holders the replicas that have all confirmed writes, whatever the old primary still does
         */
        private record Notes(
                long epoch,
                String candidateRunId,
                Checkpoint before,
                List<ReplicaProcess> others,
                List<NodeId> holders) {}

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
            if (notes == null
                    || pending.isEmpty()
                    || notes.epoch != view.shard().epoch()) {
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

        private static Checkpoint provisional(
                ShardView view, ReportedNodeState primary, Notes notes, Checkpoint pending) {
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
}
