package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;

/**
 * A client of a group that does the minimum that the Sentinel client specification asks for. It asks any coordinator
 * for the primary, however outdated that coordinator is, and checks the node's role when it connects. It then keeps the
 * connection until the server closes it, and ignores errors and {@code +switch-master} events.
 */
public final class FakeSentinelClient {
    private final FakeCluster cluster;
    private final String group;
    private int lookups;
    private Optional<Connection> connection = Optional.empty();

    private record Connection(FakeNode node, int disconnects) {
        boolean isOpen() {
            return node.up && node.standalone().disconnects() == disconnects;
        }
    }

    public FakeSentinelClient(FakeCluster cluster, String group) {
        this.cluster = cluster;
        this.group = group;
    }

    /** Sends a write, after a new lookup if the connection is closed. */
    public void write() {
        connection = connection.filter(Connection::isOpen).or(this::connect);
        connection.ifPresent(open -> {
            // A coordinator reports a lookup until the leader has recorded it.
            if (!cluster.consensus().state().sentinelTargets().contains(open.node.id)) {
                cluster.request(new MaintenanceRequest.SentinelLookup(open.node.id));
            }
            cluster.redis().clientWrites(open.node);
        });
    }

    private Optional<Connection> connect() {
        List<FakeCoordinator> coordinators = cluster.coordinators();
        FakeCoordinator asked = coordinators.get(lookups++ % coordinators.size());
        if (!asked.process().isUp() || asked.process().isPaused()) {
            return Optional.empty();
        }
        Optional<NodeId> named = asked.loop()
                .state()
                .map()
                .shard(group)
                .map(shard -> shard.primary().id());

        return named.map(cluster.redis()::node)
                .filter(node -> node.up && !node.hung && node.isPrimary())
                .map(node -> new Connection(node, node.standalone().disconnects()));
    }

    /** Returns whether the client is connected to a node that accepts its writes. */
    public boolean canWrite() {
        return connection
                .filter(open -> open.isOpen() && cluster.redis().acceptsWrites(open.node))
                .isPresent();
    }

    @Override
    public String toString() {
        return "the client of " + group + " is "
                + connection
                        .map(open -> "connected to " + cluster.nameOf(open.node))
                        .orElse("not connected");
    }
}
