package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Position;
import io.slotkeeper.core.safety.StreamOffset;
import java.util.Optional;

/**
 * Determines the {@link Origin} of a node's data. The first row that applies decides. Pure.
 *
 * <pre>
 * the node                                                          origin
 * is in a stream that the Raft log records                          OWN
 * is the primary, and was promoted since the log was updated        OWN; the gate has checked its data
 * replicates from a primary of the shard                            that primary's
 * has replicated a stream that no primary of the shard has written  FOREIGN; OTHER_SHARD while another
 *                                                                   primary has all of it
 * is the recorded process, or has passed through a recorded stream  OWN
 * cannot have a marker, or may have started empty                   UNKNOWN
 * any other                                                         FOREIGN
 * </pre>
 */
final class DataOrigins {

    private DataOrigins() {}

    static Origin of(ShardView view, ObservedNode node) {
        if (view.committed().dataSet().isEmpty() || node.reportedState().isEmpty()) {
            return Origin.UNKNOWN;
        }
        DataSet known = view.committed().dataSet().get();
        ReportedNodeState state = node.reportedState().get();
        if (known.hasStream(state.replicationId())) {
            return Origin.OWN;
        }
        if (state.keys() == 0) {
            return Origin.UNKNOWN;
        }
        if (isPrimary(view, state)
                && !state.isUnverified()
                && known.epoch() < view.shard().epoch()) {
            return Origin.OWN;
        }
        Optional<ObservedNode> source = sourceOf(view, state);
        if (source.isPresent()) {
            Origin inherited = of(view, source.get());
            return inherited == Origin.UNREAD ? Origin.UNKNOWN : inherited;
        }
        if (node.data().isEmpty()) {
            return node.isDataExpected() ? Origin.UNREAD : Origin.UNKNOWN;
        }
        return byHistory(view, known, node, state);
    }

    private static boolean isPrimary(ShardView view, ReportedNodeState state) {
        return state.role() == NodeRole.PRIMARY
                && state.id().equals(view.primary().id());
    }

    /** A primary's new stream reaches its replicas before the leader can record it. */
    private static Optional<ObservedNode> sourceOf(ShardView view, ReportedNodeState replica) {
        if (replica.role() != NodeRole.REPLICA) {
            return Optional.empty();
        }
        return view.nodes()
                .filter(node -> node.reportedState()
                        .filter(state -> state.role() == NodeRole.PRIMARY)
                        .filter(state -> state.replicationId().equals(replica.replicationId())
                                || (replica.linkUp() && replica.primary().equals(Optional.of(state.id()))))
                        .isPresent())
                .findFirst();
    }

    private static Origin byHistory(ShardView view, DataSet known, ObservedNode node, ReportedNodeState state) {
        Position position = Positions.of(view, node);
        Optional<StreamOffset> replicated =
                replicatedEnd(view, node, state, position).filter(end -> !known.hasStream(end.stream()));
        if (replicated.isPresent()) {
            if (view.committed().isHeldByAnyShard().test(replicated.get())) {
                return state.role() == NodeRole.REPLICA ? Origin.OTHER_SHARD : Origin.FOREIGN;
            }
            if (!position.history().includes(new StreamOffset(replicated.get().stream(), 0))
                    || !known.isRelatedTo(position)) {
                return Origin.FOREIGN;
            }
        }
        boolean recordedProcess =
                isPrimary(view, state) && state.runId().equals(known.primaryRunId()) && replicated.isEmpty();
        if (recordedProcess || known.isRelatedTo(position)) {
            return Origin.OWN;
        }
        boolean mayHaveStartedEmpty =
                position.history().last().isEmpty() && position.tail() == Position.Tail.UNRECORDED;
        return !known.marked() || node.data().flatMap(DataReport::history).isEmpty() || mayHaveStartedEmpty
                ? Origin.UNKNOWN
                : Origin.FOREIGN;
    }

    /** Returns the end of the writes that this process has received last, if it is or was a replica. */
    private static Optional<StreamOffset> replicatedEnd(
            ShardView view, ObservedNode node, ReportedNodeState state, Position position) {
        if (state.synced()) {
            return Optional.of(position.ends().get(position.ends().size() - 1));
        }
        boolean elected =
                !isPrimary(view, state) && position.history().includes(new StreamOffset(state.replicationId(), 0));
        return state.role() == NodeRole.PRIMARY
                        && state.resumePoint().replicationId().isEmpty()
                        && !elected
                ? Positions.fork(state, node.data())
                : Optional.empty();
    }
}
