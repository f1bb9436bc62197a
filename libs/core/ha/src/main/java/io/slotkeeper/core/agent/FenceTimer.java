package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.FenceReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Measures how long an agent's primary rejects writes because of a fence, and keeps each result until a leader has most
 * likely received it. The agent measures this because a fence can begin and end while there is no leader. This class
 * reads no clock.
 */
public final class FenceTimer {
    private static final int MAX_REPORTS = 8;
    /**
     * How many heartbeats carry each report, because a heartbeat can be lost. Only heartbeats that follow a lease grant
     * count.
     */
    private static final int REPEATS = 2;

    private final Deque<FenceReport> reports = new ArrayDeque<>();
    private Optional<Fence> fence = Optional.empty();
    private boolean leaseExpired;
    private boolean leaseGranted;
    private long count;
    private int sent;

    private record Fence(String runId, FenceReport.Cause cause, long sinceNanos) {}

    /** Records that the agent is about to fence the node because its lease has expired. */
    public void onLeaseExpired() {
        leaseExpired = true;
    }

    public void onLeaseGranted() {
        leaseGranted = true;
    }

    /**
     * Processes the node's latest state. A fence that ends with a demotion or a restart is part of a failover, and is
     * not reported.
     */
    public void onView(ReportedNodeState nodeState, long now) {
        boolean serves =
                nodeState.role() == NodeRole.PRIMARY && !nodeState.slots().isEmpty();
        fence = fence.filter(open -> serves && open.runId.equals(nodeState.runId()));
        if (fence.isEmpty() && serves && nodeState.fenced()) {
            fence = Optional.of(new Fence(nodeState.runId(), cause(nodeState), now));
            leaseExpired = false;
        } else if (fence.isPresent() && !nodeState.fenced()) {
            if (reports.size() < MAX_REPORTS) {
                reports.add(new FenceReport(++count, fence.get().cause, (now - fence.get().sinceNanos) / 1_000_000));
            }
            fence = Optional.empty();
        }
    }

    private FenceReport.Cause cause(ReportedNodeState nodeState) {
        if (nodeState.isUnverified()) {
            return FenceReport.Cause.RESTART;
        }
        return leaseExpired ? FenceReport.Cause.LEASE_EXPIRED : FenceReport.Cause.OTHER;
    }

    /** Returns the report to include in the heartbeat that is being sent, and counts it as sent. */
    public Optional<FenceReport> takeForHeartbeat() {
        Optional<FenceReport> oldest = Optional.ofNullable(reports.peek());
        if (oldest.isPresent() && leaseGranted && ++sent == REPEATS) {
            reports.remove();
            sent = 0;
        }
        leaseGranted = false;
        return oldest;
    }
}
