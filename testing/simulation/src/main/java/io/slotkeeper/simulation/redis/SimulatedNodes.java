package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Simulated nodes without agents or coordinators, for comparison with real servers. */
public final class SimulatedNodes {
    private static final int FIRST_PORT = 7001;
    private static final long GOSSIP_MICROS = 100_000;

    private final VirtualTime time = new VirtualTime(() -> {});
    private final FakeRedisCluster redis = new FakeRedisCluster(time, (one, other) -> true);
    private final List<FakeNode> nodes = new ArrayList<>();
    private final IdentityHashMap<Write, Integer> writes = new IdentityHashMap<>();
    private final Release release;

    private SimulatedNodes(Stream<FakeNode> created, boolean appendOnly, Release release) {
        this.release = release;
        redis.release(release);
        created.forEach(node -> {
            node.syncHeld = false;
            node.disk.appendOnly(appendOnly);
            nodes.add(node);
            redis.add(node);
        });
        redis.gossipEvery(GOSSIP_MICROS);
    }

    /**
     * Creates nodes that know each other and allow full syncs. The first nodes are primaries, and the others are
     * assigned to them as replicas, round-robin.
     *
     * @param slots the slots of each primary
     */
    public static SimulatedNodes cluster(int count, List<SlotSet> slots, boolean appendOnly, Release release) {
        SimulatedNodes cluster = new SimulatedNodes(
                IntStream.range(0, count).mapToObj(i -> new FakeNode(FakeNode.id(i + 1), FIRST_PORT + i)),
                appendOnly,
                release);
        for (int i = 0; i < count; i++) {
            FakeNode node = cluster.node(i);
            node.configEpoch = i + 1L;
            node.currentEpoch = count;
            cluster.nodes.forEach(other -> node.known.add(other.id));
            if (i < slots.size()) {
                node.own(slots.get(i));
            } else {
                node.follow(cluster.node(i % slots.size()).id);
            }
        }
        return cluster;
    }

    /**
     * Creates a primary and its replicas without cluster mode, which allow full syncs.
     *
     * @param replicaOfLines whether the config files of the replicas name the primary
     */
    public static SimulatedNodes standalone(int count, boolean replicaOfLines, boolean appendOnly, Release release) {
        SimulatedNodes group = new SimulatedNodes(
                IntStream.range(FIRST_PORT, FIRST_PORT + count)
                        .mapToObj(port -> FakeNode.withoutClusterMode(
                                FakeNode.id(port), port, new FakeStandalone("group", "127.0.0.1", port))),
                appendOnly,
                release);
        for (FakeNode replica : group.nodes.subList(1, count)) {
            replica.follow(group.node(0).id);
            replica.standalone().configuredPrimary = replicaOfLines ? Optional.of(group.node(0)) : Optional.empty();
        }
        return group;
    }

    /** Advances the virtual time. */
    public void run(long millis) {
        time.runFor(millis);
    }

    public FakeNode node(int number) {
        return nodes.get(number);
    }

    /** Returns the index of a node. */
    public int numberOf(NodeId id) {
        return nodes.indexOf(redis.node(id));
    }

    /** Writes a key, and returns whether the write is acknowledged. */
    public boolean write(int node, int key) {
        boolean written = redis.write(nodes.get(node), 1);
        if (written) {
            writes.put(nodes.get(node).data, key);
        }
        return written;
    }

    /**
     * Returns the keys that a node lists. Redis 8 omits keys in slots that belong neither to the node nor to its
     * primary.
     */
    public SortedSet<Integer> keys(int node) {
        SortedSet<Integer> keys = new TreeSet<>();
        boolean ownsNone = nodes.get(node).listedRole() == NodeRole.PRIMARY
                && nodes.get(node).slots.isEmpty();
        if (release == Release.REDIS_8 && ownsNone) {
            return keys;
        }
        for (Write write = nodes.get(node).data; write != null; write = write.before()) {
            keys.add(writes.get(write));
        }
        return keys;
    }

    /** Runs {@code SAVE}, and returns whether the node accepts it. A node refuses while it is sending a full sync. */
    public boolean save(int node) {
        boolean free = !redis.isStuckInFullSync(nodes.get(node));
        if (free) {
            nodes.get(node).disk.save(nodes.get(node));
        }
        return free;
    }

