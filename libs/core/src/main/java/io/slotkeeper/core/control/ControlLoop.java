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
 * The brain of a coordinator: {@code (state, event, now) → effects}. Deterministic; reads no clock and does no I/O. Every
 * coordinator runs one and feeds it the reports of all agents, so that a new leader is warm; only a leader decides.
 *
 * <pre>
 * event                what happens
 * Tick                 every shard: analyse, decide, repair; form the cluster; keep paths warm (a follower: only that);
 *                      begin to renew leases. While nothing happens only the last two: {@link Quiet}
 * HeartbeatReceived    detector; register the node; the reporter's shard: analyse, decide, repair
 * RecordApplied        state; a PRIMARY_ELECTED starts a promotion, an end of an election answers its request
 * ReplyReceived        the part that sent the command goes on
 * LeadershipConfirmed  grant leases for the heartbeats that had arrived before
 * Requested            check, then propose what was asked for, and answer when it is applied; a follower: refuse
 * LeadershipGained     a new {@link Leadership}: initialise an empty log; go on with open elections; every shard: analyse, decide, repair
 * LeadershipLost       drop it with all it knew, answer open requests with OUTCOME_UNKNOWN
 * </pre>
 *
 * <p>Not thread-safe: one context owns it.
 */
public final class ControlLoop {
    private LoopContext context;
    private Following following;
    private Optional<Leadership> leadership = Optional.empty();

    public ControlLoop(ControlOptions options) {
        context = new LoopContext(options);
        following = new Following(context);
    }

    /** Takes in one event and returns what is to be done, in order. */
    public List<Effect> step(ControlEvent event, Moment now) {
        context.begin(now);
        dispatch(event);
        return context.takeEffects();
    }

    /** How the cluster is doing, according to this coordinator's own view. */
    public ClusterOverview overview(Moment now) {
        context.begin(now);
        return leadership.map(Leadership::overview).orElseGet(following::overview);
    }

    /** How the current operation gets on; empty when there is none. */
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

    /** The event is about who leads. */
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
            throw new IllegalArgumentException("no part of the control loop takes " + event);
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

    /** Whether a report says anything else than the one before; a follower does not care. */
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

    /** The replicated state that the loop last heard of. */
    public ClusterState state() {
        return context.state();
    }
}
