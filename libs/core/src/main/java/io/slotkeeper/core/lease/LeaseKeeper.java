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
 * The agent's side of leases: decides whether the agent's node may accept writes. This is a state machine,
 * {@code (state, event, now) → effects}, that reads no clock and does no I/O. An instance belongs to one agent.
 *
 * <pre>
 * node                         lease                          action
 * not a primary, or a primary  any                            none
 * without replicas
 * primary with replicas        valid                          let the node serve
 *                              expires within ask-before      request a peer lease from all replicas' agents
 *                              expired                        fence the node; keep requesting peer leases
 *                              expired, fence not confirmed   kill the node after the fence timeout
 *                              expired, and noticed more      wait briefly for a lease, then fence: the agent
 *                              than fence-within too late     was stalled ("The gap" in docs/safety.md)
 *                              valid again                    lift the keeper's own fence, never a leader's
 * primary that has not         expired                        fence and kill, as without the leader's command
 * confirmed a leader's fence
 * primary whose fence was      any                            restore the fence
 * lifted outside Slotkeeper
 * primary that restarted       none from a leader since       request no peer lease, so that the node stays
 * without its data             the restart                    fenced: a replica may have the data, and only
 *                                                             a leader can decide
 * primary whose write pause    any                            fence the node until a leader lifts the fence:
 * expired before the leader                                   a replica may have been promoted, or slots may
 * ended it                                                    have changed owner
 * </pre>
 *
 * <p>The fence timeout is half of fence-within; see {@link Fencing}. It is one second if speed gains nothing, because
 * the agent was stalled, or because the process has just started and rejects writes anyway. A restarted process has
 * lost its write pause, or the fence that replaced it, so its pause counts as expired at once.
 *
 * <p>A lease belongs to one server process (run ID). It expires one {@code lease} after the latest of these times:
 *
 * <ul>
 *   <li>the agent sent a heartbeat that the leader acknowledged;
 *   <li>the agent sent a peer lease request that all replicas' agents granted;
 *   <li>the agent read the newest command to promote the node.
 * </ul>
 *
 * <p>The keeper starts to enforce leases with the first lease, promote command or fence command. Until then it cannot
 * know whether Slotkeeper manages the node.
 */
public final class LeaseKeeper {
    /** The timeout of a fence that is not urgent. A busy machine may need this long. */
    private static final long CALM_FENCE_NANOS = 1_000_000_000;

    private final List<LeaseEffect> effects = new ArrayList<>();
    private LeaseTiming timing;
    private NodeId node;
    private String runId = "";
    private boolean primary;
    /** Whether this keeper has received a lease, a promote command or a fence command since it started. */
    private boolean guards;

    private final Restarts restarts = new Restarts();
    /** Whether the shard has no replicas. */
    private boolean alone;

    private long term;
    /** The send time of the heartbeat that the latest grant acknowledges. */
    private long grantedSentNanos;

    private boolean holds;
    private long untilNanos;
    private final Endorsements endorsements = new Endorsements();
    private final Fencing fencing = new Fencing();
    private final Standstill standstill = new Standstill();

    private Optional<Guard> promotion = Optional.empty();
    private boolean fencedByOrder;
    /** Whether the node has not confirmed a leader's fence yet, and may still be using its lease. */
    private boolean orderIsOpen;

    private long fenceEpoch;
    private final WritePause pause = new WritePause();
    /** Whether the fence replaces a write pause that has expired. */
    private boolean fencedByPause;

    private final Lateness lateness = new Lateness(standstill);
    private final LiftedFence lifted = new LiftedFence();

    /**
     * Creates a keeper that holds no lease.
     *
     * @param timing the lease timing to use until a leader sends another
     */
    public LeaseKeeper(LeaseTiming timing) {
        this.timing = timing;
    }

    /** Processes one event and returns the effects to perform, in order. */
    public List<LeaseEffect> step(LeaseEvent event, long now) {
        effects.clear();
        standstill.runs(now);
        if (event instanceof LeaseEvent.Granted grant) {
            granted(grant.grant());
        } else if (event instanceof LeaseEvent.NodeSeen probe) {
            seen(probe, now);
        } else if (event instanceof LeaseEvent.NodeGone) {
            gone();
        } else if (event instanceof LeaseEvent.Promoted promote) {
            promoted(promote, now);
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
        } else if (event instanceof LeaseEvent.Examined measurement) {
            examined(measurement, now);
        } else {
            pauseChanged(event);
        }
        keep(now);
        return List.copyOf(effects);
    }

