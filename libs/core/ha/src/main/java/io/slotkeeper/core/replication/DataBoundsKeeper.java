package io.slotkeeper.core.replication;

import io.slotkeeper.core.agent.LastWrite;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardData;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.raftlog.RecordType;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataBoundsChanged;
import io.slotkeeper.core.raftlog.Safeguards.Persistence;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.safety.StreamOffset;
import io.slotkeeper.core.safety.WaitReason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps the {@link DataBounds} of each shard current while its primary serves. An instance belongs to one leadership.
 *
 * <pre>
 * bound      set when                                                dropped when
 * required   a replica lacks writes that are old enough              never; newer writes replace it
 * ceiling    the primary has no acknowledgments from the replica,    the replica may be connected again
 *            and has written a marker since
 * diverged   the node has data that the primary must not overwrite   it is in sync, or blank
 * </pre>
 *
 * <p>The primary's own count of its replicas is the evidence for a ceiling. A replica that the leader cannot reach may still replicate.
 */
public final class DataBoundsKeeper {

    private static final long SAMPLE_INTERVAL_NANOS = 250_000_000;

    private final LoopContext context;
    private final Map<String, Progress> progress = new HashMap<>();

    /** The writes in one stream of a primary. Times are those of its heartbeats, so nothing ages while it is silent. */
    private static final class Progress {

        private record Sample(long nanos, StreamOffset end) {}

        final String replicationId;
        final LastWrite lastWrite = new LastWrite();

        /** For each disconnected replica, the end of the primary's writes when that was first seen. */
        final Map<NodeId, StreamOffset> disconnectedAt = new HashMap<>();

        private final Deque<Sample> recent = new ArrayDeque<>();
        private Optional<StreamOffset> required = Optional.empty();

        Progress(String replicationId) {
            this.replicationId = replicationId;
        }

        /** Returns the end of the writes that are old enough to be required. */
        Optional<StreamOffset> onHeartbeat(ReportedNodeState primary, long nanos) {
            lastWrite.onOffset(primary.replicationId(), primary.offset());
            if (recent.isEmpty() || nanos - recent.getLast().nanos >= SAMPLE_INTERVAL_NANOS) {
                recent.add(new Sample(nanos, lastWrite.end()));
            }
            while (nanos - recent.getFirst().nanos >= DataBounds.MAX_LAG_MILLIS * 1_000_000) {
                required = Optional.of(recent.removeFirst().end);
            }
            return required;
        }
    }

    public DataBoundsKeeper(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        if (view.committed().dataSet().isEmpty()) {
            progress.remove(shard.id());
            return;
        }
        if (shard.state() != ShardState.ACTIVE) {
            return;
        }
        DataBounds committed = context.state().dataBounds().getOrDefault(shard.id(), DataBounds.NONE);
        DataBounds next = isServing(view) ? observe(view, committed) : withoutReconnected(view, committed);
        if (!next.equals(committed) && context.isReadable(RecordType.DATA_BOUNDS_CHANGED)) {
            context.propose(new DataBoundsChanged(shard.id(), next));
        }
    }

    private static boolean isServing(ShardView view) {
        return view.primary().isUpAs(NodeRole.PRIMARY)
                && !view.isPrimaryUnverified()
                && view.committed()
                        .isRecordedProcess(view.primary().reportedState().orElseThrow());
    }

    private DataBounds observe(ShardView view, DataBounds committed) {
        ReportedNodeState primary = view.primary().reportedState().orElseThrow();
        Progress writes = progress.compute(
                view.shard().id(),
                (id, known) -> known != null && known.replicationId.equals(primary.replicationId())
                        ? known
                        : new Progress(primary.replicationId()));
        Optional<StreamOffset> required = writes.onHeartbeat(
                primary, context.sessionOf(view.primary().node()).orElseThrow().receivedNanos());
        context.requireWrites(view.shard(), required);
        return new DataBounds(
                view.shard().epoch(),
                primaryFiles(view, committed),
                required.filter(end -> isNeeded(view, end, committed)).or(committed::required),
                ceilings(view, writes, committed),
                view.replicas().stream()
                        .filter(node -> hasDiverged(view, node, committed))
                        .map(ObservedNode::id)
                        .toList());
    }

