package io.slotkeeper.core.replication;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.ReplicaProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches the replicas of one serving primary, and plans the shard's next {@link Checkpoint}. Its state is not replicated. */
final class ReplicaTracker {
    /** A replica keeps up if it reaches each offset of the primary within this time. Confirmations stall for that long. */
    static final long MAX_DELAY_MILLIS = 1000;

    /** How long a replica that fell behind must keep up before it is a member again. */
    private static final long STEADY_MILLIS = 2000;

    /** The primary's count of its replicas is this much older than the replicas' own reports, at most. */
    private static final long COUNT_DELAY_MILLIS = 3000;

    /** The minimum time between rounds, unless the members have changed. A round can fail at once. */
    private static final long MIN_INTERVAL_MILLIS = 100;

    private final ClusterModel context;
    private final long beganNanos;
    private final Map<NodeId, Stable<Long>> targetOffsets = new HashMap<>();
    private final Map<NodeId, Long> behindNanos = new HashMap<>();
    private final Map<NodeId, Long> removedNanos = new HashMap<>();
    private Stable<Integer> acks;
    private Stable<Integer> surplus;
    private long plannedNanos;
    private List<NodeId> plannedMembers = List.of();

    /** A value, and since when it has applied. */
    private record Stable<T>(T value, long sinceNanos) {
        Stable<T> update(T current, Moment now) {
            return current.equals(value) ? this : new Stable<>(current, now.nanos());
        }
    }

    ReplicaTracker(ClusterModel context) {
        this.context = context;
        this.beganNanos = context.now().nanos();
        this.plannedNanos = beganNanos;
        this.acks = new Stable<>(1, beganNanos);
        this.surplus = new Stable<>(0, beganNanos);
    }

    void update(ShardView view) {
        Moment now = context.now();
        acks = acks.update(context.state().map().acksOf(view.shard()).orElse(1), now);
        surplus = surplus.update(surplusReplicas(view), now);
        for (ObservedNode replica : view.replicas()) {
            Stable<Long> target = targetOffsets.get(replica.id());
            if (!isConnected(view, replica)) {
                targetOffsets.remove(replica.id());
            } else if (target == null || replica.offset() >= target.value()) {
                targetOffsets.put(replica.id(), new Stable<>(view.primary().offset(), now.nanos()));
            } else if (now.millisSince(target.sinceNanos()) > MAX_DELAY_MILLIS) {
                behindNanos.put(replica.id(), now.nanos());
            }
        }
        behindNanos.values().removeIf(nanos -> now.millisSince(nanos) > STEADY_MILLIS);
    }

    /**
     * Returns how many of the primary's replicas are not the shard's. A silent replica may or may not be among those that are
     * connected, so it can neither reveal a foreign replica nor explain away a known one.
     */
    private static int surplusReplicas(ShardView view) {
        int connected = view.primary()
                .condition()
                .map(NodeCondition::connectedReplicas)
                .orElse(OptionalInt.empty())
                .orElse(0);
        long attached = view.replicas().stream()
                .filter(replica -> replica.isUpWithState()
                        && replica.follows(view.primary().id()))
                .count();
        long silent = view.replicas().stream()
                .filter(replica -> !replica.isDown() && !replica.isUpWithState())
                .count();
        int known = view.checkpoint().map(Checkpoint::foreignReplicas).orElse(0);
        return (int) Math.max(0, Math.min(connected - attached, Math.max(connected - attached - silent, known)));
    }

    /** A replica that is briefly busy stays connected; its offset shows when it falls behind. */
    private static boolean isConnected(ShardView view, ObservedNode replica) {
        return replica.agentAlive()
                && !replica.isDown()
                && !replica.isIn(ProcessState.HUNG, ProcessState.LOADING)
                && replica.follows(view.primary().id())
                && view.lagBytes(replica) >= 0;
    }

