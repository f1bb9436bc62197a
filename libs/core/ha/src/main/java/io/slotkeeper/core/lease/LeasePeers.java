package io.slotkeeper.core.lease;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.RecordType;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataBoundsChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.PeersDropped;
import io.slotkeeper.core.raftlog.ReplicationRecord.ReplicasAdmitted;
import io.slotkeeper.core.raftlog.ReplicationRecord.StandbyChanged;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which replicas a primary's lease lists as holders. The primary needs their consent to serve without the leader, or after a lease
 * timer has expired. In return, only their timers justify a failover ({@code docs/safety.md}, A6).
 *
 * <pre>
 * state      in the Raft log  event                                                 next state
 * admitted                    the primary waits for it, or its agent is lost        dropped
 * dropped    joining          it follows the primary again, and its timer runs      listed
 * listed     joining          the primary's agent lists it, and its timer runs      admitted
 *                             the primary waits for it, or its agent is lost        dropped
 * </pre>
 *
 * <p>A new replica begins as listed. The primary's report must arrive at least one lease after that, because an earlier report may list
 * the replica from before it was dropped. An instance belongs to one leadership.
 */
final class LeasePeers {
    private static final long TIMEOUT_MILLIS = 500;

    private final LoopContext context;
    private final Map<NodeId, Long> droppedNanos = new HashMap<>();
    private final Map<NodeId, Long> listedNanos = new HashMap<>();
    private final Set<NodeId> beingChecked = new HashSet<>();

    /** The previous leader may have dropped any joining replica. */
    LeasePeers(LoopContext context) {
        this.context = context;
        joining().forEach(node -> droppedNanos.put(node, context.now().nanos()));
    }

    /** Returns the replicas whose agents grant peer leases. */
    List<Node> all(Shard shard) {
        return context.state().replicaRoles().leasePeers(shard);
    }

    List<NodeId> holders(Shard shard) {
        return all(shard).stream()
                .map(Node::id)
                .filter(node -> !isDropped(node))
                .toList();
    }

    /** Returns the shortest silence after which the primary could be replaced. Holders lengthen their timers under load. */
    long shortestTimerMillis(Shard shard) {
        long shortest = all(shard).stream()
                .mapToLong(peer ->
                        context.observed(peer).timer().map(TimerStatus::millis).orElse(0L))
                .min()
                .orElse(0);
        return Math.max(shortest, context.options().leaseMillis());
    }

    boolean isDropped(NodeId node) {
        return droppedNanos.containsKey(node);
    }

    /** Proposes to drop the replicas, if there are any. */
    void drop(Shard shard, List<NodeId> replicas) {
        if (!replicas.isEmpty() && isSettled(shard) && context.isReadable(RecordType.PEERS_DROPPED)) {
            context.propose(new PeersDropped(shard.id(), shard.epoch(), replicas));
        }
    }

    private boolean isSettled(Shard shard) {
        return shard.state() == ShardState.ACTIVE
                && context.isManaging(shard)
                && !context.isProposing(ProposalSubject.shard(shard.id()));
    }

    /** Drops the holders that would stop a primary. Only its own heartbeat shows that it is not the one that is cut off. */
    void onPrimaryHeartbeat(Shard shard, NodeCondition condition) {
        if (condition.timer().isPresent()) {
            drop(
                    shard,
                    all(shard).stream()
                            .filter(peer -> !isDropped(peer.id()) && (condition.awaits(peer.id()) || isLost(peer)))
                            .map(Node::id)
                            .toList());
        }
    }

    private boolean isLost(Node peer) {
        return !context.isReported(peer) && context.observed(peer).agentLost();
    }

    void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        if (record instanceof PeersDropped dropped && outcome.rejection().isEmpty()) {
            dropped.nodes().forEach(node -> droppedNanos.put(node, context.now().nanos()));
            dropped.nodes().forEach(listedNanos::remove);
        } else if (record instanceof StandbyChanged changed) {
            listedNanos.remove(changed.node());
        } else if (record instanceof DataBoundsChanged changed) {
            changed.bounds().diverged().forEach(listedNanos::remove);
        }
        droppedNanos.keySet().retainAll(joining());
        listedNanos.keySet().retainAll(joining());
    }

    void reconcile(Shard shard) {
        if (joining().isEmpty()) {
            return;
        }
        ShardView view = context.view(shard);
        List<NodeId> diverged = context.state().replicaRoles().diverged(shard.id());
        for (ObservedNode replica : view.replicas()) {
            if (isDropped(replica.id()) && hasReturned(view, replica)) {
                droppedNanos.remove(replica.id());
            }
            if (joining().contains(replica.id())
                    && !diverged.contains(replica.id())
                    && isAcknowledged(view, replica.id())) {
                admit(shard, replica);
            }
        }
    }

    /** The primary must have resumed, or it would wait for the replica again. */
    private boolean hasReturned(ShardView view, ObservedNode replica) {
        return context.now().nanos() - droppedNanos.get(replica.id()) >= leaseNanos()
                && view.primary().isUp()
                && replica.isUp()
                && replica.reports(state ->
                        state.primary().equals(Optional.of(view.primary().id())))
                && replica.timer().filter(TimerStatus::isOverdue).isEmpty();
    }

    private boolean isAcknowledged(ShardView view, NodeId node) {
        if (isDropped(node)) {
            return false;
        }
        long sinceNanos =
                listedNanos.computeIfAbsent(node, first -> context.now().nanos());
        List<NodeId> listed = context.heartbeats().supportsTimers(view.primary().node())
                ? holders(view.shard())
                : all(view.shard()).stream().map(Node::id).toList();
        return context.sessionOf(view.primary().node())
                .filter(session -> session.receivedNanos() - sinceNanos >= leaseNanos())
                .filter(session -> session.report().guardStatus().peersDigest() == ViewDigest.ofNodes(listed))
                .isPresent();
    }

    /** A timer that expired before the primary's agent listed its holder may have been overruled, so the holder is asked afterwards. */
    private void admit(Shard shard, ObservedNode replica) {
        Long since = listedNanos.get(replica.id());
        Runnable propose = () -> {
            if (since.equals(listedNanos.get(replica.id()))) {
                context.propose(new ReplicasAdmitted(shard.id(), List.of(replica.id())));
            }
        };
        if (replica.timer().isEmpty()) {
            propose.run();
        } else if (isSettled(shard) && beingChecked.add(replica.id())) {
            context.send(
                    replica.node(),
                    shard.id(),
                    context.state().nextElectionEpoch(shard),
                    new AgentCommand.HoldTimer(LeaseTimers.target(context, this, shard, replica.node())),
                    Long.MAX_VALUE,
                    TIMEOUT_MILLIS,
                    outcome -> {
                        beingChecked.remove(replica.id());
                        if (outcome.done()) {
                            propose.run();
                        }
                    });
        }
    }

    private Set<NodeId> joining() {
        return context.state().membership().joining();
    }

    private long leaseNanos() {
        return context.grantedLeases().leaseNanos();
    }
}
