package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.record.Election;
import io.slotkeeper.core.record.ElectionAborted;
import io.slotkeeper.core.record.PrimaryActivated;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries out one open election of this leader. Everything that failovers and switchovers have in common. */
abstract class PromotionRun {
    private static final long ISOLATE_MILLIS = 1500;

    final LoopContext context;
    final ShardDriver driver;
    final Election election;
    final Shard shard;
    final Node candidate;
    final Node former;
    final PromotionTimes times;
    private final Map<String, Long> figures = new TreeMap<>();
    private final SilentCandidate silentCandidate;
    private boolean ending;
    private boolean isolating;

    PromotionRun(LoopContext context, ShardDrivers drivers, Election election, PromotionTimes times) {
        this.context = context;
        this.election = election;
        this.times = times;
        this.shard = context.state().map().shard(election.shard()).orElseThrow();
        this.candidate = shard.node(election.candidate()).orElseThrow();
        this.former = shard.node(election.former()).orElseThrow();
        this.driver = drivers.of(shard);
        this.silentCandidate = new SilentCandidate(context, driver, shard, candidate);
        figures.put("epoch", election.epoch());
        figures.put("estimatedLossBytes", election.estimatedLossBytes());
    }

    /** The election has just been committed by this leader. */
    abstract void start();

    /** This leader found the election open in the log. */
    abstract void resume();

    /** Time has passed, or a node of the shard has reported. */
    abstract void attendTo();

    /** The log has the abort. */
    void aborted() {}

    /** The leadership was confirmed: a promotion may be ordered now that could not before. */
    void leadershipConfirmed() {}

    /** An end has been proposed, or is about to be; nothing is to be started any more. */
    boolean isEnding() {
        return ending || isolating;
    }

    void figure(String name, long value) {
        figures.put(name, value);
    }

    Map<String, Long> figures() {
        return figures;
    }

    /** The candidate reports to be the primary of the shard: the promotion is a fact. */
    boolean candidateIsPrimary() {
        NodeSight sight = context.sight(candidate);
        return sight.isUp() && wasPromoted(sight);
    }

    /** The promotion is a fact, and then the candidate's process died: what it acknowledged meanwhile is on its disk. */
    boolean candidateDiedAsPrimary() {
        NodeSight sight = context.sight(candidate);
        return sight.isGone() && wasPromoted(sight);
    }

    private boolean wasPromoted(NodeSight sight) {
        return sight.view().filter(v -> driver.isPromoted(shard, v)).isPresent();
    }

    /**
     * Ends the election if the silence of the candidate's agent allows it, see {@link SilentCandidate}.
     *
     * @param lastOrderNanos after this no order to promote is carried out
     * @return whether it does
     */
    boolean endsBySilence(long lastOrderNanos) {
        switch (silentCandidate.judge(lastOrderNanos)) {
            case PROMOTED -> activate();
            case LOST -> goOnWithoutCandidate();
            case OPEN -> {}
        }
        return isEnding();
    }

    /** Only an old primary that has all its data counts as newer than the candidate from then on. */
    private void goOnWithoutCandidate() {
        NodeSight old = context.sight(former);
        String why =
                "nobody reaches " + candidate.address() + "; writes that it accepted as a primary, if any, are lost";
        if (!old.isUpAs(NodeRole.PRIMARY)) {
            abort(AbortCode.CANDIDATE_GONE, why);
        } else if (old.view().filter(NodeView::isUnproven).isPresent()) {
            abortOnceIsolated(AbortCode.CANDIDATE_GONE, why);
        } else {
            abortOnceIsolated(AbortCode.CANDIDATE_CUT_OFF, "");
        }
    }

    /**
     * The candidate may have been promoted, and the old primary would lose the writes that it accepts from now on if it
     * followed that node later. So it is isolated from the candidate first. It stays fenced until the log has the end.
     */
    void abortOnceIsolated(AbortCode code, String why) {
        isolating = true;
        order(former, driver.isolate(candidate), Long.MAX_VALUE, ISOLATE_MILLIS, outcome -> {
            isolating = false;
            NodeSight old = context.sight(former);
            if (outcome.done()
                    || old.isGone()
                    || (old.agentLost() && !old.reachable().orElse(true))) {
                abort(code, why);
            }
        });
    }

    void order(Node node, Order order, long notAfterNanos, long timeoutMillis, Consumer<CommandOutcome> then) {
        long deadline = notAfterNanos == Long.MAX_VALUE ? Long.MAX_VALUE : context.onAgentClock(node, notAfterNanos);
        context.send(node, shard.id(), election.epoch(), order, deadline, timeoutMillis, then);
    }

    Order promotion(long minOffset, String history, String harmlessRun) {
        return driver.promote(shard, election, minOffset, history, harmlessRun);
    }

    void activate() {
        ending = context.propose(new PrimaryActivated(
                shard.id(), election.epoch(), figures, context.now().epochMillis()));
    }

    void abort(AbortCode code, String why) {
        String text = code.text() + (why.isEmpty() ? "." : ": " + why + ".");
        ending = context.propose(new ElectionAborted(
                shard.id(), election.epoch(), code.name(), text, context.now().epochMillis()));
    }

    /** The proposal of an end did not get through: it is made again when the shard is next attended to. */
    void endFailed() {
        ending = false;
    }
}
