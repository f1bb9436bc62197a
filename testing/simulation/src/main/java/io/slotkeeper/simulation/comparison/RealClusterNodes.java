package io.slotkeeper.simulation.comparison;

import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.LocalRedisGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import redis.clients.jedis.exceptions.JedisException;

/** Real servers in cluster mode. They are sorted by node ID, because the ID breaks ties between nodes. */
final class RealClusterNodes extends RealNodes {
    private static final long POLL_NANOS = 5_000_000;

    private final Layout layout;

    RealClusterNodes(LocalRedisGroup group, Layout layout) {
        super(
                group,
                group.servers().stream()
                        .map(server -> new RealNode(server, false))
                        .sorted(Comparator.comparing(RealNode::id))
                        .toList());
        this.layout = layout;
    }

    @Override
    void form() {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).probe().command("CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            nodes.get(i).configureFullSyncs(false, false);
        }
        for (RealNode one : nodes) {
            nodes.stream().filter(other -> other != one).forEach(one::meet);
        }
        for (int shard = 0; shard < layout.shards(); shard++) {
            List<String> arguments = new ArrayList<>(List.of("CLUSTER", "ADDSLOTS"));
            IntStream.range(layout.firstSlot(shard), layout.firstSlot(shard + 1))
                    .forEach(slot -> arguments.add(Integer.toString(slot)));
            nodes.get(shard).probe().command(arguments.toArray(String[]::new));
        }
        for (int i = layout.shards(); i < nodes.size(); i++) {
            follow(nodes.get(i), nodes.get(i % layout.shards()));
        }
    }

    /** Makes a node replicate a primary as soon as it knows that primary and its slots. */
    private static void follow(RealNode replica, RealNode primary) {
        while (replica.probe().clusterNodes().stream()
                .noneMatch(
                        view -> view.id().equals(primary.id()) && view.slots().count() > 0)) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        replica.probe().command("CLUSTER", "REPLICATE", primary.id());
    }

    @Override
    void write(RealNode node, int number) {
        node.write(number);
    }

    @Override
    void replicate(RealNode node, RealNode primary) {
        node.probe().command("CLUSTER", "REPLICATE", primary.id());
    }

    @Override
    void promote(RealNode node) {
        node.probe().command("CLUSTER", "FAILOVER", "TAKEOVER");
    }

    @Override
    void allowFullSyncs(RealNode node) {
        node.configureFullSyncs(false, false);
    }

    @Override
    ServerState state(RealNode node, Info info) {
        List<ListedNode> views = node.probe().clusterNodes();
        if (views.stream().anyMatch(view -> !numbers.containsKey(view.id()))) {
            throw new JedisException("a cluster handshake is in progress");
        }
        Map<Integer, String> known = new HashMap<>();
        views.forEach(view -> known.put(numbers.get(view.id()), known(view)));
        ListedNode self = views.stream().filter(ListedNode::myself).findFirst().orElseThrow();
        return new ServerState(
                self.primaryId().map(numbers::get).map(OptionalInt::of).orElse(OptionalInt.empty()),
                info.replicas(),
                info.link(),
                info.history(),
                node.writes(),
                self.configEpoch(),
                known,
                owners(views));
    }

    private String known(ListedNode view) {
        NodeAction.Condition condition = nodes.get(numbers.get(view.id())).condition();
        // Redis reconnects to a stopped node from time to time, so the state of that link is ignored.
        boolean linked = view.linkUp() || view.myself() || condition == NodeAction.Condition.STOPPED;
        return (linked ? "" : "?") + (condition == NodeAction.Condition.RUNNING && !view.primary() ? "r" : "");
    }

    private List<Integer> owners(List<ListedNode> views) {
        return IntStream.range(0, layout.shards())
                .map(shard -> views.stream()
                        .filter(view -> view.slots().contains(layout.firstSlot(shard)))
                        .mapToInt(view -> numbers.get(view.id()))
                        .findFirst()
                        .orElse(-1))
                .boxed()
                .toList();
    }
}
