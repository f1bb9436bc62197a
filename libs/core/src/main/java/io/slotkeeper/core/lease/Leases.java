package io.slotkeeper.core.lease;

import io.slotkeeper.core.analysis.AnalysisCode;
import io.slotkeeper.core.analysis.Coverage;
import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardAnalyzer;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.ReportRhythm;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Endorser;
import io.slotkeeper.core.protocol.Guarding;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.record.LeaseChanged;
import io.slotkeeper.core.record.PrimaryActivated;
import io.slotkeeper.core.record.ProposalSubject;
import io.slotkeeper.core.record.SlotMapRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Grants leases to the primaries of the map, and knows when an old one is over.
 *
 * <pre>
 * tick       no round is under way: begin one for all heartbeats that are here, and have the leadership confirmed
 * confirmed  acknowledge them, to the primary of every shard that keeps it, and is not about to lose it
 *            one that lacks data, and whose agent guards nothing yet, gets a lease that is over
 * doubted    acknowledge none
 * </pre>
 *
 * Only a cluster that Slotkeeper is in charge of gets leases, and only when it is formed: nobody replaces a primary before, and a node that
 * is still being set up would be fenced, or killed, because the machine is busy. A primary whose switchover is open gets none: its writes are paused, and a
 * process that restarted meanwhile would know nothing of the pause. The order matters: heartbeats, then confirmation, then lease ({@code docs/safety.md}, steps 1 and 4).
 */
public final class Leases {
    /** Never answers. An agent would ask a real replica where it was before, and with no endorser at all it needs no lease. */
    private static final Endorser NOBODY = new Endorser(new NodeId("0".repeat(40)), "", 0);
    /** A leader that hears no heartbeat has to find out whether it still leads. */
    private static final long LONGEST_REST_MILLIS = ReportRhythm.LONGEST_MILLIS + 50;

    private final LoopContext context;
    private final LeaseTiming timing;
    private final LeaseGrants grants;
    private final LeaseLengths lengths;
    private final FenceHistory fences;
    private long confirmedNanos;
    private long beganNanos;
    private boolean confirmed;

    public Leases(LoopContext context) {
        this.context = context;
        this.timing = context.options().leases();
        this.lengths = new LeaseLengths(context);
        this.fences = new FenceHistory(context);
        this.grants = new LeaseGrants(lengths.longest(), context.now());
    }

    public void tick() {
        if (grants.mayBegin(context.now())) {
            beganNanos = context.now().nanos();
            context.emit(new Effect.ConfirmLeadership(
                    grants.begin(context.nextNumber(), context.detector().sessions(), context.now()), context.term()));
        }
    }