    /** Backs up the data files of a node. */
    public void backUp(int node) {
        nodes.get(node).disk.backUp(nodes.get(node));
    }

    /** Restores the backup. The node must be down. */
    public void restore(int node) {
        nodes.get(node).disk.restore(nodes.get(node));
    }

    public void kill(int node) {
        redis.crash(nodes.get(node));
    }

    public void start(int node, boolean empty) {
        nodes.get(node).link.authFails = false;
        nodes.get(node).stallFullSyncs(false);
        redis.start(nodes.get(node), empty);
    }

    /** Runs {@code CLUSTER REPLICATE} or {@code REPLICAOF}, and returns whether the node accepts it. */
    public boolean replicate(int node, int primary) {
        if (nodes.get(node).isStandalone()) {
            redis.standalone().replicaOf(nodes.get(node), nodes.get(primary));
            return true;
        }
        return redis.commands().follow(nodes.get(node), nodes.get(primary).id);
    }

    /** Runs {@code CLUSTER FAILOVER TAKEOVER} or {@code REPLICAOF NO ONE}, and returns whether the node accepts it. */
    public boolean takeOver(int node) {
        if (nodes.get(node).isStandalone()) {
            redis.standalone().replicaOfNoOne(nodes.get(node));
            return true;
        }
        boolean replica = nodes.get(node).listedRole() == NodeRole.REPLICA;
        if (replica) {
            redis.commands().takeOver(nodes.get(node));
        }
        return replica;
    }

    /** Runs {@code CLUSTER FORGET}, and returns whether the node accepts it. */
    public boolean forget(int node, int other) {
        return redis.commands().forget(nodes.get(node), nodes.get(other).id);
    }

    /** Runs {@code CLUSTER MEET}. */
    public void meet(int node, int other) {
        redis.commands().meet(nodes.get(node), nodes.get(other).id);
    }

    /** Sends SIGSTOP or SIGCONT. */
    public void stop(int node, boolean stop) {
        if (stop) {
            nodes.get(node).hung = true;
        } else {
            redis.resume(nodes.get(node));
        }
    }

    /**
     * Configures the full syncs from a node to its replicas.
     *
     * @param held whether full syncs never start
     * @param stalled whether full syncs never complete
     */
    public void configureFullSyncs(int node, boolean held, boolean stalled) {
        if (!stalled) {
            // Abort the full syncs that have already started.
            nodes.stream()
                    .filter(other -> other.link.inFullSync && other.follows(nodes.get(node)))
                    .forEach(each -> each.link.disconnect());
        }
        nodes.get(node).syncHeld = held;
        nodes.get(node).stallFullSyncs(stalled);
    }

    /** Sets whether the primary rejects the replica's password. */
    public void setAuthFails(int node, boolean fails) {
        if (nodes.get(node).link.up) {
            nodes.get(node).link.disconnect();
        }
        nodes.get(node).link.authFails = fails;
    }

    /**
     * Sets whether a replica receives gossip from its primary before gossip from the successor, and whether it connects
     * after the other replicas.
     */
    public void race(int node, boolean receivesPrimaryFirst, boolean connectsLate) {
        nodes.get(node).receivesPrimaryFirst = receivesPrimaryFirst;
        nodes.get(node).link.connectsLate = connectsLate;
    }

    /** Returns the number of a primary's online replicas. */
    public long countOnlineReplicas(int primary) {
        return count(node -> FakeReplication.isLinked(node, nodes.get(primary)));
    }

    /** Returns the number of replicas that wait for or receive a full sync from a primary. */
    public long countSyncingReplicas(int primary) {
        return count(node -> !node.link.up && FakeReplication.isConnected(node, nodes.get(primary)));
    }

    private long count(Predicate<FakeNode> replicas) {
        return nodes.stream().filter(node -> node.up && replicas.test(node)).count();
    }

    /** Returns the owner of a slot according to one node; -1 if that node knows no owner. */
    public int ownerOf(int slot, int viewer) {
        return FakeNodeTables.ownerOf(slot, nodes.get(viewer))
                .map(this::numberOf)
                .orElse(-1);
    }

    /** Returns the config epoch that a node shows for itself. */
    public long epochOf(int node) {
        return redis.nodeState(nodes.get(node)).configEpoch();
    }
}
