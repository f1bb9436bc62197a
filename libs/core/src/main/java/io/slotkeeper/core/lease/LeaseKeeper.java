package io.slotkeeper.core.lease;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The agent's side of leases: decides whether its node may accept writes. {@code (state, event, now) → effects}; reads no
 * clock and does no I/O. Belongs to one agent.
 *
 * <pre>
 * the node is               and the right to serve is          the keeper
 * no primary, or has none   of no matter                        does nothing
 * primary with replicas     valid                               lets it serve
 *                           over in less than ask-before        asks all replicas' agents for endorsements
 *                           over                                fences the node; goes on asking
 *                           over, the fence is not confirmed    kills the node when it had half of fence-within for it, see
 *                                                               {@link Fencing}; a second when hurry saves nothing: the keeper
 *                                                               was not run in time, or the process has just started and
 *                                                               refuses writes anyway
 *                           over for more than fence-within     listens first, and fences the node a little later: the keeper
 *                           when that is noticed                was not run in time, see the gap in docs/safety.md
 *                           valid again                         lifts its own fence, never that of a leader
 * primary that has not      over                                the same fence and kill as without the order
 * confirmed a leader's fence
 * primary whose fence       of no matter                        sets it again
 * somebody else has lifted
 * primary that restarted    not given by a leader since         asks nobody: a replica may hold the data, and only a leader
 * without its data                                              can tell; so the node is fenced until then
 * primary, writes paused    of no matter                        fences the node when the pause was not ended by order: a
 *                           once the pause is over              replica may have been promoted, or slots given away; only a
 *                                                               leader lifts that. A process that restarts has forgotten its pause, or that fence: the pause is over at once
 * </pre>
 *
 * <p>The right to serve belongs to one process (run id) and lasts until the latest of: {@code lease} after an acknowledged
 * heartbeat was sent, {@code lease} after all replicas' agents were asked and promised, and {@code lease} after the newest
 * order to promote the node was read. The keeper begins its work with the first lease, promotion or fence by order: before, it cannot know whether the
 * node is its business.
 */
public final class LeaseKeeper {
    /** A fence that nobody has to hurry for may take so long on a busy machine. */
    private static final long CALM_FENCE_NANOS = 1_000_000_000;

    private final List<LeaseEffect> effects = new ArrayList<>();
    private LeaseTiming timing;
    private NodeId node;
    private String runId = "";
    private boolean primary;
    /** A lease was granted, or a promotion or a fence ordered, since this keeper began. */
    private boolean guards;

    private final Restarts restarts = new Restarts();
    /** The shard has no replicas. */
    private boolean alone;

    private long term;
    /** Send time of the heartbeat that the newest grant is for. */
    private long grantedSentNanos;

    private boolean holds;
    private long untilNanos;
    private final Endorsements endorsements = new Endorsements();
    private final Fencing fencing = new Fencing();
    private final Standstill standstill = new Standstill();

    private Optional<Guard> promotion = Optional.empty();
    private boolean fencedByOrder;
    /** The node has not confirmed the leader's fence, and may still use the right that it had. */
    private boolean orderIsOpen;

    private long fenceEpoch;
    private final WritePause pause = new WritePause();
    /** The fence stands for a pause that ran out. */
    private boolean fencedByPause;

    private final Lateness lateness = new Lateness(standstill);
    private final LiftedFence lifted = new LiftedFence();

    /**
     * A keeper without any right yet.
     *
     * @param timing in force until a leader says otherwise
     */
    public LeaseKeeper(LeaseTiming timing) {
        this.timing = timing;
    }

    /** Takes in one event and returns what is to be done, in order. */
    public List<LeaseEffect> step(LeaseEvent event, long now) {
        effects.clear();
        standstill.runs(now);
        if (event instanceof LeaseEvent.Granted grant) {
            granted(grant.grant());
        } else if (event instanceof LeaseEvent.NodeSeen seen) {
            seen(seen, now);
        } else if (event instanceof LeaseEvent.NodeGone) {
            gone();
        } else if (event instanceof LeaseEvent.Promoted promoted) {
            promoted(promoted, now);
        } else if (event instanceof LeaseEvent.FenceOrdered ordered) {
            orderedFence(ordered.epoch());
        } else if (event instanceof LeaseEvent.UnfenceOrdered) {
            forgetFence();
        } else if (event instanceof LeaseEvent.Answered answer) {
            endorsements.answered(answer).ifPresent(this::holdUntil);
        } else if (event instanceof LeaseEvent.FenceEnded ended) {
            if (ended.done()) {
                fencing.confirmed();
                orderIsOpen = false;
            }
        } else if (event instanceof LeaseEvent.Examined examined) {
            examined(examined, now);
        } else {
            pauseChanged(event);
        }
        keep(now);
        return List.copyOf(effects);
    }

