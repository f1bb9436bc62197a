package io.slotkeeper.simulation.redis;

import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Carries the replicas' acknowledgments to their primaries, and counts them as {@code WAIT} does: for any replica,
 * whether or not it is in the shard or the in-sync set, and whether or not the primary is fenced. An acknowledgment
 * keeps counting after its replica has disconnected, because a real primary may not notice that for a minute.
 */
public final class FakeAcknowledgments {
    private final VirtualTime time;
    private final List<FakeNode> all;

    /** The newest data that each replica has acknowledged, by primary. */
    private final Map<FakeNode, Map<FakeNode, Write>> received = new HashMap<>();

    /** The primaries that have a foreign replica, with the process and history that it replicates. */
    private final Map<FakeNode, String> foreign = new HashMap<>();

    private Optional<Consumer<FakeNode>> listener = Optional.empty();
    private long delayMicros;

    FakeAcknowledgments(VirtualTime time, List<FakeNode> all) {
        this.time = time;
        this.all = all;
    }

    /** Starts sending acknowledgments. The listener receives each primary at which one has arrived. */
    public void listen(long micros, Consumer<FakeNode> onArrival) {
        delayMicros = micros;
        listener = Optional.of(onArrival);
    }

    /** Acknowledges the data of a running replica that can reach its primary. */
    void send(FakeNode replica, FakeNode primary) {
        Write data = replica.data;
        if (listener.isEmpty()
                || (data == replica.link.acknowledged && replica.link.acknowledgedOn == replica.link.number)) {
            return;
        }
        replica.link.acknowledged = data;
        replica.link.acknowledgedOn = replica.link.number;
        time.after(delayMicros, () -> {
            received.computeIfAbsent(primary, first -> new HashMap<>()).put(replica, data);
            listener.orElseThrow().accept(primary);
        });
    }

    /** Returns what {@code WAIT} would return for one of the primary's writes. */
    public int count(FakeNode primary, Write write) {
        int count = hasForeignReplica(primary) ? 1 : 0;
        for (Write acknowledged : received.getOrDefault(primary, Map.of()).values()) {
            count += Write.holds(acknowledged, write) ? 1 : 0;
        }
        return count;
    }

    /** Connects a server without an agent. It acknowledges every write at once, until the primary's history ends. */
    public void connectForeignReplica(FakeNode primary) {
        foreign.put(primary, primary.replicationId);
    }

    public void disconnectForeignReplicas() {
        foreign.clear();
    }

    public boolean hasForeignReplica(FakeNode primary) {
        return primary.isPrimary() && primary.replicationId.equals(foreign.get(primary));
    }

    /** Returns the number of online replicas, without a foreign one. */
    public int countOwnReplicas(FakeNode primary) {
        return (int) all.stream()
                .filter(node -> node.up && FakeReplication.isLinked(node, primary))
                .count();
    }
}
