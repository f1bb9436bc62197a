package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The lease that a {@link LeaseKeeper} holds for its node, and the renewals of that lease.
 *
 * <p>A lease belongs to one server process (run ID). It expires one {@code lease} after the latest of these times:
 *
 * <ul>
 *   <li>the agent sent a heartbeat that the leader acknowledged, in which case a longer lease timer sets the length;
 *   <li>the agent sent a peer lease request that all peers granted;
 *   <li>the agent read the newest command to promote the node.
 * </ul>
 *
 * <p>A process that has had a grant needs peer leases only from the holders of its timers. Without a holder nothing can replace it, so its
 * lease does not expire. A new process needs all replicas, because any of them may have data that it lacks.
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
    private List<LeasePeer> allPeers = List.of();
    private Optional<LeaseGrant.Timers> timers = Optional.empty();

    /** Whether the last grant came from a leader that knows no timers, and so relies on none. */
    private boolean withoutTimers;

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
        allPeers = grant.peers();
        timers = grant.timers();
        withoutTimers = timers.isEmpty();
        peerLeases.replicas(allPeers.stream()
                .filter(peer -> timers.map(known -> known.holders().contains(peer.node()))
                        .orElse(true))
                .toList());
        // Timers lengthen under load. No automatic failover precedes their expiry, so an earlier pause would only delay
        // writes.
        long timerNanos = timers.map(LeaseGrant.Timers::millis).orElse(0L) * 1_000_000;
        extendLease(grant.sentNanos() + Math.max(timing.leaseNanos(), timerNanos));
        return true;
    }

    /**
     * Records the node's role. A delayed grant from before a demotion must not count after the next promotion. Its peers may
     * omit the primary of the slot map, and could then renew the lease of a candidate that the leader has given up.
     */
    void onRole(boolean primary, long now) {
        if (wasPrimary && !primary) {
            demotedNanos = OptionalLong.of(now);
            timers = Optional.empty();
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
        allPeers = List.of();
        timers = Optional.empty();
        peerLeases.replicas(allPeers);
        extendLease(promote.readNanos() + timing.leaseNanos());
        return true;
    }

    /** Returns a request for a peer lease if one is due, because the lease is about to expire. */
    Optional<? extends LeaseEffect> requestPeerLeaseIfDue(NodeId node, String runId, long now) {
        boolean due = !hasLease || now - (expiryNanos - timing.askBeforeNanos()) >= 0;
        return due ? peerLeases.requestIfDue(node, runId, timing, now) : Optional.empty();
    }

    void onPeerReply(LeaseEvent.PeerReplied reply) {
        peerLeases.onReply(reply).ifPresent(this::extendLease);
    }

    /** Drops the lease, because its process is down. */
    void drop() {
        hasLease = false;
        timers = Optional.empty();
        peerLeases.replicas(allPeers);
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
        return isUnlimited() || (hasLease && now - expiryNanos < 0);
    }

    boolean isUnlimited() {
        return timers.filter(known -> known.holders().isEmpty()).isPresent();
    }

    Optional<LeaseGrant.Timers> timers() {
        return timers;
    }

    /** Returns the peers whose timers may justify a failover; empty if no leader has listed them. */
    Optional<List<LeasePeer>> holders() {
        return withoutTimers || isUnlimited()
                ? Optional.of(List.of())
                : Optional.of(peerLeases.peers()).filter(peers -> !peers.isEmpty());
    }

    long nextCheckNanos(long now) {
        long askNanos = expiryNanos - timing.askBeforeNanos();
        if (now - askNanos < 0) {
            return askNanos;
        }
        long nextRequestNanos = peerLeases.nextRequestNanos(timing).orElse(expiryNanos);
        return nextRequestNanos - expiryNanos < 0 ? nextRequestNanos : expiryNanos;
    }

    /**
     * The primary's side of peer leases. Tracks which replicas' agents the {@link LeaseKeeper} asks, and whether all of
     * them have granted a request. {@link PeerLeaseGranter} is the replicas' side.
     */
    private static final class PeerLeaseRequester {
        /** The number of rounds before the lease expires. */
        private static final int ATTEMPTS = 2;

        private List<LeasePeer> peers = List.of();
        private List<NodeId> replicas = List.of();
        /**
         * The requests whose replies could still extend the lease, by round. Several can be pending, because replies can
         * arrive after the next request when CPU is scarce.
         */
        private final Map<Long, PendingRequest> pending = new HashMap<>();

        private long round;
        private boolean asked;
        private long askedNanos;

        /** A pending request: the peers that have not granted it yet, and when the lease expires if all of them do. */
        private record PendingRequest(Set<NodeId> missing, long untilNanos) {}

        /** Sets the peers, as the leader has listed them. An empty list means that no peer is asked. */
        void replicas(List<LeasePeer> known) {
            if (!known.equals(peers)) {
                peers = known.stream().map(this::withLastKnownAddress).toList();
                List<NodeId> nodes = peers.stream().map(LeasePeer::node).toList();
                if (!replicas.containsAll(nodes)) {
                    // The pending requests were not sent to the new replica, so they no longer count.
                    pending.clear();
                }
                replicas = nodes;
            }
        }

        /**
         * Keeps a peer's last known address if the leader sent none. A new leader may not have received a heartbeat from
         * that agent yet.
         */
        private LeasePeer withLastKnownAddress(LeasePeer peer) {
            return peer.port() != 0
                    ? peer
                    : peers.stream()
                            .filter(known -> known.node().equals(peer.node()))
                            .findFirst()
                            .orElse(peer);
        }

        List<LeasePeer> peers() {
            return peers;
        }

        /** Returns the replicas whose agents are asked. */
        List<NodeId> replicas() {
            return replicas;
        }

        /** Drops all pending requests. A peer lease applies to one server process, and not to its successor. */
        void reset() {
            asked = false;
            pending.clear();
        }

        /** Starts a new round of requests to all peers, unless there are no peers or the last round is too recent. */
        Optional<LeaseEffect.RequestPeerLease> requestIfDue(NodeId node, String runId, LeaseTiming timing, long now) {
            OptionalLong again = nextRequestNanos(timing);
            if (peers.isEmpty() || (again.isPresent() && now - again.getAsLong() < 0)) {
                return Optional.empty();
            }
            round++;
            asked = true;
            askedNanos = now;
            pending.values().removeIf(request -> now - request.untilNanos >= 0);
            pending.put(round, new PendingRequest(new HashSet<>(replicas), now + timing.leaseNanos()));
            return Optional.of(new LeaseEffect.RequestPeerLease(round, peers, node, runId, timing));
        }

        /** Returns the earliest time for the next round; empty if there has been no round yet. */
        OptionalLong nextRequestNanos(LeaseTiming timing) {
            return asked ? OptionalLong.of(askedNanos + timing.askBeforeNanos() / ATTEMPTS) : OptionalLong.empty();
        }

        /** Processes a peer's reply. Returns the new expiry time of the lease if all peers have granted the request. */
        OptionalLong onReply(LeaseEvent.PeerReplied reply) {
            PendingRequest request = pending.get(reply.round());
            if (request == null || !reply.granted()) {
                return OptionalLong.empty();
            }
            request.missing.remove(reply.peer());
            return request.missing.isEmpty() ? OptionalLong.of(request.untilNanos) : OptionalLong.empty();
        }
    }
}
