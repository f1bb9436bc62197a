package io.slotkeeper.core.lease;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.protocol.TimerTarget;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.RecordType;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the agents of a shard's replicas hold lease timers on its primary. An instance belongs to one leadership.
 *
 * <pre>
 * situation                                         action
 * an agent holds another timer than it should       send HoldTimer; a failover or switchover leaves all timers as they are
 * a holder finds the primary's host silent          probe the primary and its agent, to have the results when the timer expires
 * the primary is paused, and its agent cannot act   drop all peers, and let one of them resume the writes
 * </pre>
 */
final class LeaseTimers {
    private static final long TIMEOUT_MILLIS = 500;
    private static final long RETRY_MILLIS = 300;
    private static final long MIN_PROBE_MILLIS = 60;
    private static final long MAX_PROBE_MILLIS = 400;

    /** The time for a replica's agent to report the result of its probe. */
    private static final long PROBE_REPORT_MILLIS = 15;

    private final LoopContext context;
    private final LeasePeers peers;
    private final Map<NodeId, Sent> sent = new HashMap<>();

    private record Sent(AgentCommand command, long nanos) {}

    LeaseTimers(LoopContext context, LeasePeers peers) {
        this.context = context;
        this.peers = peers;
    }

    void reconcile(Shard shard) {
        if (shard.state() == ShardState.FAILING_OVER
                || shard.state() == ShardState.SWITCHING_OVER
                || context.isSuperseded(shard)) {
            return;
        }
        ShardView view = context.view(shard);
        view.nodes()
                .filter(ObservedNode::agentAlive)
                .forEach(node -> node.timer().ifPresent(held -> {
                    Optional<TimerTarget> target = target(context, peers, shard, node.node());
                    // A new leader may not know the primary's process, and must not make a holder forget its timer.
                    boolean unknown = target.isEmpty()
                            && view.primary().runId().isEmpty()
                            && context.isManaging(shard)
                            && !node.equals(view.primary());
                    if (!unknown
                            && !held.target().equals(target.map(TimerTarget::id).orElse(""))) {
                        send(shard, node, new AgentCommand.HoldTimer(target));
                    }
                }));
        if (isPausedWithoutAgent(view)) {
            resumeWithoutAgent(view);
        }
    }

    /** Returns the timer that a node's agent should hold. A primary needs an agent that ends the pauses. */
    static Optional<TimerTarget> target(LoopContext context, LeasePeers peers, Shard shard, Node node) {
        ObservedNode primary = context.view(shard).primary();
        boolean wanted = shard.state() == ShardState.ACTIVE
                && context.isManaging(shard)
                && context.isReadable(RecordType.PEERS_DROPPED)
                && !shard.slots().isEmpty()
                && !primary.runId().isEmpty()
                && context.heartbeats().supportsTimers(shard.primary())
                && peers.all(shard).contains(node)
                && !(isWithoutAgent(primary) && peers.isDropped(node.id()));
        if (!wanted) {
            return Optional.empty();
        }
        SlotSet staying =
                context.movingSlots().isEmpty() ? shard.slots() : shard.slots().minus(context.movingSlots());
        int slot = (staying.isEmpty() ? shard.slots() : staying).first();
        return Optional.of(new TimerTarget(
                Endpoint.of(shard.primary()),
                primary.runId(),
                slot,
                context.options().leaseMillis()));
    }

    /** Only the connect timeout is shorter than usual. A host accepts connections even while its server is busy. */
    void onHostSilent(Shard shard, TimerStatus timer) {
        long millis = Math.max(MIN_PROBE_MILLIS, Math.min(MAX_PROBE_MILLIS, timer.millis() / 2));
        ShardView view = context.view(shard);
        context.detector().suspect(shard.primary().agent(), millis, context.now());
        context.ask(shard.primary(), new AgentCommand.Report(), TIMEOUT_MILLIS, outcome -> {});
        SilentNodeProbe.start(context, view, view.primary(), Optional.of((int) millis));
        context.emit(new Effect.WakeUp(millis + PROBE_REPORT_MILLIS));
    }

    private static boolean isWithoutAgent(ObservedNode primary) {
        return primary.agentLost() || primary.isHidden() || primary.isUnusable();
    }

    private boolean isPausedWithoutAgent(ShardView view) {
        Shard shard = view.shard();
        return isWithoutAgent(view.primary())
                && view.primary().reachable().orElse(false)
                && context.observedWrites(view.primary())
                        .filter(writes -> writes.paused() && !writes.fenced())
                        .isPresent()
                && shard.state() == ShardState.ACTIVE
                && context.isManaging(shard)
                && !context.isInCutover(shard.id())
                && !context.isProposing(ProposalSubject.shard(shard.id()));
    }

    /** No timer justifies a failover once all peers are dropped, and only the primary's agent can have them admitted again. */
    private void resumeWithoutAgent(ShardView view) {
        List<NodeId> holders = peers.holders(view.shard());
        peers.drop(view.shard(), holders);
        if (holders.isEmpty()) {
            AgentCommand resume =
                    new AgentCommand.ResumePrimary(Endpoint.of(view.shard().primary()));
            view.replicas().stream()
                    .filter(replica -> replica.agentAlive()
                            && replica.timer().isPresent()
                            && replica.seesPrimary().orElse(false))
                    .findFirst()
                    .ifPresent(replica -> send(view.shard(), replica, resume));
        }
    }

    private void send(Shard shard, ObservedNode node, AgentCommand command) {
        Sent last = sent.get(node.id());
        if (last == null || !last.command.equals(command) || context.now().millisSince(last.nanos) >= RETRY_MILLIS) {
            sent.put(node.id(), new Sent(command, context.now().nanos()));
            long deadline = context.onAgentClock(node.node(), context.now().nanosAfter(TIMEOUT_MILLIS));
            context.send(
                    node.node(),
                    shard.id(),
                    context.state().nextElectionEpoch(shard),
                    command,
                    deadline,
                    TIMEOUT_MILLIS,
                    outcome -> {});
        }
    }
}
