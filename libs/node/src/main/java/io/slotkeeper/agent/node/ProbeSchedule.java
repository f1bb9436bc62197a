package io.slotkeeper.agent.node;

import io.slotkeeper.bus.connection.Pace;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * Decides when {@link NodeWatch} needs a full probe instead of a light one, and when it probes between two heartbeats.
 * Runs on the agent's event loop.
 */
final class ProbeSchedule {
    private static final long FULL_PROBE_INTERVAL_NANOS = 1_000_000_000;

    private final Pace pace = Pace.current();
    private final Vertx vertx;
    private final AgentTiming timing;
    private final Runnable sendProbe;
    private long fullProbeAt;
    /**
     * The time at which an empty node's view of the cluster last changed. Such a node is joining, and a light probe
     * would miss the changes that follow.
     */
    private long viewChangedAt = System.nanoTime();

    private long earlyProbeTimer = -1;

    /** Only a full probe shows that a fence was lifted, so a fenced node is never probed less often. */
    private boolean fenced;

    ProbeSchedule(Vertx vertx, AgentTiming timing, Runnable sendProbe) {
        this.vertx = vertx;
        this.timing = timing;
        this.sendProbe = sendProbe;
    }

    /** Records that a probe was sent that reads more than a light one. */
    void onFullProbe(long now) {
        fullProbeAt = now;
    }

    /** Records the result of a complete probe. */
    void onView(Optional<ReportedNodeState> previous, Optional<ReportedNodeState> nodeState) {
        fenced = nodeState.filter(ReportedNodeState::fenced).isPresent();
        Optional<Long> digest = previous.map(ReportedNodeState::viewDigest);
        if (nodeState
                .filter(now -> now.keys() == 0 && !digest.equals(Optional.of(now.viewDigest())))
                .isPresent()) {
            viewChangedAt = System.nanoTime();
        }
    }

    /** Returns whether a node that has a problem may be probed again. */
    boolean isRetryDue(long now) {
        return now - fullProbeAt >= timing.retry().toNanos();
    }

    NodeProbe.Depth depth(long now) {
        long interval = fenced ? FULL_PROBE_INTERVAL_NANOS : pace.lengthen(FULL_PROBE_INTERVAL_NANOS);
        boolean full = now - fullProbeAt >= interval || now - viewChangedAt < FULL_PROBE_INTERVAL_NANOS;
        return full ? NodeProbe.Depth.FULL : NodeProbe.Depth.LIGHT;
    }

    /** Schedules an early probe, so that the end of loading is detected without waiting for the next heartbeat. */
    void scheduleEarlyProbe() {
        vertx.cancelTimer(earlyProbeTimer);
        earlyProbeTimer = vertx.setTimer(timing.reconnect().toMillis(), due -> sendProbe.run());
    }
}
