package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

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
 *                              expired                        pause writes; keep requesting peer leases
 *                              expired for three seconds, or  fence the node
 *                              the process never had one
 *                              valid again                    lift the keeper's own fence, never a leader's
 * primary that has not         expired                        fence, as without the leader's command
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
 * <p>A restarted process has lost its write pause, or the fence that replaced it,
 * so its pause counts as expired at once.
 *
 * <p>{@link HeldLease} describes when a lease expires. The keeper starts to enforce leases with the first lease,
 * promote command or fence command. Until then it cannot know whether Slotkeeper manages the node.
 */
public final class LeaseKeeper {
    private static final long CHECK_INTERVAL_NANOS = 100_000_000;

    /** Outlasts the election of a leader. Counted in checks, so that the time for which the agent itself stalls does not count. */
    private static final int PAUSED_CHECKS = 30;

    private enum Fencing {
        NONE,
        SENT,
        CONFIRMED
    }

    private final List<LeaseEffect> effects = new ArrayList<>();
    private final HeldLease lease;
    private NodeId node;
    private String runId = "";
    private boolean primary;
    /** Whether this keeper has received a lease, a promote command or a fence command since it started. */
    private boolean enforcesLease;

    private final RestartTracker restarts = new RestartTracker();
    /** Whether the shard has no replicas. */
    private boolean hasNoReplicas;

    private Fencing fencing = Fencing.NONE;

    /** Whether the node has a {@link TimerPause}. The keeper lifts no fence until the holders have consented to its end. */
    private boolean timerExpired;

    /** The number of checks for which an expired lease still only pauses writes. */
    private int pausedChecksLeft;

    private long nextCheckNanos;
    private long probedNanos;

    private boolean fencedByLeader;
    /** Whether the node has not confirmed a leader's fence yet, and may still be using its lease. */
    private boolean leaderFencePending;

    private long fenceEpoch;
    private final PauseDeadline pause = new PauseDeadline();
    /** Whether the fence replaces a write pause that has expired. */
    private boolean fencedByPause;

    private final LiftedFence lifted = new LiftedFence();

    /**
     * Creates a keeper that holds no lease.
     *
     * @param timing the lease timing to use until a leader sends another
     */
    public LeaseKeeper(LeaseTiming timing) {
        this.lease = new HeldLease(timing);
    }

    /** Processes one event and returns the effects to perform, in order. */
    public List<LeaseEffect> step(LeaseEvent event, long now) {
        effects.clear();
        switch (event) {
            case LeaseEvent.Granted grant -> onGranted(grant.grant());
            case LeaseEvent.NodeProbed probe -> onNodeProbed(probe, now);
            case LeaseEvent.NodeDown _ -> onNodeDown();
            case LeaseEvent.Promoted promote -> onPromoted(promote, now);
            case LeaseEvent.FenceCommanded ordered -> onFenceCommand(ordered.epoch());
            case LeaseEvent.FenceRequired required -> {
                onFenceCommand(required.epoch());
                fence(now);
            }
            case LeaseEvent.UnfenceCommanded _ -> forgetFence();
            case LeaseEvent.PeerReplied answer -> lease.onPeerReply(answer);
            case LeaseEvent.FenceCompleted ended -> {
                if (ended.done()) {
                    fencing = fencing == Fencing.SENT ? Fencing.CONFIRMED : fencing;
                    leaderFencePending = false;
                }
            }
            default -> onPauseEvent(event);
        }
        enforce(now);
        return List.copyOf(effects);
    }

    private void onFenceCommand(long epoch) {
        // A leader manages this node, so the node's next process must not serve without a lease.
        enforcesLease = true;
        leaderFencePending |= lease.exists() && !fencedByLeader && fencing != Fencing.CONFIRMED;
        fencedByLeader = true;
        fencedByPause = false;
        fenceEpoch = Math.max(fenceEpoch, epoch);
        pausedChecksLeft = 0;
    }

    private void forgetFence() {
        fencedByLeader = false;
        leaderFencePending = false;
        fencedByPause = false;
        fencing = Fencing.NONE;
    }

