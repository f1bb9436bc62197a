package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.FenceReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Measures how long an agent's primary rejects writes because of a fence, and keeps each result until a leader can be expected to have it. The
 * agent does this because a fence may begin and end while there is no leader. Reads no clock.
 */
public final class FenceTimer {
    private static final int MOST_REPORTS = 8;
    /** A heartbeat may be lost, so each report goes into this many of those that follow a lease. */
    private static final int REPEATS = 2;

    private final Deque<FenceReport> reports = new ArrayDeque<>();
    private Optional<Fence> fence = Optional.empty();
    private boolean leaseExpired;
    private boolean leaderHeard;
    private long count;
    private int sent;

    private record Fence(String runId, FenceReport.Cause cause, long sinceNanos) {}

    /** The agent is about to fence the node itself. */
    public void onLeaseExpired() {
        leaseExpired = true;
    }

    public void onLeaseGranted() {
        leaderHeard = true;
    }

    /** Takes a fresh view of the node. A fence that ends with a demotion or a restart is part of a failover and is not reported. */
    public void onView(NodeView view, long now) {
        boolean serves = view.role() == NodeRole.PRIMARY && !view.slots().isEmpty();
        fence = fence.filter(open -> serves && open.runId.equals(view.runId()));
        if (fence.isEmpty() && serves && view.fenced()) {
            fence = Optional.of(new Fence(view.runId(), cause(view), now));
            leaseExpired = false;
        } else if (fence.isPresent() && !view.fenced()) {
            if (reports.size() < MOST_REPORTS) {
                reports.add(new FenceReport(++count, fence.get().cause, (now - fence.get().sinceNanos) / 1_000_000));
            }
            fence = Optional.empty();
        }
    }

    private FenceReport.Cause cause(NodeView view) {
        if (view.isUnproven()) {
            return FenceReport.Cause.RESTART;
        }
        return leaseExpired ? FenceReport.Cause.LEASE_EXPIRED : FenceReport.Cause.OTHER;
    }

    /** Returns the report for the note that is being sent, and counts it as sent. */
    public Optional<FenceReport> takeForNote() {
        Optional<FenceReport> oldest = Optional.ofNullable(reports.peek());
        if (oldest.isPresent() && leaderHeard && ++sent == REPEATS) {
            reports.remove();
            sent = 0;
        }
        leaderHeard = false;
        return oldest;
    }
}