    private List<NodeId> members(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> targetOffsets.containsKey(replica.id()) && !behindNanos.containsKey(replica.id()))
                .filter(replica -> !context.eligibility().isStandby(replica) && !replica.hasDiverged())
                .map(ObservedNode::id)
                .toList();
    }

    private int foreignReplicas(Optional<Checkpoint> committed) {
        return context.now().millisSince(surplus.sinceNanos()) >= COUNT_DELAY_MILLIS
                ? surplus.value()
                : committed.map(Checkpoint::foreignReplicas).orElse(0);
    }

    private static Optional<Checkpoint> currentCheckpoint(Optional<Checkpoint> committed, ShardView view) {
        return committed.filter(
                checkpoint -> checkpoint.isAbout(view.primary().reportedState().orElseThrow()));
    }

    /** Returns the checkpoint to commit at once if no replica keeps up. It only weakens the committed one, so it needs no round. */
    Optional<Checkpoint> emptiedCheckpoint(ShardView view) {
        Optional<Checkpoint> committed = context.state().checkpoint(view.shard().id());
        return currentCheckpoint(committed, view)
                .filter(checkpoint -> !checkpoint.isProvisional()
                        && members(view).isEmpty()
                        && !isTooEarly(view, committed, List.of()))
                .map(checkpoint -> checkpoint.withoutMembers(foreignReplicas(committed)))
                .filter(emptied -> !emptied.equals(committed.orElseThrow()));
    }

    /**
     * Returns the plan for a checkpoint round, unless the committed checkpoint is as good.
     *
     * @param barring whether the round would bar a replica, which makes it worthwhile
     */
    Optional<Checkpoint> nextCheckpoint(ShardView view, boolean barring) {
        Optional<Checkpoint> committed = context.state().checkpoint(view.shard().id());
        List<NodeId> members = members(view);
        if (isTooEarly(view, committed, members)
                || (members.isEmpty() && currentCheckpoint(committed, view).isPresent())) {
            return Optional.empty();
        }
        ReportedNodeState primary = view.primary().reportedState().orElseThrow();
        Checkpoint plan = new Checkpoint(
                primary.runId(),
                primary.replicationId(),
                0,
                Math.min(Math.max(1, members.size()), lowestAcksInUse(committed)),
                members,
                Stream.concat(
                                view.replicas().stream().map(replica -> processOf(replica, committed)),
                                recentlyRemoved(view, committed))
                        .toList(),
                foreignReplicas(committed),
                view.safeguards());
        boolean changesSet = committed.isEmpty() || !committed.get().members().equals(plan.members());
        boolean due = context.now().millisSince(plannedNanos) >= MIN_INTERVAL_MILLIS
                ? changesSet || barring || isBetter(view, plan, committed.get())
                : changesSet && !members.equals(plannedMembers);
        if (!due) {
            return Optional.empty();
        }
        plannedNanos = context.now().nanos();
        plannedMembers = members;
        return Optional.of(plan);
    }

    /** The first set needs a member. After a promotion or a leader change, the replicas get a moment to connect and report. */
    private boolean isTooEarly(ShardView view, Optional<Checkpoint> committed, List<NodeId> members) {
        if (committed.isEmpty()) {
            return members.isEmpty() || isMovingUnconfirmed(view.shard().id());
        }
        return context.now().millisSince(beganNanos) < MAX_DELAY_MILLIS
                && members.size() < acks.value()
                && (committed.get().isProvisional() || view.anyReplica(ObservedNode::awaitsFirstHeartbeat));
    }

    /** A key-by-key migration completes without the target's replicas. */
    private boolean isMovingUnconfirmed(String shard) {
        return context.state()
                .operations()
                .batches()
                .filter(batch -> batch.move().from().equals(shard))
                .anyMatch(batch -> batch.state() == SlotBatch.State.HANDED_OVER);
    }

    /** Clients may still use the values of a set that has just ended, so a new one starts with 1. */
    private int lowestAcksInUse(Optional<Checkpoint> committed) {
        return context.now().millisSince(acks.sinceNanos()) >= InSyncSet.EXPIRY_MILLIS
                ? acks.value()
                : committed.map(Checkpoint::minAcks).orElse(1);
    }

    /** A new leader has no report of a silent replica, but an older one serves as well. */
    private static ReplicaProcess processOf(ObservedNode replica, Optional<Checkpoint> committed) {
        return committed
                .filter(checkpoint -> replica.report().isEmpty())
                .flatMap(checkpoint -> checkpoint.processOf(replica.id()))
                .orElseGet(() -> replica.asReplicaProcess());
    }

    /** A removed replica may stay connected. It is listed until it would count as foreign. */
    private Stream<ReplicaProcess> recentlyRemoved(ShardView view, Optional<Checkpoint> committed) {
        Set<NodeId> removed = committed.stream()
                .flatMap(checkpoint -> checkpoint.replicas().stream())
                .map(ReplicaProcess::node)
                .filter(node -> view.replica(node).isEmpty())
                .collect(Collectors.toSet());
        removedNanos.keySet().retainAll(removed);
        removed.forEach(node -> removedNanos.putIfAbsent(node, context.now().nanos()));
        return removed.stream()
                .filter(node ->
                        context.now().millisSince(removedNanos.get(node)) <= COUNT_DELAY_MILLIS + MAX_DELAY_MILLIS)
                .map(ReplicaProcess::unknown);
    }

    private static boolean isBetter(ShardView view, Checkpoint plan, Checkpoint committed) {
        return !plan.primaryRunId().equals(committed.primaryRunId())
                || !plan.replicationId().equals(committed.replicationId())
                || plan.minAcks() != committed.minAcks()
                || plan.safeguards().hasNewPersistence(committed.safeguards())
                || plan.foreignReplicas() != committed.foreignReplicas()
                || plan.replicas().size() != committed.replicas().size()
                || view.anyReplica(replica -> committed
                        .processOf(replica.id())
                        .map(replica::hasChangedSince)
                        .orElse(true));
    }
}