    private void onPauseEvent(LeaseEvent event) {
        if (event instanceof LeaseEvent.WritesPaused ordered) {
            pause.begin(ordered.untilNanos());
        } else if (event instanceof LeaseEvent.WritesResumed) {
            pause.end();
            if (fencedByPause) {
                // The leader now knows that no other node serves the shard. The fence becomes the keeper's own, which a
                // lease lifts.
                fencedByPause = false;
                fencedByLeader = false;
                fencing = Fencing.CONFIRMED;
            }
        }
    }

    /**
     * Returns whether a leader's command may lift the node's fence. A primary stays fenced in these cases:
     *
     * <ul>
     *   <li>The primary has replicas, and no valid lease.
     *   <li>A lease timer has expired, and its holders have not consented yet.
     *   <li>The keeper has not received its first lease yet, because the command could come from a leader that was
     *       deposed long ago.
     *   <li>The command's shard epoch is not above the fence's. Such a command was sent before the fence, and was
     *       delayed.
     * </ul>
     *
     * @param epoch the shard epoch of the command
     */
    public boolean mayUnfence(long epoch, long now) {
        return !primary
                || (epoch > fenceEpoch && enforcesLease && !timerExpired && (hasNoReplicas || lease.isValid(now)));
    }

    /**
     * Returns whether an {@link AgentCommand.AllowSync} was issued for the current process. A later process may have started
     * with older data.
     */
    public boolean mayAllowSync(Guard guard) {
        return guard.notAfterNanos() == Long.MAX_VALUE
                || !restarts.hasRestartedAfter(guard.notAfterNanos() - AgentCommand.AllowSync.VALIDITY_NANOS);
    }

    /** Returns whether the keeper fences the node when its lease expires; see the class comment. */
    public boolean enforcesLease() {
        return enforcesLease;
    }

    /** Returns the lease timing that the keeper currently uses. */
    public LeaseTiming timing() {
        return lease.timing();
    }

    /** Returns the lease length that the keeper currently uses. */
    public long leaseMillis() {
        return lease.timing().leaseMillis();
    }

    /** Returns whether the node is fenced or is being fenced, by this keeper or by a leader's command. */
    public boolean isFenced() {
        return fencing != Fencing.NONE || fencedByLeader;
    }

    /** Returns whether the node is being fenced and has not confirmed the fence yet. */
    public boolean isFencing() {
        return fencing == Fencing.SENT;
    }

    /** Returns the peers whose consent ends a {@link TimerPause}; empty while the node may not serve, or no leader has listed them. */
    Optional<List<LeasePeer>> timerHolders(long now) {
        boolean inCutover = lease.timers().filter(LeaseGrant.Timers::inCutover).isPresent();
        return lease.holders()
                .or(() -> Optional.of(List.<LeasePeer>of()).filter(none -> hasNoReplicas))
                .filter(holders -> enforcesLease && !inCutover && !leaderFencePending && mayServe(now));
    }

    /** Returns whether a slot migration may rely on a write pause that an earlier agent process has begun. */
    boolean mayBeInCutover(boolean standalone) {
        return lease.timers().map(LeaseGrant.Timers::inCutover).orElse(!standalone);
    }

    /** Returns the length of the shortest lease timer; empty unless the node is a primary that could be replaced. */
    Optional<Long> timerMillis() {
        return lease.timers().filter(timers -> needsLease()).map(LeaseGrant.Timers::millis);
    }

    /** Returns a request that extends no lease, because no round has its number. */
    LeaseEffect.RequestPeerLease consentRequest(LeasePeer holder) {
        return new LeaseEffect.RequestPeerLease(0, List.of(holder), node, runId, lease.timing());
    }

    /** Returns whether the node, in its last known state, may accept writes. */
    public boolean mayServe(long now) {
        return !pause.isExpired(now) && (!needsLease() || lease.isValid(now));
    }

    /**
     * Returns the replicas whose agents are asked for peer leases. Replicas that have joined since the last grant are
     * not included.
     */
    public List<NodeId> peerReplicas() {
        return lease.peerReplicas();
    }

