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

/** Carries out one open election. This base class holds the logic that failovers and switchovers share. */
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

    /** Starts an election that this leader has just committed. */
    abstract void start();

    /** Resumes an election that this leader found open in the Raft log. */
    abstract void resume();

    /** Advances the election after a tick, or after a report from a node of the shard. */
    abstract void attendTo();

    /** Called when the abort of the election is committed. */
    void aborted() {}

    /** Called when the leadership is confirmed, which may allow a Promote that had to wait. */
    void leadershipConfirmed() {}

    /**
     * Returns whether the activation or abort has been proposed, or is about to be. No new command may be started after
     * that.
     */
    boolean isEnding() {
        return ending || isolating;
    }

    void figure(String name, long value) {
        figures.put(name, value);
    }

    Map<String, Long> figures() {
        return figures;
    }

    /** Returns whether the candidate reports that it is the shard's primary, which proves the promotion. */
    boolean candidateIsPrimary() {
        NodeSight sight = context.sight(candidate);
        return sight.isUp() && wasPromoted(sight);
    }

    /**
     * Returns whether the candidate was promoted and its process then went down. Writes that it acknowledged in between
     * are on its disk.
     */
    boolean candidateDiedAsPrimary() {
        NodeSight sight = context.sight(candidate);
        return sight.isGone() && wasPromoted(sight);
    }

    private boolean wasPromoted(NodeSight sight) {
        return sight.view().filter(v -> driver.isPromoted(shard, v)).isPresent();
    }

    /**
     * Ends the election if the candidate's agent is silent and the outcome can be decided; see {@link SilentCandidate}.
     *
     * @param lastOrderNanos the latest deadline of any Promote
     * @return whether the election is ending
     */
    boolean endsBySilence(long lastOrderNanos) {
        switch (silentCandidate.judge(lastOrderNanos)) {
            case PROMOTED -> activate();
            case LOST -> goOnWithoutCandidate();
            case OPEN -> {}
        }
        return isEnding();
    }

    /**
     * Aborts the election of a lost candidate. From then on, the old primary's data counts as newer than the
     * candidate's only if the old primary still has all of it.
     */
    private void goOnWithoutCandidate() {
        NodeSight old = context.sight(former);
        String why =
                candidate.address() + " is unreachable; writes that it accepted as a primary, if any, are lost";
        if (!old.isUpAs(NodeRole.PRIMARY)) {
            abort(AbortCode.CANDIDATE_GONE, why);
        } else if (old.view().filter(NodeView::isUnproven).isPresent()) {
            abortOnceIsolated(AbortCode.CANDIDATE_GONE, why);
        } else {
            abortOnceIsolated(AbortCode.CANDIDATE_CUT_OFF, "");
        }
    }

    /**
     * Isolates the old primary from the candidate, and then aborts the election. The candidate may have been promoted.
     * If the old primary later became its replica, it would lose all writes that it accepts from now on. The old
     * primary stays fenced until the abort is committed.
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

    /**
     * Handles a failed proposal of the activation or abort. The proposal is repeated when the shard is next reconciled.
     */
    void endFailed() {
        ending = false;
    }
}
