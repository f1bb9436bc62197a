package io.slotkeeper.core.lease;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.HeartbeatPacer;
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
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.LeaseChanged;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.safety.Origin;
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
 * heartbeat    the same, if its primary has a short lease or is on trial for one
 * confirmed    grant a lease to each primary that is not being replaced or about to be replaced;
 *              send an expired lease to a primary that has lost data, so that its agent fences it
 * unconfirmed  grant nothing
 * </pre>
 *
 * <p>The order is essential for safety: first the heartbeat, then the confirmation, then the lease
 * ({@code docs/safety.md}, steps 1 and 4).
 *
 * <p>Leases are granted only if Slotkeeper manages the cluster, and only after the shard is formed. No primary is
 * replaced before that, and a node that is still being set up could be fenced or killed only because its machine is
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
    private static final long MAX_ROUND_INTERVAL_MILLIS = HeartbeatPacer.MAX_INTERVAL_MILLIS + 50;

    /** A round visits every shard, so the rounds that heartbeats trigger are further apart in a large cluster. */
    private static final int SHARDS_PER_MILLI_BETWEEN_ROUNDS = 8;

    private final LoopContext context;
    private final LeaseTiming timing;
    private final LeaseGrants grants;
    private final LeaseLengths lengths;
    private final ShortLeases shortLeases;
    private final FenceHistory fences;
    private long confirmedNanos;
    private long beganNanos;
    private boolean everConfirmed;
    /** Whether a heartbeat that needs a prompt renewal has arrived since the last round began. */
    private boolean promptRenewalDue;

    public Leases(LoopContext context) {
        this.context = context;
        this.timing = context.options().leases();
        this.lengths = new LeaseLengths(context);
        this.shortLeases = new ShortLeases(context);
        this.fences = new FenceHistory(context);
        this.grants = new LeaseGrants(lengths.longest(), context.now());
    }

    public void tick() {
        shortLeases.tick();
        beginRound();
    }

    private void beginRound() {
        if (grants.mayBegin(context.now())) {
            promptRenewalDue = false;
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
        shortLeases.tick();
        if (context.now().millisSince(beganNanos) >= MAX_ROUND_INTERVAL_MILLIS || isHeartbeatWaiting()) {
            beginRound();
        }
    }

    private void beginRoundIfRenewalDue() {
        long spacingMillis = context.state().map().shards().size() / SHARDS_PER_MILLI_BETWEEN_ROUNDS;
        if (promptRenewalDue && context.now().millisSince(beganNanos) >= spacingMillis) {
            beginRound();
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
            if (session != null
                    && (!grants.isAcknowledged(session) || lengths.isTooShort(shard))
                    && mayGrant(shard, session)) {
                if (!hasLostItsData(shard, session)) {
                    grant(shard, session);
                } else if (ShardConditions.primaryLacksData(context.view(shard))) {
                    sendExpiredLease(shard, session);
                }
            }
        }
        beginRoundIfRenewalDue();
    }

    /**
     * Processes the lease section of a heartbeat, which has the agent's CPU limit and possibly a fence that has ended.
     */
    public void onLeaseStatus(AgentLeaseStatus leaseStatus, boolean changed) {
        fences.onLeaseStatus(leaseStatus);
        if (shortLeases.needsPromptRenewal(leaseStatus.agent())) {
            promptRenewalDue = true;
            beginRoundIfRenewalDue();
        }
        if (changed && leaseStatus.leaseMillis() < lengths.neededMillis(leaseStatus)) {
            context.state()
                    .nodeOfAgent(leaseStatus.agent())
                    .flatMap(node -> context.state().map().shardOf(node.id()))
                    .ifPresent(this::renewIfTooShort);
        }
    }

    private void renewIfTooShort(Shard shard) {
        if (lengths.isTooShort(shard)) {
            beginRound();
        }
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
        Optional<ReportedNodeState> nodeState = session.report().nodeState().filter(v -> v.id().equals(
                        shard.primary().id()));
        if (nodeState.isEmpty() || session.departed() || session.report().process() == ProcessState.GONE) {
            return;
        }
        LeaseTiming regular = lengths.of(shard, session);
        if (!session.report().guardStatus().enforcesLease()
                && lengths.isTooShort(shard)
                && context.isProposing(ProposalSubject.lease(shard.id()))) {
            // A first lease that is too short would end in a fence. Wait for the longer lease, which is about to be
            // committed.
            return;
        }
        LeaseTiming length = shortLeases.of(shard, session, regular, lengths.neededMillis(shard));
        grants.onGranted(session, length);
        context.detector().onLeaseGranted(session, length);
        context.emit(new Effect.Grant(
                session.report().identity().leaseAddress(),
                new LeaseGrant(
                        context.fencingToken(),
                        shard.id(),
                        session.report().sentNanos(),
                        nodeState.get().runId(),
                        length,
                        peersOf(shard))));
    }

    /**
     * Fences a primary that has lost its data, even if no election is possible yet. Sending no lease would not be
     * enough: an agent that started together with its node enforces nothing before its first lease, and any other agent
     * could get peer leases. The agent therefore gets an expired lease with no reachable peer. It fences the node, and
     * lifts the fence with the first valid lease.
     */
    private void sendExpiredLease(Shard shard, AgentSession session) {
        session.report()
                .nodeState()
                .ifPresent(nodeState -> context.emit(new Effect.Grant(
                        session.report().identity().leaseAddress(),
                        new LeaseGrant(
                                context.fencingToken(),
                                shard.id(),
                                session.report().sentNanos() - timing.leaseNanos(),
                                nodeState.runId(),
                                timing,
                                List.of(UNREACHABLE_PEER)))));
    }

    private List<LeasePeer> peersOf(Shard shard) {
        return context.state().maintenance().replicaRoles().leasePeers(shard).stream()
                .map(this::peerOf)
                .toList();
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
        return everConfirmed && context.now().millisSince(confirmedNanos) <= timing.leaseMillis();
    }

    /**
     * Processes lease changes and activations. A newly promoted primary serves without a grant at first, for as long as
     * a lease would last.
     */
    public void onApplied(SlotMapRecord record) {
        if (record instanceof LeaseChanged changed) {
            lengths.onApplied(changed);
            context.state().map().shard(changed.shard()).ifPresent(this::renewIfTooShort);
        }
        if (record instanceof PrimaryActivated activated) {
            context.state().map().shard(activated.shard()).ifPresent(shard -> {
                grants.recordLease(shard.primary().agent(), context.now().nanos(), context.leaseOf(shard.id()));
                sendPeers(shard);
            });
        }
    }

    /**
     * Sends a new primary the addresses of its peers at once. Its first lease needs another confirmation by the quorum.
     * If the quorum were lost just now, the primary would have no peer to ask and would fence itself. The grant that
     * carries the addresses has already expired, so it needs no confirmation.
     */
    private void sendPeers(Shard shard) {
        LeaseTiming length = context.leaseOf(shard.id());
        Optional<AgentSession> session = context.sessionOf(shard.primary());
        Optional<ReportedNodeState> promoted = session.flatMap(
                        latest -> latest.report().nodeState())
                .filter(nodeState -> nodeState.role() == NodeRole.PRIMARY && !nodeState.isUnverified());
        if (promoted.isPresent()
                && context.isManaging()
                && shard.state() == ShardState.ACTIVE
                && !shard.replicas().isEmpty()) {
            AgentReport report = session.orElseThrow().report();
            context.emit(new Effect.Grant(
                    report.identity().leaseAddress(),
                    new LeaseGrant(
                            context.fencingToken(),
                            shard.id(),
                            report.sentNanos() - length.leaseNanos(),
                            promoted.get().runId(),
                            length,
                            peersOf(shard))));
        }
    }
}