    private void onGranted(LeaseGrant grant) {
        if (grant.runId().equals(runId) && lease.tryAccept(grant)) {
            enforcesLease = true;
            restarts.onLeaderApproval();
            hasNoReplicas = grant.peers().isEmpty();
            if (fencing == Fencing.NONE && !fencedByLeader && pausedChecksLeft == 0) {
                // The first grant may be late too.
                pausedChecksLeft = PAUSED_CHECKS;
            }
        }
    }

    private void onNodeProbed(LeaseEvent.NodeProbed probe, long now) {
        if (!probe.runId().equals(runId)) {
            if (!runId.isEmpty()) {
                restarts.onRestart(now);
            }
            onNewProcess(probe, now);
        }
        if (!probe.empty()) {
            restarts.onDataComplete();
        }
        leaderFencePending &= !probe.fenced();
        probedNanos = now;
        node = probe.id();
        primary = probe.primary();
        timerExpired = probe.timerExpired();
        lease.onRole(primary, now);
        if (!primary) {
            pause.clear();
        }
        if (lifted.onProbe(probe.fenced(), fencedByLeader || fencing == Fencing.CONFIRMED, now)) {
            onFenceLifted();
        }
    }

    /**
     * Restores or forgets a fence that was lifted outside Slotkeeper. If the keeper kept relying on that fence, it
     * would never fence this process again.
     */
    private void onFenceLifted() {
        if (primary && enforcesLease) {
            effects.add(new LeaseEffect.Refence());
        } else {
            forgetFence();
        }
    }

    /**
     * Starts tracking a new server process, which inherits neither the lease nor the fence. If the process is already
     * fenced, the fence is not the keeper's own.
     */
    private void onNewProcess(LeaseEvent.NodeProbed probe, long now) {
        if (fencedByPause) {
            pause.onFenceLost();
        }
        runId = probe.runId();
        fencedByLeader = probe.fenced();
        fenceEpoch = 0;
        fencedByPause = false;
        onNodeDown();
        pause.onProcessStarted(now);
    }

    private void onNodeDown() {
        lease.drop();
        leaderFencePending = false;
        pausedChecksLeft = 0;
        fencing = Fencing.NONE;
        primary = false;
        pause.onProcessDown();
    }

    private void onPromoted(LeaseEvent.Promoted promote, long now) {
        if (promote.runId().equals(runId) && lease.tryAccept(promote)) {
            enforcesLease = true;
            restarts.onLeaderApproval();
            hasNoReplicas = false;
            if (!primary && !pause.isActive()) {
                // This is a former primary that has just come back. Lift its fence before the takeover, not after it.
                unfence(now);
            }
        }
    }

    private boolean needsLease() {
        return primary && enforcesLease && !hasNoReplicas;
    }

    private void enforce(long now) {
        if (pause.isExpired(now)) {
            onPauseExpired(now);
            return;
        }
        if (needsLease() && leaderFencePending) {
            if (lease.isValid(now) && !lease.isUnlimited()) {
                wakeAt(lease.expiryNanos());
            } else {
                fence(now);
            }
            return;
        }
        if (!needsLease() || fencedByLeader) {
            pause.endNanos().ifPresent(this::wakeExactlyAt);
            return;
        }
        if (!restarts.mayLackData()) {
            lease.requestPeerLeaseIfDue(node, runId, now).ifPresent(effects::add);
        }
        if (lease.isValid(now)) {
            pausedChecksLeft = PAUSED_CHECKS;
            unfence(now);
            if (!lease.isUnlimited()) {
                wakeAt(lease.nextCheckNanos(now));
            }
        } else if (pausedChecksLeft > 0) {
            waitPaused(now);
        } else {
            fence(now);
        }
    }