    private void orderedFence(long epoch) {
        // A leader takes the node for its business, so the process that comes after this one must not serve without a
        // lease.
        guards = true;
        orderIsOpen |= holds && !fencedByOrder && !fencing.isConfirmed();
        fencedByOrder = true;
        fencedByPause = false;
        fenceEpoch = Math.max(fenceEpoch, epoch);
        lateness.forget();
    }

    private void forgetFence() {
        fencedByOrder = false;
        orderIsOpen = false;
        fencedByPause = false;
        fencing.end();
    }

    private void pauseChanged(LeaseEvent event) {
        if (event instanceof LeaseEvent.WritesPaused ordered) {
            pause.begin(ordered.untilNanos(), ordered.graceNanos());
        } else if (event instanceof LeaseEvent.WritesResumed) {
            pause.end();
            if (fencedByPause) {
                // The leader knows by now that nobody else serves: from here on the fence is the keeper's own.
                fencedByPause = false;
                fencedByOrder = false;
                fencing.standing();
            }
        }
    }

    /**
     * Whether a leader's order may lift the node's fence: not that of a primary without a lease. A keeper that has just begun
     * waits for the first one, since the order may be that of a leader of long ago. Nor does an order lift a fence of its own
     * shard epoch: it was sent before that, and came late.
     *
     * @param epoch shard epoch of the order
     */
    public boolean mayUnfence(long epoch, long now) {
        return !primary || (epoch > fenceEpoch && guards && (alone || isValid(now)));
    }

    /** Whether an {@link Order.AllowSync} is about the present process: a later one may have started with older data. */
    public boolean mayFeed(Guard guard) {
        return guard.notAfterNanos() == Long.MAX_VALUE
                || !restarts.isAfter(guard.notAfterNanos() - Order.AllowSync.LASTS_NANOS);
    }

    /** Whether the node is fenced once its right to serve is over: see the class. */
    public boolean guards() {
        return guards;
    }

    /**
     * By how much the server's own pause is to be longer than usual. So long it is not killed for a fence that it does not confirm; the price is
     * that writes wait as long if the agent dies.
     */
    public long pauseGraceNanos() {
        return alone ? Order.PauseWrites.GRACE_MILLIS * 1_000_000 : 0;
    }

    /** The durations that it counts with. */
    public LeaseTiming timing() {
        return timing;
    }

    /** How long the leases last that it counts with. */
    public long leaseMillis() {
        return timing.leaseMillis();
    }

    /** Whether the node is fenced or just being fenced, by this keeper or by order. */
    public boolean isFenced() {
        return !fencing.isNone() || fencedByOrder;
    }

    /** Whether the node is being fenced, and has not confirmed it. */
    public boolean isFencing() {
        return fencing.isOpen();
    }

    /** Whether the node, as it was last seen, may accept writes. */
    public boolean mayServe(long now) {
        return !pause.isOver(now) && (!isGuarded() || isValid(now));
    }

    /** The replicas whose agents are asked for endorsements; those that joined later are not among them. */
    public List<NodeId> askedReplicas() {
        return endorsements.replicas();
    }

    private void granted(LeaseGrant grant) {
        boolean overtaken = grant.term() == term && grant.sentNanos() - grantedSentNanos < 0;
        if (grant.term() < term || overtaken || !grant.runId().equals(runId)) {
            return;
        }
        term = grant.term();
        grantedSentNanos = grant.sentNanos();
        timing = grant.timing();
        endorsements.replicas(grant.endorsers());
        guards = true;
        restarts.decided();
        alone = grant.endorsers().isEmpty();
        holdUntil(grant.sentNanos() + timing.leaseNanos());
    }

    private void seen(LeaseEvent.NodeSeen seen, long now) {
        if (!seen.runId().equals(runId)) {
            if (!runId.isEmpty()) {
                restarts.seen(now);
            }
            begin(seen, now);
        }
        if (!seen.empty()) {
            restarts.holdsAsMuch();
        }
        orderIsOpen &= !seen.fenced();
        node = seen.id();
        primary = seen.primary();
        if (!primary) {
            endGrace(now);
            pause.lapse();
        }
        if (lifted.seen(seen.fenced(), fencedByOrder || fencing.isConfirmed(), now)) {
            fenceLifted();
        }
    }

    /** Either way the keeper must not go on relying on it, or it would never fence this process again. */
    private void fenceLifted() {
        if (primary && guards) {
            effects.add(new LeaseEffect.Refence());
        } else {
            forgetFence();
        }
    }

    /** Another process: it inherits no right, and no fence. A fence that it has already is of somebody else. */
    private void begin(LeaseEvent.NodeSeen seen, long now) {
        if (fencedByPause) {
            pause.fenceLost();
        }
        runId = seen.runId();
        fencedByOrder = seen.fenced();
        fenceEpoch = 0;
        fencedByPause = false;
        gone();
        pause.processBegun(now);
    }

    private void gone() {
        holds = false;
        orderIsOpen = false;
        lateness.forget();
        endorsements.forget();
        fencing.end();
        primary = false;
        pause.processGone();
    }