    /** The primary may be serving although its agent is silent. */
    private static DataBounds withoutReconnected(ShardView view, DataBounds committed) {
        SortedMap<NodeId, StreamOffset> ceilings = new TreeMap<>(committed.ceilings());
        boolean changed = ceilings.keySet()
                .removeIf(id -> view.replica(id)
                        .filter(replica -> isConnected(view, replica))
                        .isPresent());
        return changed
                ? new DataBounds(
                        view.shard().epoch(), Optional.empty(), committed.required(), ceilings, committed.diverged())
                : committed;
    }

    private static Optional<Persistence> primaryFiles(ShardView view, DataBounds committed) {
        return Optional.ofNullable(
                        view.safeguards().persistence().get(view.primary().id()))
                .map(current -> committed
                        .primaryFiles()
                        .filter(known -> committed.epoch() == view.shard().epoch() && current.isLike(known))
                        .orElse(current));
    }

    /** Returns whether the Raft log does not yet show that some replica is stale. */
    private static boolean isNeeded(ShardView view, StreamOffset required, DataBounds committed) {
        ShardData data = view.data();
        return view.anyReplica(replica -> data.lacks(replica, required)
                && committed.required().filter(end -> data.lacks(replica, end)).isEmpty());
    }

    private static SortedMap<NodeId, StreamOffset> ceilings(ShardView view, Progress writes, DataBounds committed) {
        Set<NodeId> disconnected = disconnected(view);
        writes.disconnectedAt.keySet().retainAll(disconnected);
        Optional<ReplicationHistory> history = view.primary().data().flatMap(DataReport::history);
        SortedMap<NodeId, StreamOffset> ceilings = new TreeMap<>();
        for (NodeId replica : disconnected) {
            StreamOffset end = writes.disconnectedAt.computeIfAbsent(replica, id -> writes.lastWrite.end());
            Optional.ofNullable(committed.ceilings().get(replica))
                    .filter(known ->
                            history.map(marker -> marker.includes(known)).orElse(true))
                    .or(() -> history.filter(marker -> marker.includes(end) || writes.lastWrite.isMarkerOf(marker))
                            .flatMap(ReplicationHistory::last)
                            .map(ReplicationHistory.Point::position))
                    .ifPresent(ceiling -> ceilings.put(replica, ceiling));
        }
        return ceilings;
    }

    /** Returns the replicas that are not seen to be connected, if the others account for all acknowledgments that the primary gets. */
    private static Set<NodeId> disconnected(ShardView view) {
        Set<NodeId> others = view.replicas().stream()
                .filter(replica -> !isConnected(view, replica))
                .map(ObservedNode::id)
                .collect(Collectors.toSet());
        int acknowledging = view.primary()
                .reportedState()
                .orElseThrow()
                .replicaRequirement()
                .goodReplicas();
        return acknowledging <= view.replicas().size() - others.size() ? others : Set.of();
    }

    private static boolean isConnected(ShardView view, ObservedNode replica) {
        return replica.isUp()
                && replica.follows(view.primary().id())
                && !view.data().isStale(replica);
    }

    private static boolean hasDiverged(ShardView view, ObservedNode node, DataBounds committed) {
        boolean before = committed.diverged().contains(node.id());
        if (!node.isUpWithState() || node.isDataExpected()) {
            return before;
        }
        return !node.follows(view.primary().id())
                && view.evidence()
                        .wipe(node)
                        .waitReason()
                        .filter(reason ->
                                before || reason == WaitReason.NEWER_DATA || reason == WaitReason.DATA_CONFLICT)
                        .isPresent();
    }
}
