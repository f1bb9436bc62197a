package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.List;
import java.util.Optional;

/** The state that a {@link FakeNode} has only if it runs without cluster mode. */
public final class FakeStandalone {
    /** The group that the node's agent names. */
    public final String group;

    /** The address by which the node's replicas know it. */
    public final NodeId address;

    /** The {@code replicaof} line of the config file. A node without one starts as a primary. */
    public Optional<FakeNode> configuredPrimary = Optional.empty();

    /** The addresses of the Sentinels that publish hellos on the node. */
    public List<String> sentinels = List.of();

    /** Since when the agent has been subscribed to the hellos without interruption. */
    public long listeningSinceNanos = Long.MIN_VALUE / 2;

    /** The sync guard that the agent has set. It applies unless the node waits for the leader. */
    public SyncGuard syncGuard = SyncGuard.OPEN;

    /** How often the server has closed all its client connections, by {@code CLIENT KILL} or by exiting. */
    int disconnects;

    /** Creates the state of a server that listens at this address. */
    public FakeStandalone(String group, String host, int port) {
        this.group = group;
        this.address = NodeId.ofAddress(host, port);
    }

    /** Returns a number that changes whenever the server closes its client connections. */
    public int disconnects() {
        return disconnects;
    }
}