    /**
     * Only the newest order counts. The leader takes the right for over a lease after that one was answered, whatever of
     * the earlier ones the network still brings.
     */
    private void promoted(LeaseEvent.Promoted promoted, long now) {
        Guard guard = promoted.guard();
        boolean overtaken = promotion
                .filter(last -> last.term() == guard.term() && last.notAfterNanos() - guard.notAfterNanos() >= 0)
                .isPresent();
        if (promoted.runId().equals(runId) && !overtaken) {
            promotion = Optional.of(guard);
            timing = promoted.timing();
            guards = true;
            restarts.decided();
            alone = false;
            endorsements.replicas(List.of());
            holdUntil(promoted.readNanos() + timing.leaseNanos());
            if (!primary && !fencedByOrder && !pause.isOn() && isValid(now)) {
                // A former primary that has just come back: its fence goes before the takeover, not after it.
                unfence();
            }
        }
    }

    private void holdUntil(long nanos) {
        untilNanos = holds && untilNanos - nanos > 0 ? untilNanos : nanos;
        holds = true;
    }

    private boolean isGuarded() {
        return primary && guards && !alone;
    }

    private boolean isValid(long now) {
        return holds && now - untilNanos < 0;
    }

    private void keep(long now) {
        if (pause.isOver(now)) {
            pauseRunsOut(now);
            return;
        }
        if (isGuarded() && orderIsOpen) {
            if (isValid(now)) {
                wakeAt(untilNanos);
            } else {
                fence(now);
            }
            return;
        }
        if (!isGuarded() || fencedByOrder) {
            pause.endNanos().ifPresent(this::wakeExactlyAt);
            return;
        }
        askInTime(now);
        if (isValid(now)) {
            lateness.valid();
            unfence();
            wakeAt(nextLook(now));
            return;
        }
        long listening = lateness.over(untilNanos, timing, now);
        if (listening > 0) {
            wakeAt(now + listening);
        } else {
            fence(now);
        }
    }

    /** A replica may have been promoted meanwhile: from now on only the leader may let the node serve. */
    private void pauseRunsOut(long now) {
        if (!fencing.isConfirmed() && !fencedByOrder) {
            fence(now);
            return;
        }
        if (fencing.isConfirmed() || fencedByPause) {
            endGrace(now);
        }
        fencedByPause |= !fencedByOrder;
        fencedByOrder = true;
        fencing.end();
        pause.lapse();
        lateness.forget();
    }

    /** For a node that takes no writes anyway. */
    private void endGrace(long now) {
        if (pause.hasGrace(now)) {
            effects.add(new LeaseEffect.Unpause());
        }
    }

    private void wakeAt(long nanos) {
        long pauseEnds = pause.endNanos().orElse(nanos);
        wakeExactlyAt(pauseEnds - nanos < 0 ? pauseEnds : nanos);
    }

    private void wakeExactlyAt(long nanos) {
        standstill.expects(nanos);
        effects.add(new LeaseEffect.WakeAt(nanos));
    }

    private void askInTime(long now) {
        boolean due = !holds || now - (untilNanos - timing.askBeforeNanos()) >= 0;
        if (due && !restarts.mayLackData()) {
            endorsements.ask(node, runId, timing, now).ifPresent(effects::add);
        }
    }

    private long nextLook(long now) {
        long askNanos = untilNanos - timing.askBeforeNanos();
        if (now - askNanos < 0) {
            return askNanos;
        }
        long againNanos = endorsements.againNanos(timing).orElse(untilNanos);
        return againNanos - untilNanos < 0 ? againNanos : untilNanos;
    }

    private void unfence() {
        if (!fencing.isNone()) {
            fencing.end();
            effects.add(new LeaseEffect.Unfence());
        }
    }

    /** How long the node may take to confirm its fence. */
    private long fencePatience() {
        boolean justStarted = restarts.isAfter(fencing.sinceNanos() - CALM_FENCE_NANOS / 2);
        return lateness.isLate() || justStarted ? CALM_FENCE_NANOS : timing.fenceWithinNanos() / 2;
    }

    private void fence(long now) {
        if (fencing.isNone()) {
            effects.addAll(fencing.begin(runId, standstill.nanos(), now));
        } else if (!pause.hasGrace(now) && fencing.asksForALook(fencePatience(), standstill.nanos(), now)) {
            effects.add(new LeaseEffect.Examine(runId));
        }
        wakeExactlyAt(now + timing.fenceWithinNanos() / 2);
    }

    private void examined(LeaseEvent.Examined examined, long now) {
        if (examined.runId().equals(runId)
                && fencing.isOpen()
                && fencing.examined(examined.waitedNanos(), fencePatience(), standstill.nanos(), now)) {
            effects.add(new LeaseEffect.Kill(runId, pause.isOn() ? KillReason.PAUSE_OVER : KillReason.LEASE_OVER));
        }
    }
}
