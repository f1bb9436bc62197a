package io.slotkeeper.core.control;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.overview.OverviewBuilder;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.raftlog.PublishTimed;
import java.util.List;
import java.util.Optional;

/**
 * The decision logic of a coordinator: {@code (state, event, now) → effects}. The loop is deterministic, reads no clock
 * and does no I/O. Only the leader makes decisions. Followers run the loop too and receive all heartbeats, so that a
 * new leader can act at once.
 *
 * <pre>
 * event                action
 * Tick                 analyse, decide and repair the shards that are due; form the cluster; keep the failover
 *                      path warm; start a lease renewal round. An idle leader does only the last two on most ticks
 *                      (see {@link IdleDetector}). A follower only keeps its connections to the agents warm
 * HeartbeatReceived    update the failure detector; register the node; analyse, decide and repair its shard
 * RecordApplied        update the state; PRIMARY_ELECTED starts a promotion, and the end of an election
 *                      answers its request
 * ReplyReceived        run the callback of the command
 * LeadershipConfirmed  grant leases for the heartbeats that arrived before the round began
 * Requested            validate the request, propose its record, and answer when the record is applied.
 *                      A follower refuses the request
 * LeadershipGained     create a {@link Leadership}, which initialises an empty log, resumes open elections
 *                      and checks every shard
 * LeadershipLost       drop the Leadership with all its state; answer pending requests with OUTCOME_UNKNOWN
 * </pre>
 *
 * <p>This class is not thread-safe. All calls must come from one event loop.
 */
public final class ControlLoop {
    private LoopContext context;
    private FollowerRole follower;
    private Optional<Leadership> leadership = Optional.empty();

    public ControlLoop(ControlOptions options) {
        context = new LoopContext(options);
        follower = new FollowerRole(context);
    }

    /** Processes one event and returns the effects to perform, in order. */
    public List<Effect> step(ControlEvent event, Moment now) {
        context.beginStep(now);
        dispatch(event);
        return context.takeEffects();
    }

    /** Returns the status of the cluster, as this coordinator sees it. */
    public ClusterOverview overview(Moment now) {
        context.beginStep(now);
        return overviews().overview();
    }

    /** Returns how many nodes of the slot map have an agent that this coordinator receives heartbeats from. */
    public int reachableAgents(Moment now) {
        context.beginStep(now);
        return (int) context.state().map().shards().stream()
                .flatMap(Shard::nodes)
                .filter(node ->
                        context.isReported(node) || context.observed(node).agentAlive())
                .count();
    }

    /** Returns the progress of the current operation; empty if no operation is running. */
    public Optional<LiveProgress> progress(Moment now) {
        context.beginStep(now);
        return overviews().operation().progress();
    }

    private OverviewBuilder overviews() {
        return leadership.map(Leadership::overviews).orElseGet(follower::overviews);
    }

    /**
     * Returns the nodes of the report's shard if a failover or switchover may be waiting for the report, and otherwise an
     * empty list. Their heartbeats should not wait behind those of other shards.
     */
    public List<Node> urgentNodes(AgentReport report) {
        return context.shardOf(report)
                .filter(shard -> report.process() != ProcessState.UP
                        || context.state().election(shard.id()).isPresent()
                        || context.isProposing(ProposalSubject.shard(shard.id()))
                        || !isUp(shard.primary()))
                .map(shard -> shard.nodes().toList())
                .orElse(List.of());
    }

    private boolean isUp(Node node) {
        return context.isReported(node)
                && context.sessionOf(node).orElseThrow().report().process() == ProcessState.UP;
    }

