package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Stores the results of probes of node addresses, made by this coordinator and by other nodes' agents. An answer does
 * not prove that the node is up, because another server may have taken over the address of a lost node:
 *
 * <pre>
 * the server at the address                                     the node counts as
 * returns the node's ID                                         reachable
 * returns another ID, or is not a Redis Cluster node            unreachable
 * does not identify itself (it needs a password or certificate)
 *     and no probing node has had a connection to the node      unreachable
 *     for {@link #RECONNECT_TIMEOUT_MILLIS}
 *     otherwise                                                 reachable
 * </pre>
 */
public final class ProbeResults {
    private static final long RESULT_TTL_MILLIS = 2000;
    /** A restarted node reconnects to the other nodes within this time. */
    private static final long RECONNECT_TIMEOUT_MILLIS = 5000;

    /** A primary that takes writes advances its replicas' offsets with every heartbeat of theirs. */
    private static final long STREAM_TTL_MILLIS = 500;

    private final Map<Direction, Long> streamedNanos = new HashMap<>();
    private final Map<NodeId, Probe> probes = new HashMap<>();
    private final Map<Direction, PeerProbe> peerProbes = new HashMap<>();

    private final Map<NodeId, Writes> observedWrites = new HashMap<>();

    private record Writes(ObservedWrites state, long atNanos) {}

    private record Direction(NodeId from, NodeId to) {}

    private record Probe(Presence found, long atNanos) {}

    /**
     * The result of an agent's probe of another node.
     *
     * @param disconnectedSince since when the agent's own node has had no connection to the probed node, although a server
     *     answers at its address
     */
    private record PeerProbe(Presence found, long atNanos, OptionalLong disconnectedSince) {
        boolean isRecent(Moment now) {
            return now.millisSince(atNanos) <= RESULT_TTL_MILLIS;
        }

        boolean foundNode(Moment now) {
            boolean reconnectOverdue = disconnectedSince.isPresent()
                    && now.millisSince(disconnectedSince.getAsLong()) > RECONNECT_TIMEOUT_MILLIS;
            return found == Presence.EXPECTED_NODE || (found == Presence.UNIDENTIFIED && !reconnectOverdue);
        }
    }

    /** Records the result of this coordinator's own probe. */
    void onProbe(NodeId node, Presence found, Moment now) {
        probes.put(node, new Probe(found, now.nanos()));
    }

    /**
     * Records the result of an agent's probe.
     *
     * @param nodeState the last reported state of the agent's own node
     */
    void onPeerProbe(NodeId from, NodeId to, Presence found, Optional<ReportedNodeState> nodeState, Moment now) {
        boolean disconnected = found == Presence.UNIDENTIFIED
                && nodeState
                        .filter(v ->
                                !v.linkUp() && v.anomalies().disconnectedPeers().contains(to))
                        .isPresent();
        OptionalLong before = Optional.ofNullable(peerProbes.get(new Direction(from, to)))
                .map(PeerProbe::disconnectedSince)
                .orElse(OptionalLong.empty());
        OptionalLong since = disconnected ? OptionalLong.of(before.orElse(now.nanos())) : OptionalLong.empty();
        peerProbes.put(new Direction(from, to), new PeerProbe(found, now.nanos(), since));
    }

    /** Records that a replica has received data from its primary. That overrules a probe, because a firewall may refuse only new connections. */
    void onStream(NodeId replica, NodeId primary, Moment now) {
        streamedNanos.put(new Direction(replica, primary), now.nanos());
    }

    /** Returns whether one node, or its agent, has reached another node. Empty if there is no recent result. */
    Optional<Boolean> isReachableFrom(NodeId from, NodeId to, Moment now) {
        Long streamed = streamedNanos.get(new Direction(from, to));
        if (streamed != null && now.millisSince(streamed) <= STREAM_TTL_MILLIS) {
            return Optional.of(true);
        }
        return Optional.ofNullable(peerProbes.get(new Direction(from, to)))
                .filter(peerProbe -> peerProbe.isRecent(now))
                .map(peerProbe -> peerProbe.foundNode(now));
    }

    /**
     * Returns whether this coordinator has reached a node. Empty if there is no recent result. The coordinator has
     * neither password nor client certificate, so a server may answer without identifying itself. In that case the
     * probes of the shard's other agents decide.
     */
    Optional<Boolean> isReachable(NodeId node, SlotMap map, Moment now) {
        return Optional.ofNullable(probes.get(node))
                .filter(probe -> now.millisSince(probe.atNanos) <= RESULT_TTL_MILLIS)
                .map(probe -> probe.found == Presence.UNIDENTIFIED
                        ? peersAcceptAsNode(node, map, now)
                        : probe.found == Presence.EXPECTED_NODE);
    }

    void onWritesObserved(NodeId primary, ObservedWrites writes, Moment now) {
        observedWrites.put(primary, new Writes(writes, now.nanos()));
    }

    Optional<ObservedWrites> observedWrites(NodeId primary, Moment now) {
        return Optional.ofNullable(observedWrites.get(primary))
                .filter(writes -> now.millisSince(writes.atNanos) <= RESULT_TTL_MILLIS)
                .map(Writes::state);
    }

    boolean isProbedSince(NodeId node, long nanos) {
        return probes.containsKey(node) && probes.get(node).atNanos - nanos >= 0;
    }

    boolean isProbedSince(NodeId from, NodeId to, long nanos) {
        PeerProbe probe = peerProbes.get(new Direction(from, to));
        return probe != null && probe.atNanos - nanos >= 0;
    }

    /** Returns whether this coordinator has recently found a different server at the node's address. */
    boolean isAddressTakenOver(NodeId node, Moment now) {
        return Optional.ofNullable(probes.get(node))
                .filter(probe -> now.millisSince(probe.atNanos) <= RESULT_TTL_MILLIS)
                .filter(probe -> probe.found == Presence.OTHER_SERVER)
                .isPresent();
    }

    private boolean peersAcceptAsNode(NodeId node, SlotMap map, Moment now) {
        List<PeerProbe> others = map.shardOf(node).stream()
                .flatMap(Shard::nodes)
                .flatMap(from -> Optional.ofNullable(peerProbes.get(new Direction(from.id(), node))).stream())
                .filter(peerProbe -> peerProbe.isRecent(now))
                .filter(peerProbe -> peerProbe.found != Presence.NO_REPLY)
                .toList();
        return others.isEmpty() || others.stream().anyMatch(peerProbe -> peerProbe.foundNode(now));
    }
}