    private void waitPaused(long now) {
        if (pausedChecksLeft == PAUSED_CHECKS) {
            effects.add(new LeaseEffect.Pause());
            pausedChecksLeft--;
            nextCheckNanos = now + CHECK_INTERVAL_NANOS;
        } else if (now - nextCheckNanos >= 0) {
            // The holders grant no peer lease while the server is busy.
            pausedChecksLeft -= now - probedNanos < lease.timing().leaseNanos() ? 1 : 0;
            nextCheckNanos = now + CHECK_INTERVAL_NANOS;
        }
        wakeAt(nextCheckNanos);
    }

    /**
     * Fences a node whose write pause has expired. A replica may have been promoted in the meantime, so only the leader
     * may let the node serve again.
     */
    private void onPauseExpired(long now) {
        if (fencing != Fencing.CONFIRMED && !fencedByLeader) {
            fence(now);
            return;
        }
        fencedByPause |= !fencedByLeader;
        fencedByLeader = true;
        fencing = Fencing.NONE;
        pause.clear();
        pausedChecksLeft = 0;
    }

    private void wakeAt(long nanos) {
        long pauseEnds = pause.endNanos().orElse(nanos);
        wakeExactlyAt(pauseEnds - nanos < 0 ? pauseEnds : nanos);
    }

    private void wakeExactlyAt(long nanos) {
        effects.add(new LeaseEffect.WakeAt(nanos));
    }

    private void fence(long now) {
        if (fencing == Fencing.NONE) {
            fencing = Fencing.SENT;
            effects.add(new LeaseEffect.Fence());
        }
        wakeExactlyAt(now + CHECK_INTERVAL_NANOS);
    }

    private void unfence(long now) {
        if (fencing != Fencing.NONE && !timerExpired) {
            LocalEvidence.unfence(node, runId, fencedByLeader, lease, pause, now)
                    .permit()
                    .ifPresent(permit -> {
                        fencing = Fencing.NONE;
                        effects.add(new LeaseEffect.Unfence(permit));
                    });
        }
    }

    /**
     * Detects that a fence on which the keeper relies was lifted outside Slotkeeper, for example with {@code CONFIG SET}.
     * The node must have been seen fenced first, because a probe that shows no fence may be older than the fence. This
     * class reads no clock.
     */
    private static final class LiftedFence {
        /**
         * The minimum interval between attempts to restore the fence. Each attempt causes another probe, even if the node
         * rejects it.
         */
        private static final long RETRY_INTERVAL_NANOS = 500_000_000;

        private boolean wasFenced;
        private boolean lifted;
        private long dueNanos;

        /**
         * Processes a probe of the node, and returns whether the keeper must act on a lifted fence now.
         *
         * @param reliedOn whether the keeper considers the node fenced
         */
        boolean onProbe(boolean fenced, boolean reliedOn, long now) {
            lifted = reliedOn && !fenced && (wasFenced || lifted);
            boolean due = lifted && (wasFenced || now - dueNanos >= 0);
            wasFenced = fenced;
            if (due) {
                dueNanos = now + RETRY_INTERVAL_NANOS;
            }
            return due;
        }
    }

    /** Tracks when the node last restarted, and whether it may have lost data, so that only a leader can let it serve. */
    private static final class RestartTracker {
        private OptionalLong lastNanos = OptionalLong.empty();
        private boolean mayLackData;
        /**
         * Whether the previous process may also have lacked data. In that case, having as much data as that process proves
         * nothing.
         */
        private boolean lackedBefore;

        /** Records that a new process has answered. */
        void onRestart(long now) {
            lastNanos = OptionalLong.of(now);
            lackedBefore = mayLackData;
            mayLackData = true;
        }

        /** Records that the process has keys, and all data that the previous process had. */
        void onDataComplete() {
            mayLackData = mayLackData && lackedBefore;
        }

        /** Records that a leader has allowed the process to serve. */
        void onLeaderApproval() {
            mayLackData = false;
        }

        boolean mayLackData() {
            return mayLackData;
        }

        /** Returns whether the last restart was detected after the given time. */
        boolean hasRestartedAfter(long nanos) {
            return lastNanos.isPresent() && lastNanos.getAsLong() - nanos > 0;
        }
    }
}
