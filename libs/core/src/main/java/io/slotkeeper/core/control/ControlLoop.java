package io.slotkeeper.core.control;

import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.record.ClusterState;
import io.slotkeeper.core.record.PublishTimed;
import java.util.List;
import java.util.Optional;

/**
 * The decision logic of a coordinator: {@code (state, event, now) → effects}. The loop is deterministic, reads no clock
 * and does no I/O. Only the leader makes decisions. Followers run the loop too and receive all heartbeats, so that a
 * new leader can act at once.
 *
 * <pre>
 * event                action
 * Tick                 analyse, decide and repair every shard; form the cluster; keep the failover path warm;
 *                      start a lease renewal round. An idle leader does only the last two on most ticks
 *                      (see {@link Quiet}). A follower only keeps its connections to the agents warm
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
    private Following following;
    private Optional<Leadership> leadership = Optional.empty();

    public ControlLoop(ControlOptions options) {
        context = new LoopContext(options);
        following = new Following(context);
    }

    /** Processes one event and returns the effects to perform, in order. */
    public List<Effect> step(ControlEvent event, Moment now) {
        context.begin(now);
        dispatch(event);
        return context.takeEffects();
    }

    /** Returns the status of the cluster, as this coordinator sees it. */
    public ClusterOverview overview(Moment now) {
        context.begin(now);
        return leadership.map(Leadership::overview).orElseGet(following::overview);
    }

    /** Returns the progress of the current operation; empty if no operation is running. */
    public Optional<LiveProgress> progress(Moment now) {
        context.begin(now);
        return leadership.map(Leadership::progress).orElseGet(following::progress);
    }

    private void dispatch(ControlEvent event) {
        if (event instanceof ControlEvent.HeartbeatReceived received) {
            onHeartbeat(received.heartbeat());
        } else if (event instanceof ControlEvent.ReplyReceived received) {
            noticeNews(received.reply().report());
            context.detector().heard(received.reply().report(), context.now());
            context.commandEnded(received.reply().commandId(), CommandOutcome.of(received.reply()));
        } else if (event instanceof ControlEvent.CommandLost lost) {
            context.commandEnded(lost.commandId(), CommandOutcome.lost(lost.delivered()));
        } else if (event instanceof ControlEvent.RecordApplied applied) {
            onApplied(applied);
        } else if (event instanceof ControlEvent.Tick tick) {
            context.lagged(tick.loopLagMillis());
            leadership.ifPresentOrElse(Leadership::tick, following::tick);
        } else if (event instanceof ControlEvent.StateReplaced replaced) {
            context.replaceState(replaced.state());
        } else if (event instanceof ControlEvent.ProposalFailed failed) {
            leadership.ifPresent(leader -> leader.proposalFailed(failed.record(), failed.why()));
        } else if (event instanceof ControlEvent.AgentDeparted departed) {
            context.detector().departed(departed.agent());
        } else if (event instanceof ControlEvent.NodeProbed probed) {
            context.probed(probed.node(), probed.found(), probed.runId());
        } else if (event instanceof ControlEvent.Published published) {
            context.propose(new PublishTimed(published.shard(), published.epoch(), published.publishMicros()));
        } else if (event instanceof ControlEvent.Requested asked) {
            context.opened(asked.requestId());
            leadership.ifPresentOrElse(
                    leader -> leader.requested(asked.requestId(), asked.request()),
                    () -> following.requested(asked.requestId()));
        } else {
            dispatchLeadership(event);
        }
    }

    /** Handles the events that concern the leadership. */
    private void dispatchLeadership(ControlEvent event) {
        if (event instanceof ControlEvent.LeadershipConfirmed confirmed) {
            context.readableLevel(confirmed.featureLevel());
            leadership.ifPresent(leader -> leader.confirmed(confirmed.round()));
        } else if (event instanceof ControlEvent.LeadershipDoubted doubted) {
            leadership.ifPresent(leader -> leader.doubted(doubted.round()));
        } else if (event instanceof ControlEvent.LeadershipGained gained) {
            context = context.next(true, gained.term());
            context.replaceState(gained.state());
            Leadership gainedNow = new Leadership(context, gained.freshClusterId());
            leadership = Optional.of(gainedNow);
            gainedNow.begin();
        } else if (event instanceof ControlEvent.LeadershipLost) {
            leadership = Optional.empty();
            context = context.next(false, context.term());
            following = new Following(context);
        } else {
            throw new IllegalArgumentException("the control loop has no handler for " + event);
        }
    }

    private void onHeartbeat(Heartbeat heartbeat) {
        AgentReport report = heartbeat.report();
        if (heartbeat.level() < FeatureLevel.OLDEST_AGENT) {
            leadership.ifPresent(leader -> leader.refuseOutdated(report.identity()));
            return;
        }
        boolean news = noticeNews(report);
        FailureDetector.Hearing hearing = context.detector().heard(report, context.now());
        Optional<Heartbeat> previous = context.news().latest(report.identity());
        if (context.news().accept(heartbeat, context.now())) {
            leadership.ifPresent(leader -> leader.onSections(heartbeat, previous));
        }
        leadership.ifPresent(leader -> leader.heard(report, hearing, news));
    }

    /**
     * Returns whether a report differs from the agent's previous one, and if so marks the leader as active. Always
     * returns false on a follower.
     */
    private boolean noticeNews(AgentReport report) {
        boolean news = leadership.isPresent()
                && context.detector()
                        .session(report.identity().name())
                        .filter(before -> report.repeats(before.report()))
                        .isEmpty();
        if (news) {
            leadership.get().stirred();
        }
        return news;
    }

    private void onApplied(ControlEvent.RecordApplied applied) {
        context.proposalEnded(applied.record());
        ClusterState before = context.state();
        context.replaceState(applied.outcome().state());
        leadership.ifPresentOrElse(
                leader -> leader.applied(applied.record(), applied.outcome(), before),
                () -> following.applied(applied.record()));
    }

    /** Returns the latest replicated state that the loop has received. */
    public ClusterState state() {
        return context.state();
    }
}