    private void dispatch(ControlEvent event) {
        switch (event) {
            case ControlEvent.HeartbeatReceived received ->
                onHeartbeat(context.translator().translate(received.heartbeat()));
            case ControlEvent.ReplyReceived received -> onReply(received.reply());
            case ControlEvent.CommandLost lost ->
                context.completeCommand(lost.commandId(), CommandOutcome.lost(lost.delivered()));
            case ControlEvent.RecordApplied applied -> onApplied(applied);
            case ControlEvent.Tick tick -> {
                context.onLoopLag(tick.loopLagMillis());
                leadership.ifPresentOrElse(Leadership::tick, follower::tick);
            }
            case ControlEvent.StateReplaced replaced -> context.replaceState(replaced.state());
            case ControlEvent.ProposalFailed failed ->
                leadership.ifPresent(leader -> leader.onProposalFailed(failed.record(), failed.reason()));
            case ControlEvent.AgentDeparted departed -> context.detector().onDeparted(departed.agent());
            case ControlEvent.NodeProbed probed -> context.onProbe(probed.node(), probed.found(), probed.runId());
            case ControlEvent.Published published ->
                context.propose(new PublishTimed(published.shard(), published.epoch(), published.publishMicros()));
            case ControlEvent.Requested requested -> {
                context.onRequest(requested.requestId());
                leadership.ifPresentOrElse(
                        leader -> leader.onRequest(requested.requestId(), requested.request()),
                        () -> follower.onRequest(requested.requestId()));
            }
            case ControlEvent.LeadershipConfirmed confirmed -> {
                context.features().onAnnounced(confirmed.featureLevel()).ifPresent(context::propose);
                leadership.ifPresent(leader -> leader.onLeadershipConfirmed(confirmed.round()));
            }
            case ControlEvent.LeadershipUnconfirmed unconfirmed ->
                leadership.ifPresent(leader -> leader.onLeadershipUnconfirmed(unconfirmed.round()));
            case ControlEvent.LeadershipGained gained -> {
                context = context.next(true, gained.term());
                context.replaceState(gained.state());
                Leadership newLeadership = new Leadership(context, gained.freshClusterId());
                leadership = Optional.of(newLeadership);
                newLeadership.begin();
            }
            case ControlEvent.LeadershipLost _ -> {
                leadership = Optional.empty();
                context = context.next(false, context.term());
                follower = new FollowerRole(context);
            }
        }
    }

    private void onReply(CommandReply received) {
        CommandReply reply = received.withReport(context.translator().translate(received.report()));
        if (context.translator().memberAtOtherAddress(reply.report()).isEmpty()) {
            checkForChange(reply.report());
            context.detector().onReport(reply.report(), context.now());
        }
        context.completeCommand(reply.commandId(), CommandOutcome.of(reply));
    }

    private void onHeartbeat(Heartbeat heartbeat) {
        AgentReport report = heartbeat.report();
        if (heartbeat.level() < FeatureLevel.OLDEST) {
            leadership.ifPresent(leader -> leader.refuseOutdated(report.identity()));
            return;
        }
        Optional<Node> moved = context.translator().memberAtOtherAddress(report);
        if (moved.isPresent()) {
            leadership.ifPresent(leader -> leader.onAgentMoved(moved.get(), heartbeat));
            return;
        }
        boolean changed = checkForChange(report);
        FailureDetector.Verdict verdict = context.detector().onReport(report, context.now());
        if (verdict == FailureDetector.Verdict.ACCEPTED) {
            heartbeat.condition().ifPresent(condition -> context.detector().onCondition(condition, context.now()));
        }
        Optional<Heartbeat> previous = context.heartbeats().latest(report.identity());
        if (context.heartbeats().accept(heartbeat, context.now())) {
            leadership.ifPresent(leader -> leader.onSections(heartbeat, previous));
        }
        leadership.ifPresent(leader -> leader.onReport(report, verdict, changed));
    }

    /**
     * Returns whether the node's own state differs from the agent's previous report. Marks the leader as active if
     * anything differs. Always returns false on a follower.
     */
    private boolean checkForChange(AgentReport report) {
        if (leadership.isEmpty()) {
            return false;
        }
        Optional<ReportedNodeState> unchanged = context.detector()
                .session(report.identity().name())
                .map(AgentSession::report)
                .filter(report::isUnchangedSince)
                .flatMap(AgentReport::nodeState);
        if (unchanged.isEmpty()) {
            leadership.get().onNodeChanged(report);
        } else if (!unchanged.get().hasSamePeerView(report.nodeState().orElseThrow())) {
            leadership.get().markDirty();
        }
        return unchanged.isEmpty();
    }

    private void onApplied(ControlEvent.RecordApplied applied) {
        context.onProposalEnded(applied.record());
        ClusterState before = context.state();
        context.replaceState(applied.outcome().state());
        leadership.ifPresentOrElse(
                leader -> leader.onApplied(applied.record(), applied.outcome(), before),
                () -> follower.onApplied(applied.record()));
    }

    /** Returns the latest replicated state that the loop has received. */
    public ClusterState state() {
        return context.state();
    }

    /** Returns the settings of this coordinator. */
    public ControlOptions options() {
        return context.options();
    }
}
