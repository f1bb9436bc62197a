package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardAnalyzer;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.FenceReport;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.ReplicationRecord.PeersDropped;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.safety.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Grants leases to the primaries in the slot map, and determines when an old lease has expired.
 *
 * <pre>
 * event        action
 * tick         if no round is in progress, begin one for all heartbeats that have arrived, and ask a quorum
 *              to confirm the leadership
 * confirmed    grant a lease to each primary that is not being replaced or about to be replaced;
 *              send an expired lease to a primary that has lost data, so that its agent fences it
 * unconfirmed  grant nothing
 * </pre>
 *
 * <p>The order is essential for safety: first the heartbeat, then the confirmation, then the lease
 * ({@code docs/safety.md}, steps 1 and 4).
 *
 * <p>Leases are granted only if Slotkeeper manages the cluster, and only after the shard is formed. No primary is
 * replaced before that, and a node that is still being set up could be fenced only because its machine is
 * busy. A primary gets no lease during a switchover: its writes are paused, and a process that restarts in that time
 * would not be paused.
 */
public final class Leases {
    /**
     * A peer that never answers. An empty peer list would not work, because a primary without peers needs no lease. A
     * real replica would not work either, because the agent would try that replica's last known address.
     */
    private static final LeasePeer UNREACHABLE_PEER = new LeasePeer(new NodeId("0".repeat(40)), "", 0);

    /**
     * The maximum time between two rounds. A leader must find out whether it still leads even if it receives no
     * heartbeats.
     */
    private static final long MAX_ROUND_INTERVAL_MILLIS = Heartbeat.MAX_INTERVAL_MILLIS + 50;

    private final LoopContext context;
    private final LeaseGrants grants;
    private final LeasePeers peers;
    private final LeaseTimers timers;
    private final FenceHistory fences;
    private long confirmedNanos;
    private long beganNanos;
    private boolean everConfirmed;

    public Leases(LoopContext context) {
        this.context = context;
        this.peers = new LeasePeers(context);
        this.timers = new LeaseTimers(context, peers);
        this.fences = new FenceHistory(context);
        this.grants = new LeaseGrants(context.grantedLeases(), context.now());
    }

    /** Begins a round, unless one is in progress. */
    public void tick() {
        if (grants.mayBegin(context.now())) {
            beganNanos = context.now().nanos();
            context.emit(new Effect.ConfirmLeadership(
                    grants.begin(context.nextNumber(), context.detector().sessions(), context.now()), context.term()));
        }
    }

    /**
     * Handles a tick of an idle leader. Idle agents send heartbeats less often than ticks occur, and a round without a
     * new heartbeat would grant nothing.
     */
    public void tickWhenIdle() {
        if (context.now().millisSince(beganNanos) >= MAX_ROUND_INTERVAL_MILLIS || isHeartbeatWaiting()) {
            tick();
        }
    }

    private boolean isHeartbeatWaiting() {
        for (Shard shard : context.state().map().shards()) {
            Optional<AgentSession> session =
                    context.detector().session(shard.primary().agent());
            if (session.isPresent() && !grants.isAcknowledged(session.get())) {
                return true;
            }
        }
        return false;
    }

    public void onConfirmed(long round) {
        List<AgentSession> sessions = grants.onConfirmed(round);
        if (sessions.isEmpty()) {
            return;
        }
        everConfirmed = true;
        confirmedNanos = beganNanos;
        Map<String, AgentSession> byAgent = sessions.stream()
                .collect(Collectors.toMap(s -> s.report().identity().name(), Function.identity()));
        for (Shard shard : context.state().map().shards()) {
            AgentSession session = byAgent.get(shard.primary().agent());
            if (session != null && !grants.isAcknowledged(session) && mayGrant(shard, session)) {
                if (!hasLostItsData(shard, session)) {
                    grant(shard, session);
                } else if (ShardConditions.primaryLacksData(context.view(shard))) {
                    sendExpiredLease(shard, session);
                }
            }
        }
    }

    /** Updates the shard's timers and peers. */
    public void reconcile(Shard shard) {
        timers.reconcile(shard);
        if (context.isManaging(shard)) {
            peers.reconcile(shard);
        }
    }

    /** Processes the sections of a heartbeat that concern leases. Returns whether the agent's timer has changed. */
    public boolean onHeartbeat(Heartbeat heartbeat, Optional<Heartbeat> previous) {
        heartbeat.leaseStatus().ifPresent(fences::onLeaseStatus);
        Optional<Shard> shard = context.shardOf(heartbeat.report());
        if (shard.isEmpty() || heartbeat.condition().isEmpty()) {
            return false;
        }
        if (shard.get().primary().agent().equals(heartbeat.report().identity().name())) {
            peers.onPrimaryHeartbeat(shard.get(), heartbeat.condition().get());
        }
        Optional<NodeCondition> before = previous.flatMap(Heartbeat::condition);
        if (before.equals(heartbeat.condition())) {
            return false;
        }
        Optional<TimerStatus> timer = heartbeat.condition().get().timer();
        Optional<TimerStatus> last = before.flatMap(NodeCondition::timer);
        if (last.filter(TimerStatus::hostSilent).isEmpty()
                && context.observed(shard.get().primary()).isUp()) {
            timer.filter(held -> held.hostSilent()
                            && held.isHeldOn(
                                    context.observed(shard.get().primary()).runId()))
                    .ifPresent(held -> timers.onHostSilent(shard.get(), held));
        }
        return !timer.equals(last);
    }

