package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The lease that a {@link LeaseKeeper} holds for its node, and the renewals of that lease.
 *
 * <p>A lease belongs to one server process (run ID). It expires one {@code lease} after the latest of these times:
 *
 * <ul>
 *   <li>the agent sent a heartbeat that the leader acknowledged;
 *   <li>the agent sent a peer lease request that all replicas' agents granted;
 *   <li>the agent read the newest command to promote the node.
 * </ul>
 */
final class HeldLease {
    private LeaseTiming timing;
    private long term;
    /** The send time of the heartbeat that the latest grant acknowledges. */
    private long grantedSentNanos;

    private boolean wasPrimary;
    private OptionalLong demotedNanos = OptionalLong.empty();
    private boolean hasLease;
    private long expiryNanos;
    private final PeerLeaseRequester peerLeases = new PeerLeaseRequester();
    private Optional<Guard> promotion = Optional.empty();

    HeldLease(LeaseTiming timing) {
        this.timing = timing;
    }

    /** Extends the lease by a leader's grant, unless the grant is outdated. Returns whether the grant counts. */
    boolean tryAccept(LeaseGrant grant) {
        boolean outdated = grant.term() == term && grant.sentNanos() - grantedSentNanos < 0;
        boolean ofEarlierRole = demotedNanos.isPresent() && grant.sentNanos() - demotedNanos.getAsLong() < 0;
        if (grant.term() < term || outdated || ofEarlierRole) {
            return false;
        }
        term = grant.term();
        grantedSentNanos = grant.sentNanos();
        timing = grant.timing();
        peerLeases.replicas(grant.peers());
        extendLease(grant.sentNanos() + timing.leaseNanos());
        return true;
    }

    /**
     * Records the node's role. A delayed grant from before a demotion must not count after the next promotion. Its peers may
     * omit the primary of the slot map, and could then renew the lease of a candidate that the leader has given up.
     */
    void onRole(boolean primary, long now) {
        if (wasPrimary && !primary) {
            demotedNanos = OptionalLong.of(now);
        }
        wasPrimary = primary;
    }

    /**
     * Starts the lease that a promote command grants. Only the newest command counts. The leader considers this lease
     * expired one lease after that command was answered, even if the network still delivers earlier commands.
     *
     * @return whether the command counts
     */
    boolean tryAccept(LeaseEvent.Promoted promote) {
        Guard guard = promote.guard();
        boolean outdated = promotion
                .filter(last -> last.term() == guard.term() && last.notAfterNanos() - guard.notAfterNanos() >= 0)
                .isPresent();
        if (outdated) {
            return false;
        }
        promotion = Optional.of(guard);
        timing = promote.timing();
        peerLeases.replicas(List.of());
        extendLease(promote.readNanos() + timing.leaseNanos());
        return true;
    }

    /** Returns a request for a peer lease if one is due, because the lease is about to expire or for a warm-up. */
    Optional<? extends LeaseEffect> requestPeerLeaseIfDue(NodeId node, String runId, long now) {
        boolean due = !hasLease || now - (expiryNanos - timing.askBeforeNanos()) >= 0;
        return due || peerLeases.needsWarmUp(timing)
                ? peerLeases.requestIfDue(node, runId, timing, now)
                : Optional.empty();
    }

    void onPeerReply(LeaseEvent.PeerReplied reply) {
        peerLeases.onReply(reply).ifPresent(this::extendLease);
    }

    /** Drops the lease, because its process is down. */
    void drop() {
        hasLease = false;
        peerLeases.reset();
    }

    /** Returns whether the current process has received a lease, which may have expired since. */
    boolean exists() {
        return hasLease;
    }

    long expiryNanos() {
        return expiryNanos;
    }

    LeaseTiming timing() {
        return timing;
    }

    List<NodeId> peerReplicas() {
        return peerLeases.replicas();
    }

    private void extendLease(long nanos) {
        expiryNanos = hasLease && expiryNanos - nanos > 0 ? expiryNanos : nanos;
        hasLease = true;
    }

    boolean isValid(long now) {
        return hasLease && now - expiryNanos < 0;
    }

    long nextCheckNanos(long now) {
        long askNanos = expiryNanos - timing.askBeforeNanos();
        if (now - askNanos < 0) {
            return askNanos;
        }
        long nextRequestNanos = peerLeases.nextRequestNanos(timing).orElse(expiryNanos);
        return nextRequestNanos - expiryNanos < 0 ? nextRequestNanos : expiryNanos;
    }
}
