package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisProbe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Real servers with the settings that Slotkeeper applies. They are sorted by node ID, because the ID breaks ties
 * between nodes.
 */
final class RealNodes implements Nodes {
    private static final long POLL_NANOS = 5_000_000;

    private final LocalRedisGroup group;
    private final Layout layout;
    private final List<RealNode> nodes = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    private RealNodes(LocalRedisGroup group, Layout layout) {
        this.group = group;
        this.layout = layout;
        group.servers().stream()
                .map(RealNode::new)
                .sorted(Comparator.comparing(RealNode::id))
                .forEach(nodes::add);
        nodes.forEach(node -> numbers.put(node.id(), numbers.size()));
    }

    /** Starts the servers. Use {@link #readStates} to see when the cluster has formed. */
    static RealNodes start(RedisBinary binary, Layout layout) {
        // Only the schedule may advance the replication offsets, so replication pings are turned off in effect.
        LocalRedisGroup group =
                LocalRedisGroup.start(binary, layout.nodes(), options -> options.withPersistence(layout.appendOnly())
                        .withLine("repl-ping-replica-period 3600"));
        try {
            RealNodes nodes = new RealNodes(group, layout);
            nodes.form();
            return nodes;
        } catch (RuntimeException e) {
            group.close();
            throw e;
        }
    }

    private void form() {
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
    public boolean perform(Step step, int number) {
        RealNode node = nodes.get(step.node());
        boolean otherUnavailable =
                step.action() == NodeAction.MEET && nodes.get(step.other()).condition() != NodeAction.Condition.RUNNING;
        if (step.action().condition() != node.condition() || otherUnavailable) {
            return false;
        }
        try {
            performOn(step, node, number);
            return true;
        } catch (JedisDataException e) {
            // A refusal is a valid result of the step.
            return false;
        }
    }

    private void performOn(Step step, RealNode node, int number) {
        switch (step.action()) {
            case WRITE -> node.write(number);
            case SAVE -> node.save();
            case BACK_UP -> node.files().backUp();
            case KILL -> node.kill();
            case START -> node.server().start();
            case START_OLD -> {
                node.files().restore();
                node.server().start();
            }
            case START_EMPTY -> {
                node.files().clear();
                node.server().start();
            }
            case REPLICATE ->
                node.probe()
                        .command("CLUSTER", "REPLICATE", nodes.get(step.other()).id());
            case TAKE_OVER -> node.probe().command("CLUSTER", "FAILOVER", "TAKEOVER");
            case FORGET ->
                node.probe()
                        .command("CLUSTER", "FORGET", nodes.get(step.other()).id());
            case MEET -> node.meet(nodes.get(step.other()));
            case STOP -> node.stop(true);
            case CONTINUE -> node.stop(false);
            case HOLD_COPIES -> node.configureFullSyncs(true, false);
            case STALL_COPIES -> node.configureFullSyncs(false, true);
            case ALLOW_COPIES -> node.configureFullSyncs(false, false);
            case BREAK_LINK -> node.loginToPrimary("wrong");
            case MEND_LINK -> node.loginToPrimary("");
        }
    }

    @Override
    public List<Optional<ServerState>> readStates() {
        return nodes.stream().map(this::readState).toList();
    }

    private Optional<ServerState> readState(RealNode node) {
        if (node.condition() != NodeAction.Condition.RUNNING) {
            return Optional.empty();
        }
        try {
            return Optional.of(state(node));
        } catch (JedisException e) {
            // The node is starting, loading, writing files or in a handshake. The caller polls again.
            return Optional.empty();
        }
    }

    private ServerState state(RealNode node) {
        RedisProbe probe = node.probe();
        Info info = Info.of((String) probe.command("INFO"));
        List<ListedNode> views = probe.clusterNodes();
        if (views.stream().anyMatch(view -> !numbers.containsKey(view.id()))) {
            throw new JedisException("a cluster handshake is in progress");
        }
        if (info.isRewriting()) {
            throw new JedisException("an AOF rewrite is in progress");
        }
        Map<Integer, String> known = new HashMap<>();
        views.forEach(view -> known.put(numbers.get(view.id()), known(view)));
        ListedNode self = views.stream().filter(ListedNode::myself).findFirst().orElseThrow();
        return new ServerState(
                self.primaryId().map(numbers::get).map(OptionalInt::of).orElse(OptionalInt.empty()),
                info.replicas(),
                info.link(),
                info.history(),
                writes(probe),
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

    private static SortedSet<Integer> writes(RedisProbe probe) {
        SortedSet<Integer> writes = new TreeSet<>();
        for (Object key : (List<?>) probe.command("KEYS", "*")) {
            writes.add(Integer.parseInt(((String) key).substring(((String) key).indexOf('}') + 1)));
        }
        return writes;
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.probe().close());
        group.close();
    }
}
