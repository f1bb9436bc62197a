package io.slotkeeper.core.replication;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Decides when a primary bars the replicas whose hosts are lost, so that they cannot answer {@code WAIT} and a failover need not
 * wait for them. The Raft log names a barred replica only while the bar is in place:
 *
 * <ol>
 *   <li>A checkpoint round of {@link InSyncSets} has the primary set the bar, and then commits the replicas' names.
 *   <li>When a barred replica is back, or any server needs a full sync, a checkpoint without the names is committed. Only then
 *       does the primary lift the bar.
 * </ol>
 *
 * An instance belongs to one shard. Its state is not replicated.
 */
final class ReplicaBar {
    /** A barred replica needs a full sync when it returns, so a short outage bars none. */
    static final long SILENT_MILLIS = 5000;

    private static final long COMMAND_VALID_MILLIS = 1000;

    /** The time between two commands, so that a delayed one has expired before the next. */
    private static final long INTERVAL_MILLIS = 2 * COMMAND_VALID_MILLIS;

    private final LoopContext context;
    private final Map<NodeId, Long> lostSinceNanos = new HashMap<>();
    private long nextBarNanos;
    private long nextLiftNanos;

    ReplicaBar(LoopContext context) {
        this.context = context;
        this.nextBarNanos = context.now().nanos();
        this.nextLiftNanos = nextBarNanos;
    }

    void update(ShardView view) {
        for (ObservedNode replica : view.replicas()) {
            if (replica.agentLost()) {
                lostSinceNanos.putIfAbsent(replica.id(), context.now().nanos());
            } else {
                lostSinceNanos.remove(replica.id());
            }
        }
    }

    /** Returns the replicas to bar now; empty if there is no new one, or the primary cannot bar them. */
    List<NodeId> due(ShardView view, Checkpoint committed) {
        List<NodeId> lost = view.replicas().stream()
                .filter(replica -> isLongLost(replica) && followsNoOtherNode(view, committed, replica))
                .map(ObservedNode::id)
                .toList();
        boolean possible = !committed.safeguards().barred().containsAll(lost)
                && context.now().nanos() - nextBarNanos >= 0
                && !committed.isProvisional()
                && !isSyncRequested(view)
                && view.primary()
                        .condition()
                        .map(NodeCondition::responsiveReplicas)
                        .orElse(OptionalInt.empty())
                        .equals(OptionalInt.of(connected(view).size()))
                && canBar(view.primary());
        return possible ? lost : List.of();
    }

    /** Records that a round is about to set the bar. */
    void onBarring() {
        nextBarNanos = context.now().nanosAfter(INTERVAL_MILLIS);
    }

    private boolean isLongLost(ObservedNode replica) {
        Long since = lostSinceNanos.get(replica.id());
        return since != null && context.now().millisSince(since) >= SILENT_MILLIS;
    }

    /** A replica of a former primary could catch up from that node, and then pass the bar with a partial resync. */
    private static boolean followsNoOtherNode(ShardView view, Checkpoint committed, ObservedNode replica) {
        return replica.reportedState()
                .map(state -> state.primary().isEmpty() || view.isAttached(replica))
                .orElseGet(() -> committed
                        .processOf(replica.id())
                        .filter(process -> process.replicationId().equals(committed.replicationId()))
                        .isPresent());
    }

    private boolean canBar(ObservedNode primary) {
        ReportedNodeState state = primary.reportedState().orElseThrow();
        return !state.fullSyncBlocked() && !state.fenced();
    }

    /** Returns the replicas that report a link to the primary. */
    static List<NodeId> connected(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.isUpWithState()
                        && replica.follows(view.primary().id()))
                .map(ObservedNode::id)
                .toList();
    }

    /** Returns whether a checkpoint must no longer name these replicas as barred. */
    static boolean mustEnd(ShardView view, List<NodeId> barred) {
        return !barred.isEmpty()
                && (isSyncRequested(view)
                        || !isInPlace(view)
                        || barred.stream()
                                .anyMatch(node -> view.replica(node)
                                        .filter(replica -> !replica.agentAlive())
                                        .isEmpty()));
    }

    private static boolean isSyncRequested(ShardView view) {
        return view.primary().condition().filter(NodeCondition::isSyncRequested).isPresent();
    }

    private static boolean isInPlace(ShardView view) {
        return view.primary().reportedState().orElseThrow().syncGuard() == SyncGuard.BARRED;
    }

    /** Has the primary lift its bar. */
    void lift(Node primary, Permit<Facts.Unbar> permit) {
        if (context.now().nanos() - nextLiftNanos >= 0) {
            nextLiftNanos = context.now().nanosAfter(COMMAND_VALID_MILLIS);
            nextBarNanos = context.now().nanosAfter(INTERVAL_MILLIS);
            context.send(
                    primary,
                    "",
                    0,
                    PermittedCommands.liftBar(permit),
                    context.onAgentClock(primary, nextLiftNanos),
                    COMMAND_VALID_MILLIS,
                    outcome -> {});
        }
    }
}