    public void onUnconfirmed(long round) {
        grants.onUnconfirmed(round);
    }

    /**
     * Returns whether the shard's primary may get a lease. While the cluster is being released, a primary keeps getting
     * leases until its agent stops enforcing them.
     */
    private boolean mayGrant(Shard shard, AgentSession session) {
        boolean guarded =
                (context.management().mode() == ManagementMode.HANDING_BACK || shard.state() == ShardState.RELEASING)
                        && session.report().guardStatus().enforcesLease();
        return (context.isManaging(shard) || guarded)
                && shard.state() != ShardState.FORMING
                && shard.state() != ShardState.FAILING_OVER
                && shard.state() != ShardState.SWITCHING_OVER
                && shard.state() != ShardState.LOST
                && !context.isProposing(ProposalSubject.shard(shard.id()));
    }

    /**
     * Returns whether the primary has, or may have, restarted without its data. A replica that has the data is then
     * about to take over, and until then no client must write to the primary.
     */
    private boolean hasLostItsData(Shard shard, AgentSession session) {
        if (context.state().checkpoint(shard.id()).isPresent()
                && context.view(shard).hasPrimaryRestarted()) {
            return true;
        }
        ShardView view = context.view(shard);
        Origin origin = view.data().originOf(view.primary());
        // An agent that has just started cannot know what its node has done meanwhile.
        if (origin.isForeign()
                || (origin == Origin.UNREAD && !session.report().guardStatus().enforcesLease())) {
            return true;
        }
        return session.report()
                        .nodeState()
                        .filter(ReportedNodeState::fullSyncBlocked)
                        .isPresent()
                && (isDataUnknown(shard, session)
                        || ShardAnalyzer.analyze(context.view(shard)).stream()
                                .anyMatch(finding -> finding.code() == AnalysisCode.PRIMARY_RESTARTED_EMPTY));
    }

    /**
     * Returns whether a data report that is needed to verify a restarted primary is still expected. The report may come
     * from the primary's agent, which has reported on the previous process, or from a replica's agent that may not have
     * sent a heartbeat or read its node's state yet.
     */
    private boolean isDataUnknown(Shard shard, AgentSession session) {
        return session.report()
                        .nodeState()
                        .filter(ReportedNodeState::isUnverified)
                        .isPresent()
                && (context.heartbeats().isDataAwaited(session) || isReplicaDataAwaited(context.view(shard)))
                && context.now().millisSince(session.processSinceNanos()) < LoopContext.DATA_REPORT_TIMEOUT_MILLIS;
    }

    private static boolean isReplicaDataAwaited(ShardView view) {
        return view.primary().isUpWithState()
                && view.anyReplica(replica -> replica.awaitsFirstHeartbeat()
                        || (replica.agentAlive()
                                && !replica.isDown()
                                && replica.reportedState().isEmpty())
                        || (replica.isUpAs(NodeRole.REPLICA)
                                && view.data().compare(view.primary(), replica).isEmpty()));
    }

    private void grant(Shard shard, AgentSession session) {
        Optional<ReportedNodeState> nodeState = session.report()
                .nodeState()
                .filter(v -> v.id().equals(shard.primary().id()));
        if (nodeState.isEmpty() || session.departed() || session.report().process() == ProcessState.GONE) {
            return;
        }
        grants.onGranted(session, context.grantedLeases());
        send(
                shard,
                session.report(),
                session.report().sentNanos(),
                nodeState.get().runId());
    }

    private void send(Shard shard, AgentReport report, long sentNanos, String runId) {
        send(
                shard,
                report,
                sentNanos,
                runId,
                peers.all(shard).stream().map(this::peerOf).toList(),
                peers.holders(shard));
    }

    private void send(
            Shard shard, AgentReport report, long sentNanos, String runId, List<LeasePeer> all, List<NodeId> holders) {
        Optional<LeaseGrant.Timers> terms = context.heartbeats().supportsTimers(shard.primary())
                ? Optional.of(new LeaseGrant.Timers(
                        holders, peers.shortestTimerMillis(shard), context.isInCutover(shard.id())))
                : Optional.empty();
        context.emit(new Effect.Grant(
                report.identity().leaseAddress(),
                new LeaseGrant(
                        context.fencingToken(), shard.id(), sentNanos, runId, context.grantedLeases(), all, terms)));
    }

