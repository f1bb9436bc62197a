package io.slotkeeper.core.replication;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.Positions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataSetChanged;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Position;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.Optional;

/**
 * Keeps each shard's {@link DataSet} in the Raft log current. A stream is recorded once a primary that was elected or verified
 * writes it. The identity changes only if the shard continues with unrelated data: all its nodes were empty, or the operator
 * has chosen that data.
 *
 * <p>Nothing is recorded while a coordinator could not read the record. Foreign data is then recognized only by comparing
 * two nodes.
 */
public record DataSets(LoopContext context) {

    public void reconcile(Shard shard) {
        ShardView view = context.view(shard);
        if (shard.state() == ShardState.ACTIVE
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && !isCurrent(view)
                && (!view.primary().dataAwaited() || wasJustPromoted(view))
                && (!view.isPrimaryUnverified() || asReplica(view.primary()).isPresent())
                && !view.data().isForeign(view.primary())) {
            accept(view);
        }
    }

    private static boolean isCurrent(ShardView view) {
        ReportedNodeState primary = view.primary().reportedState().orElseThrow();
        return view.committed()
                .dataSet()
                .filter(known -> known.epoch() == view.shard().epoch()
                        && known.primaryRunId().equals(primary.runId())
                        && known.hasStream(primary.replicationId())
                        && (known.marked()
                                || view.primary()
                                        .data()
                                        .flatMap(DataReport::history)
                                        .flatMap(ReplicationHistory::last)
                                        .isEmpty()))
                .isPresent();
    }

    /**
     * Returns whether the primary was promoted from a recorded stream. Its new stream is then recorded without its data report, because
     * replicas without a marker look foreign if it fails first.
     */
    private boolean wasJustPromoted(ShardView view) {
        return view.committed()
                .dataSet()
                .filter(known -> known.epoch() < view.shard().epoch())
                .flatMap(known -> asReplica(view.primary()).filter(before -> known.hasStream(before.replicationId())))
                .isPresent();
    }

    /**
     * Returns the last state of the primary's process as a synced replica. One that was promoted manually still has its boot guard, although
     * its data does not come from its disk.
     */
    private Optional<ReportedNodeState> asReplica(ObservedNode primary) {
        return context.sessionOf(primary.node())
                .flatMap(AgentSession::previousState)
                .filter(before -> before.runId().equals(primary.runId()) && before.synced());
    }

    /**
     * Prepares the end of a restarted primary's guard, and returns whether it may end. Writes to a primary that has started
     * empty would otherwise look foreign.
     */
    public boolean ensureRecognized(ShardView view) {
        return view.committed().dataSet().isEmpty()
                || view.data().originOf(view.primary()) == Origin.OWN
                || !accept(view);
    }

    /** Makes the primary's data the shard's, and returns whether the Raft log can record that. */
    public boolean accept(ShardView view) {
        ReportedNodeState state = view.primary().reportedState().orElseThrow();
        Optional<DataSet> known = view.committed().dataSet();
        Position position = Positions.of(view, view.primary());
        long epoch = view.shard().epoch();
        // Without a marker, nothing links the streams of one data set.
        return propose(
                view.shard(),
                known.filter(dataSet -> !dataSet.marked()
                                || view.primary()
                                        .data()
                                        .flatMap(DataReport::history)
                                        .isEmpty()
                                || dataSet.isRelatedTo(position))
                        .map(dataSet -> dataSet.continuedBy(position, epoch, state.runId()))
                        .orElseGet(() -> new DataSet(
                                position.streams().toList(),
                                epoch,
                                state.runId(),
                                known.isPresent() || position.history().last().isPresent())));
    }

    /** Records the stream of a replaced primary, whose writes since a restart are part of the loss that the failover reports. */
    public void onFailover(Shard shard, Node oldPrimary) {
        ShardView view = context.view(shard);
        Optional<String> stream = view.replica(oldPrimary.id())
                .filter(old -> !hasForeignMarker(view, old))
                .filter(old ->
                        old.data().filter(data -> !data.noWritesSinceStart()).isPresent())
                .flatMap(ObservedNode::reportedState)
                // The recorded process is unverified only if it has been a replica, perhaps of an unrelated server.
                .filter(state -> state.isUnverified() && !view.committed().isRecordedProcess(state))
                .map(ReportedNodeState::replicationId);
        view.committed()
                .dataSet()
                .filter(known -> stream.isPresent() && !known.hasStream(stream.get()))
                .ifPresent(known -> propose(shard, known.with(stream.get())));
    }

    private boolean propose(Shard shard, DataSet dataSet) {
        boolean possible = context.state().canHaveDataSet(shard);
        if (possible) {
            context.propose(new DataSetChanged(shard.id(), shard.epoch(), dataSet));
        }
        return possible;
    }

    private static boolean hasForeignMarker(ShardView view, ObservedNode node) {
        return view.data().originOf(node).isForeign()
                && node.data()
                        .flatMap(DataReport::history)
                        .flatMap(ReplicationHistory::last)
                        .isPresent();
    }
}