    /** A tick while nothing happens: agents report less often than the ticks come, and a round without a heartbeat would grant nothing. */
    public void tickWhenQuiet() {
        if (context.now().millisSince(beganNanos) >= LONGEST_REST_MILLIS || isHeartbeatWaiting()) {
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

    public void confirmed(long round) {
        List<AgentSession> heard = grants.confirmed(round);
        if (heard.isEmpty()) {
            return;
        }
        confirmed = true;
        confirmedNanos = beganNanos;
        Map<String, AgentSession> byAgent = heard.stream()
                .collect(Collectors.toMap(s -> s.report().identity().name(), Function.identity()));
        for (Shard shard : context.state().map().shards()) {
            AgentSession session = byAgent.get(shard.primary().agent());
            if (session != null
                    && (!grants.isAcknowledged(session) || lengths.isTooShort(shard))
                    && mayGrant(shard, session)) {
                if (!hasLostItsData(shard, session)) {
                    grant(shard, session);
                } else if (Evidence.restartedEmpty(context.view(shard))) {
                    withhold(shard, session);
                }
            }
        }
    }

    /** An agent has reported its CPU limit, and perhaps a fence that has ended. */
    public void heard(AgentNote note, boolean changed) {
        fences.onNote(note);
        if (changed && note.leaseMillis() < lengths.neededMillis(note)) {
            context.state()
                    .nodeOfAgent(note.agent())
                    .flatMap(node -> context.state().map().shardOf(node.id()))
                    .ifPresent(this::renewIfTooShort);
        }
    }

    private void renewIfTooShort(Shard shard) {
        if (lengths.isTooShort(shard)) {
            tick();
        }
    }

    public void doubted(long round) {
        grants.doubted(round);
    }

    /** A node that is being handed back has a lease until its agent guards it no more. */
    private boolean mayGrant(Shard shard, AgentSession session) {
        boolean guarded = context.custody().charge() == Charge.HANDING_BACK
                && session.report().guarding().guards();
        return (context.inCharge() || guarded)
                && shard.state() != ShardState.FORMING
                && shard.state() != ShardState.FAILING_OVER
                && shard.state() != ShardState.SWITCHING_OVER
                && shard.state() != ShardState.LOST
                && !context.isProposing(ProposalSubject.shard(shard.id()));
    }

    /** A replica that holds the data is about to take over: until then nobody must write to the empty one. */
    private boolean hasLostItsData(Shard shard, AgentSession session) {
        return session.report().view().filter(NodeView::syncHeld).isPresent()
                && (isDataUnknown(shard, session)
                        || ShardAnalyzer.analyze(context.view(shard)).stream()
                                .anyMatch(finding -> finding.code() == AnalysisCode.PRIMARY_RESTARTED_EMPTY));
    }

    /** Its agent, which has told of the process before, is about to say how old the data of this one is; or a replica's, perhaps yet unheard, of that one's. */
    private boolean isDataUnknown(Shard shard, AgentSession session) {
        return session.report().view().filter(NodeView::isUnproven).isPresent()
                && (context.news().isDataAwaited(session) || isAwaited(context.view(shard)))
                && context.now().millisSince(session.processSinceNanos()) < LoopContext.DATA_IS_TOLD_WITHIN_MILLIS;
    }

    private static boolean isAwaited(ShardView view) {
        return view.primary().isUp()
                && view.anyReplica(replica -> replica.isUnheard()
                        || (replica.isUpAs(NodeRole.REPLICA)
                                && Coverage.of(view.primary(), replica) == Coverage.AWAITED));
    }

    private void grant(Shard shard, AgentSession session) {
        Optional<NodeView> view = session.report().view().filter(v -> v.id().equals(
                        shard.primary().id()));
        if (view.isEmpty() || session.departed() || session.report().process() == ProcessState.GONE) {
            return;
        }
        LeaseTiming length = lengths.of(shard, session);
        if (!session.report().guarding().guards()
                && lengths.isTooShort(shard)
                && context.isProposing(ProposalSubject.lease(shard.id()))) {
            // A first lease that is too short would end in a fence; the longer one is about to be in the log.
            return;
        }
        grants.granted(session, length);
        context.emit(new Effect.Grant(
                session.report().identity().leaseAddress(),
                new LeaseGrant(
                        context.rank(),
                        shard.id(),
                        session.report().sentNanos(),
                        view.get().runId(),
                        length,
                        shard.replicas().stream().map(this::endorser).toList())));
    }

    /**
     * No election may be possible yet. An agent that has started with its node guards nothing before its first lease, and one that has had a lease
     * since is endorsed by the replicas' agents. So it gets one that is over, with nobody to ask: it fences the node, and lifts that with the first
     * real one.
     */
    private void withhold(Shard shard, AgentSession session) {
        session.report()
                .view()
                .ifPresent(view -> context.emit(new Effect.Grant(
                        session.report().identity().leaseAddress(),
                        new LeaseGrant(
                                context.rank(),
                                shard.id(),
                                session.report().sentNanos() - timing.leaseNanos(),
                                view.runId(),
                                timing,
                                List.of(NOBODY)))));
    }

    private Endorser endorser(Node replica) {
        NodeId id = replica.id();
        Guarding guarding = Optional.of(context.sight(replica))
                .flatMap(NodeSight::report)
                .map(AgentReport::guarding)
                .orElse(Guarding.NONE);
        return new Endorser(id, guarding.host(), guarding.port());
    }

    /** Whether a promotion may be ordered from a node's agent: see {@link LeaseGrants#knows}. */
    public boolean mayOrder(Node candidate) {
        return context.sessionOf(candidate).filter(grants::knows).isPresent();
    }

    /** The former primary refuses writes for certain, as far as that hangs on its lease. */
    public boolean isOver(Node former) {
        return grants.isOver(former.agent(), context.now());
    }

    public long leftMillis(Node former) {
        return grants.remainingMillis(former.agent(), context.now());
    }

    /** A majority confirmed the leadership within the last lease. */
    public boolean isLeadershipFresh() {
        return confirmed && context.now().millisSince(confirmedNanos) <= timing.leaseMillis();
    }

    /** A promoted primary serves without a lease at first: it may do so for as long as with one. */
    public void applied(SlotMapRecord record) {
        if (record instanceof LeaseChanged changed) {
            lengths.applied(changed);
            context.state().map().shard(changed.shard()).ifPresent(this::renewIfTooShort);
        }
        if (record instanceof PrimaryActivated activated) {
            context.state().map().shard(activated.shard()).ifPresent(shard -> {
                grants.holdsFrom(shard.primary().agent(), context.now().nanos(), context.leaseOf(shard.id()));
                sendEndorsers(shard);
            });
        }
    }

    /**
     * Tells a new primary at once which agents can endorse it. Its first lease needs another confirmation by the quorum, and if that is lost just now,
     * the primary would have no agent to ask and would fence itself. The grant has expired already, so it needs no confirmation.
     */
    private void sendEndorsers(Shard shard) {
        LeaseTiming length = context.leaseOf(shard.id());
        Optional<AgentSession> session = context.sessionOf(shard.primary());
        Optional<NodeView> promoted = session.flatMap(heard -> heard.report().view())
                .filter(view -> view.role() == NodeRole.PRIMARY && !view.isUnproven());
        if (promoted.isPresent()
                && context.inCharge()
                && shard.state() == ShardState.ACTIVE
                && !shard.replicas().isEmpty()) {
            AgentReport report = session.orElseThrow().report();
            context.emit(new Effect.Grant(
                    report.identity().leaseAddress(),
                    new LeaseGrant(
                            context.rank(),
                            shard.id(),
                            report.sentNanos() - length.leaseNanos(),
                            promoted.get().runId(),
                            length,
                            shard.replicas().stream().map(this::endorser).toList())));
        }
    }
}