    private void orderedFence(long epoch) {
        // A leader manages this node, so the node's next process must not serve without a lease.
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
                // The leader now knows that no other node serves the shard. The fence becomes the keeper's own, which a
                // lease lifts.
                fencedByPause = false;
                fencedByOrder = false;
                fencing.standing();
            }
        }
    }

    /**
     * Returns whether a leader's command may lift the node's fence. A primary stays fenced in these cases:
     *
     * <ul>
     *   <li>The primary has replicas, and no valid lease.
     *   <li>The keeper has not received its first lease yet, because the command could come from a leader that was
     *       deposed long ago.
     *   <li>The command's shard epoch is not above the fence's. Such a command was sent before the fence, and was
     *       delayed.
     * </ul>
     *
     * @param epoch the shard epoch of the command
     */
    public boolean mayUnfence(long epoch, long now) {
        return !primary || (epoch > fenceEpoch && guards && (alone || isValid(now)));
    }

    /**
     * Returns whether an {@link Order.AllowSync} was issued for the current process. A later process may have started
     * with older data.
     */
    public boolean mayFeed(Guard guard) {
        return guard.notAfterNanos() == Long.MAX_VALUE
                || !restarts.isAfter(guard.notAfterNanos() - Order.AllowSync.LASTS_NANOS);
    }

    /** Returns whether the keeper fences the node when its lease expires; see the class comment. */
    public boolean guards() {
        return guards;
    }

    /**
     * Returns how much longer than usual the server's own {@code CLIENT PAUSE} should last. During that time the server
     * is not killed for an unconfirmed fence. In return, writes wait that much longer if the agent crashes.
     */
    public long pauseGraceNanos() {
        return alone ? Order.PauseWrites.GRACE_MILLIS * 1_000_000 : 0;
    }

    /** Returns the lease timing that the keeper currently uses. */
    public LeaseTiming timing() {
        return timing;
    }

    /** Returns the lease length that the keeper currently uses. */
    public long leaseMillis() {
        return timing.leaseMillis();
    }

    /** Returns whether the node is fenced or is being fenced, by this keeper or by a leader's command. */
    public boolean isFenced() {
        return !fencing.isNone() || fencedByOrder;
    }

    /** Returns whether the node is being fenced and has not confirmed the fence yet. */
    public boolean isFencing() {
        return fencing.isOpen();
    }

    /** Returns whether the node, in its last known state, may accept writes. */
    public boolean mayServe(long now) {
        return !pause.isOver(now) && (!isGuarded() || isValid(now));
    }

    /**
     * Returns the replicas whose agents are asked for peer leases. Replicas that have joined since the last grant are
     * not included.
     */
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

    private void seen(LeaseEvent.NodeSeen probe, long now) {
        if (!probe.runId().equals(runId)) {
            if (!runId.isEmpty()) {
                restarts.seen(now);
            }
            begin(probe, now);
        }
        if (!probe.empty()) {
            restarts.holdsAsMuch();
        }
        orderIsOpen &= !probe.fenced();
        node = probe.id();
        primary = probe.primary();
        if (!primary) {
            endGrace(now);
            pause.lapse();
        }
        if (lifted.seen(probe.fenced(), fencedByOrder || fencing.isConfirmed(), now)) {
            fenceLifted();
        }
    }

    /**
     * Restores or forgets a fence that was lifted outside Slotkeeper. If the keeper kept relying on that fence, it
     * would never fence this process again.
     */
    private void fenceLifted() {
        if (primary && guards) {
            effects.add(new LeaseEffect.Refence());
        } else {
            forgetFence();
        }
    }

    /**
     * Starts tracking a new server process, which inherits neither the lease nor the fence. If the process is already
     * fenced, the fence is not the keeper's own.
     */
    private void begin(LeaseEvent.NodeSeen probe, long now) {
        if (fencedByPause) {
            pause.fenceLost();
        }
        runId = probe.runId();
        fencedByOrder = probe.fenced();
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
     * Starts the lease that a promote command grants. Only the newest command counts. The leader considers this lease
     * expired one lease after that command was answered, even if the network still delivers earlier commands.
     */
    private void promoted(LeaseEvent.Promoted promote, long now) {
        Guard guard = promote.guard();
        boolean overtaken = promotion
                .filter(last -> last.term() == guard.term() && last.notAfterNanos() - guard.notAfterNanos() >= 0)
                .isPresent();
        if (promote.runId().equals(runId) && !overtaken) {
            promotion = Optional.of(guard);
            timing = promote.timing();
            guards = true;
            restarts.decided();
            alone = false;
            endorsements.replicas(List.of());
            holdUntil(promote.readNanos() + timing.leaseNanos());
            if (!primary && !fencedByOrder && !pause.isOn() && isValid(now)) {
                // This is a former primary that has just come back. Lift its fence before the takeover, not after it.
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

    /**
     * Fences a node whose write pause has expired. A replica may have been promoted in the meantime, so only the leader
     * may let the node serve again.
     */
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

    /** Ends the extended {@code CLIENT PAUSE} of a node that rejects writes anyway. */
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

    /** Returns how long the node may take to confirm its fence, in nanoseconds. */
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

    private void examined(LeaseEvent.Examined measurement, long now) {
        if (measurement.runId().equals(runId)
                && fencing.isOpen()
                && fencing.examined(measurement.waitedNanos(), fencePatience(), standstill.nanos(), now)) {
            effects.add(new LeaseEffect.Kill(runId, pause.isOn() ? KillReason.PAUSE_OVER : KillReason.LEASE_OVER));
        }
    }
}
