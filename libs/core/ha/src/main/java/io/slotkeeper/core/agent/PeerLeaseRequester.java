package io.slotkeeper.core.agent;

import io.slotkeeper.core.map.NodeId;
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
 * The primary's side of peer leases. Tracks which replicas' agents the {@link LeaseKeeper} asks, and whether all of
 * them have granted a request. {@link PeerLeaseGranter} is the replicas' side.
 */
final class PeerLeaseRequester {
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