    /**
     * Fences a primary that has lost its data, even if no election is possible yet. Sending no lease would not be
     * enough: an agent that started together with its node enforces nothing before its first lease, and any other agent
     * could get peer leases. The agent therefore gets an expired lease with no reachable peer. It fences the node, and
     * lifts the fence with the first valid lease.
     */
    private void sendExpiredLease(Shard shard, AgentSession session) {
        AgentReport report = session.report();
        report.nodeState()
                .ifPresent(nodeState -> send(
                        shard,
                        report,
                        report.sentNanos() - context.grantedLeases().leaseNanos(),
                        nodeState.runId(),
                        List.of(UNREACHABLE_PEER),
                        List.of(UNREACHABLE_PEER.node())));
    }

    private LeasePeer peerOf(Node replica) {
        NodeId id = replica.id();
        GuardStatus guardStatus = Optional.of(context.observed(replica))
                .flatMap(ObservedNode::report)
                .map(AgentReport::guardStatus)
                .orElse(GuardStatus.NONE);
        return new LeasePeer(id, guardStatus.host(), guardStatus.port());
    }

    /** Returns whether a Promote may be sent to the node's agent; see {@link LeaseGrants#isConfirmedFor}. */
    public boolean maySendCommand(Node candidate) {
        return context.sessionOf(candidate).filter(grants::isConfirmedFor).isPresent();
    }

    /** Returns whether the old primary's lease from the leader has certainly expired. */
    public boolean isExpired(Node oldPrimary) {
        return grants.isExpired(oldPrimary.agent(), context.now());
    }

    public long leftMillis(Node oldPrimary) {
        return grants.remainingMillis(oldPrimary.agent(), context.now());
    }

    /** Returns whether a quorum has confirmed the leadership within the last lease. */
    public boolean isLeadershipFresh() {
        return everConfirmed
                && context.now().millisSince(confirmedNanos)
                        <= context.options().leases().leaseMillis();
    }

    /**
     * Processes changes of the peers, and activations. A newly promoted primary serves without a grant at first, for as long as
     * a lease would last.
     */
    public void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        peers.onApplied(record, outcome);
        if (record instanceof PeersDropped dropped) {
            // The primary may be paused until it has the new list.
            context.state()
                    .map()
                    .shard(dropped.shard())
                    .ifPresent(shard -> grants.acknowledgeAgain(shard.primary().agent()));
            tick();
        }
        if (record instanceof PrimaryActivated activated) {
            context.state().map().shard(activated.shard()).ifPresent(shard -> {
                grants.recordLease(shard.primary().agent(), context.now().nanos(), context.grantedLeases());
                sendPeers(shard);
                timers.reconcile(shard);
            });
        }
    }

    /**
     * Sends a new primary the addresses of its peers at once. Its first lease needs another confirmation by the quorum.
     * If the quorum were lost just now, the primary would have no peer to ask and would fence itself. The grant that
     * carries the addresses has already expired, so it needs no confirmation.
     */
    private void sendPeers(Shard shard) {
        Optional<AgentSession> session = context.sessionOf(shard.primary());
        Optional<ReportedNodeState> promoted = session.flatMap(
                        latest -> latest.report().nodeState())
                .filter(nodeState -> nodeState.role() == NodeRole.PRIMARY && !nodeState.isUnverified());
        if (promoted.isPresent()
                && context.isManaging()
                && shard.state() == ShardState.ACTIVE
                && !shard.replicas().isEmpty()) {
            AgentReport report = session.orElseThrow().report();
            send(
                    shard,
                    report,
                    report.sentNanos() - context.grantedLeases().leaseNanos(),
                    promoted.get().runId());
        }
    }

    /** Records each fence that an agent reports in the history, exactly once. An instance belongs to one leadership. */
    private static final class FenceHistory {
        private final LoopContext context;

        /** The last recorded fence report, by agent name. */
        private final Map<String, Recorded> recorded = new HashMap<>();

        private record Recorded(String instance, long number) {}

        FenceHistory(LoopContext context) {
            this.context = context;
        }

        void onLeaseStatus(AgentLeaseStatus leaseStatus) {
            if (leaseStatus.fence().isEmpty()) {
                return;
            }
            FenceReport report = leaseStatus.fence().get();
            Recorded last = recorded.get(leaseStatus.agent());
            if (last == null || !last.instance.equals(leaseStatus.instance()) || last.number < report.number()) {
                context.state().nodeOfAgent(leaseStatus.agent()).ifPresent(node -> {
                    recorded.put(leaseStatus.agent(), new Recorded(leaseStatus.instance(), report.number()));
                    record(node, report);
                });
            }
        }

        private void record(Node node, FenceReport report) {
            boolean restart = report.cause() == FenceReport.Cause.RESTART;
            String reason = switch (report.cause()) {
                case RESTART -> "after a restart";
                case LEASE_EXPIRED -> "because its lease expired";
                case OTHER -> "because it was fenced";
            };
            context.recordEvent(
                    restart ? Effect.ReportEvent.Level.INFO : Effect.ReportEvent.Level.WARNING,
                    context.state().map().shardOf(node.id()).map(Shard::id).orElse(""),
                    restart ? "BOOT_FENCE_LIFTED" : "FENCED_IN_VAIN",
                    node.label() + " rejected writes for " + report.millis() + " ms " + reason
                            + ". Writes have resumed.");
        }
    }
}
