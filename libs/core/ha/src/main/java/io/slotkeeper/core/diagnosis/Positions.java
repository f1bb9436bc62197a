package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.safety.AofEnd;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.Position;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.safety.StreamOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates the reports about a node into a {@link Position}. Every node must have a reported state. Pure. */
public final class Positions {

    /** What a replica reports while it has no offset. No command is one byte long. */
    private static final long NO_OFFSET = 1;

    private Positions() {}

    /** Returns what a server holds that is not known to belong to the shard. */
    public static Position ofUnknownServer(ReportedNodeState state, Optional<DataReport> data) {
        return of(
                Optional.empty(),
                state,
                data,
                data.flatMap(DataReport::history).orElse(ReplicationHistory.NONE),
                false,
                state.keys() == 0,
                false);
    }

    /** Returns what the node holds, judged by its own reports and the streams in the Raft log. */
    public static Position of(ShardView view, ObservedNode node) {
        return of(view, node, node.data().flatMap(DataReport::history).orElse(ReplicationHistory.NONE));
    }

    private static Position of(ShardView view, ObservedNode node, ReplicationHistory history) {
        return of(
                view.committed().dataSet(),
                node.reportedState().orElseThrow(),
                node.data(),
                history,
                node.id().equals(view.primary().id()),
                isBlank(view, node),
                view.committed().bounds().diverged().contains(node.id()));
    }

    /**
     * Returns whether the node has neither keys nor a position. A node whose keys the clients have deleted still has the shard's
     * history marker, and can be newer than a node with keys. The marker proves nothing on a node that may have deleted its keys by
     * itself, as a former primary does.
     */
    public static boolean isBlank(ShardView view, ObservedNode node) {
        ReportedNodeState state = node.reportedState().orElseThrow();
        if (state.keys() > 0
                || (node.isDataExpected()
                        && view.committed().dataSet().filter(DataSet::marked).isPresent())) {
            return false;
        }
        boolean marked = node.data()
                .flatMap(DataReport::history)
                .flatMap(ReplicationHistory::last)
                .flatMap(marker -> view.committed().dataSet().filter(known -> known.hasStream(marker.idPrefix())))
                .isPresent();
        boolean changedOnlyByClients = state.synced()
                ? state.offset() > NO_OFFSET
                : isUntouched(node.data())
                        || (node.id().equals(view.primary().id())
                                && !state.slots().isEmpty());
        return !(marked && changedOnlyByClients);
    }

    /** Returns the position by offsets alone, for as long as a marker is unread or may be outdated. */
    static Position withoutMarker(ShardView view, ObservedNode node) {
        return of(view, node, ReplicationHistory.NONE);
    }

    private static Position of(
            Optional<DataSet> dataSet,
            ReportedNodeState state,
            Optional<DataReport> data,
            ReplicationHistory history,
            boolean published,
            boolean blank,
            boolean diverged) {
        StreamOffset head = new StreamOffset(state.replicationId(), state.offset());
        Optional<StreamOffset> fork = fork(state, data);
        boolean written = hasWritesInOwnStream(state, data, fork, published);
        List<StreamOffset> reached = new ArrayList<>(fork.stream().toList());
        reached.add(state.role() == NodeRole.PRIMARY ? StreamOffset.endOf(head.stream()) : head);
        List<StreamOffset> ends = written || fork.isEmpty() ? List.of(head) : List.of(head, fork.get());
        boolean recorded = history.includes(new StreamOffset(head.stream(), 0))
                || dataSet.map(known -> known.hasStream(head.stream())).orElse(state.synced());
        boolean unrecorded = (written && !recorded) || (diverged && !published && !(state.synced() && recorded));
        Position.Tail tail = unrecorded ? Position.Tail.UNRECORDED : tail(state, data);
        return new Position(blank, history, reached, ends, tail, aofEnd(tail, data));
    }

    /** Unrecorded writes lengthen an AOF too, but are not the shard's. */
    private static Optional<AofEnd> aofEnd(Position.Tail tail, Optional<DataReport> data) {
        return switch (tail) {
            case NONE -> Optional.of(AofEnd.AT_MARKER);
            case UNRECORDED -> Optional.empty();
            case UNKNOWN -> data.flatMap(report -> report.files().aofEnd());
            case RECORDED -> data.flatMap(report -> report.files().aofEnd()).map(AofEnd::asReplicated);
        };
    }

    /** Returns the end of the stream that the node's current stream continues. */
    static Optional<StreamOffset> fork(ReportedNodeState state, Optional<DataReport> data) {
        ResumePoint loaded = state.resumePoint();
        return loaded.replicationId().isEmpty()
                ? data.filter(report -> !report.previousReplicationId().isEmpty())
                        .map(report -> new StreamOffset(report.previousReplicationId(), report.startOffset()))
                : Optional.of(new StreamOffset(loaded.replicationId(), loaded.offset() - 1));
    }

    /**
     * The offset of a restarted server proves little. It stands still until a replica connects, unless the server has loaded an
     * RDB, and it counts expired keys and, on Redis 8, the loaded AOF.
     *
     * @param published whether the slot map sends clients to the node. Any other restarted node is closed by its boot guard
     */
    private static boolean hasWritesInOwnStream(
            ReportedNodeState state, Optional<DataReport> data, Optional<StreamOffset> fork, boolean published) {
        boolean advanced = state.offset() > fork.map(StreamOffset::offset).orElse(NO_OFFSET);
        if (state.synced()
                || (fork.isPresent() && state.resumePoint().replicationId().isEmpty() && !isUntouched(data))) {
            return advanced;
        }
        if (!published || isUntouched(data)) {
            return false;
        }
        return advanced || (fork.isEmpty() && data.isPresent());
    }

    private static boolean isUntouched(Optional<DataReport> data) {
        return data.filter(DataReport::noWritesSinceStart).isPresent();
    }

    private static Position.Tail tail(ReportedNodeState state, Optional<DataReport> data) {
        if (!state.synced() || data.isEmpty()) {
            return Position.Tail.UNKNOWN;
        }
        return data.get().writesAfterCheckpoint() ? Position.Tail.RECORDED : Position.Tail.NONE;
    }

    /**
     * Completes the position of a primary that was elected or verified. Its marker may not show its election yet, and all that
     * it lacks of the shard's earlier streams is a reported loss.
     */
    static Position asAuthoritative(ShardView view, Position reported) {
        ReportedNodeState state = view.primary().reportedState().orElseThrow();
        CommittedData committed = view.committed();
        ReplicationHistory history = reported.history();
        if (history.last().isPresent()) {
            history = history.advancedTo(state.replicationId(), state.offset(), committed.election())
                    .withSurvivedElection(
                            committed.newestElection() > committed.election() ? committed.newestElection() : 0);
        }
        List<StreamOffset> reached = new ArrayList<>(reported.reached());
        // A node can be elected just after it has lost its data. Its blocked full syncs are the last chance to notice
        // that.
        committed
                .dataSet()
                .filter(known -> !reported.empty() && (known.isRelatedTo(reported) || !state.fullSyncBlocked()))
                .ifPresent(known -> known.streams().forEach(stream -> reached.add(StreamOffset.endOf(stream))));
        return new Position(
                reported.empty(),
                history,
                reached,
                reported.ends().subList(0, 1),
                Position.Tail.RECORDED,
                Optional.empty());
    }
}
