package io.slotkeeper.client.jedis;

import static io.slotkeeper.client.jedis.MapChange.addressOf;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Provides connections to the nodes in the pushed slot map, and waits for the next map while a primary is unavailable.
 * While no coordinator pushes the map, Jedis discovers the nodes by itself, starting from the last map. Thread-safe.
 */
final class SlotMapConnectionProvider extends ClusterConnectionProvider {
    private final SlotMapSubscription slots;
    private final JedisAdapter adapter;
    private final Optional<ConfirmingConnection.Settings> confirming;
    /**
     * The pools for all commands that have a key. They are also used while no map is pushed, so that the next map can
     * unblock the waiting threads.
     */
    private final Map<HostAndPort, NodePool> pools = new ConcurrentHashMap<>();

    private final Consumer<SlotMap> mapListener = this::onMap;
    private volatile SlotMap lastMap = SlotMap.empty();

    /** The map that was last copied into Jedis's own slot cache. */
    private volatile SlotMap cachedMap = SlotMap.empty();

    /** Maps the inside address of each node in that map to the address that this application connects to. */
    private volatile Map<HostAndPort, HostAndPort> outsideAddresses = Map.of();

    SlotMapConnectionProvider(JedisAdapter adapter) {
        super(adapter.nodes(), adapter.config(), adapter.pool());
        this.slots = adapter.slots();
        this.adapter = adapter;
        this.confirming = ConfirmingConnection.Settings.of(slots, adapter.policy());
        slots.expect(fetchNodeIds());
        slots.addListener(mapListener);
        onMap(slots.map());
    }

    @Override
    public void close() {
        slots.removeListener(mapListener);
        pools.values().forEach(NodePool::close);
        super.close();
    }

    /**
     * Returns the node IDs that a seed node reports in {@code CLUSTER SLOTS}, or an empty list if no seed node replies.
     */
    private List<String> fetchNodeIds() {
        try (Connection node = super.getConnection()) {
            Object ranges = node.executeCommand(new CommandArguments(Protocol.Command.CLUSTER).add("SLOTS"));
            // Each range has the first slot, the last slot, and then the nodes as host, port and ID.
            return ((List<?>) ranges)
                    .stream()
                            .flatMap(range -> ((List<?>) range).stream().skip(2))
                            .map(one -> SafeEncoder.encode((byte[]) ((List<?>) one).get(2)))
                            .toList();
        } catch (JedisException e) {
            return List.of();
        }
    }

    SlotMapSubscription slots() {
        return slots;
    }

    RetryWait retryWait() {
        return new RetryWait(slots, adapter.policy().retryTimeout());
    }

    private NodePool poolOf(HostAndPort address) {
        return pools.computeIfAbsent(address, node -> NodePool.of(node, adapter.config(), adapter.pool(), confirming));
    }

    /** If writes are confirmed, exchanges a connection from Jedis's own pools for one that confirms them. */
    private Connection own(Connection connection) {
        if (confirming.isEmpty() || connection instanceof ConfirmingConnection) {
            return connection;
        }
        HostAndPort node = JedisInternals.addressOf(connection);
        connection.close();
        return poolOf(node).getResource();
    }

    /** Does the same for Jedis's own pools, which are named by their addresses. */
    private Map<String, ConnectionPool> own(Map<String, ConnectionPool> named) {
        if (confirming.isEmpty()) {
            return named;
        }
        Map<String, ConnectionPool> own = new LinkedHashMap<>();
        named.keySet().forEach(address -> own.put(address, poolOf(HostAndPort.from(address))));
        return own;
    }

    private Optional<NodePool> existingPool(HostAndPort address) {
        return Optional.ofNullable(pools.get(address));
    }

    @Override
    public Connection getConnection(HostAndPort node) {
        return node != null ? poolOf(node).getResource() : own(super.getConnection(node));
    }

    /**
     * Returns a connection to any primary that responds, for subscriptions and commands without a key. Jedis's own list
     * of primaries is not updated while maps are pushed.
     */
    @Override
    public Connection getConnection() {
        RetryWait retryWait = retryWait();
        while (usePushedMap()) {
            SlotMap map = slots.map();
            JedisException failure = null;
            for (Node primary : primariesToTry(map)) {
                try {
                    return pinged(getConnection(addressOf(primary)));
                } catch (JedisException e) {
                    failure = e;
                }
            }
            retryWait.expectFailover();
            retryWait.awaitNextMap(map, "no primary can be reached", failure);
        }
        return own(super.getConnection());
    }

    /** Returns the primaries in random order. Those that are down come last, and those in a failover are left out. */
    private static List<Node> primariesToTry(SlotMap map) {
        List<Shard> shards = new ArrayList<>(map.shards());
        Collections.shuffle(shards);
        return shards.stream()
                .filter(shard -> !shard.failingOver())
                .sorted(Comparator.comparing(
                        shard -> shard.primary().filter(shard::isDown).isPresent()))
                .flatMap(shard -> shard.primary().stream())
                .toList();
    }

    private static Connection pinged(Connection connection) {
        try {
            connection.ping();
            return connection;
        } catch (JedisException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns whether the next thread would have to wait for a connection to this node. */
    boolean isExhausted(HostAndPort node) {
        return existingPool(node)
                .filter(pool -> pool.getMaxTotal() >= 0 && pool.getNumActive() >= pool.getMaxTotal())
                .isPresent();
    }

    // ---- One slot ----

    /** Only Jedis's executor calls this method. It gets the primary's batcher for a write that must be confirmed. */
    @Override
    public Connection getConnection(CommandArguments command) {
        int slot = confirming.isPresent()
                        && WriteBatcher.accepts(command, confirming.get().confirmer())
                ? JedisInternals.slotOf(command)
                : JedisInternals.NO_SLOT;
        Optional<Node> primary = slot == JedisInternals.NO_SLOT
                ? Optional.empty()
                : slots.map().shardOf(slot).flatMap(Shard::servingPrimary);
        return primary.isPresent() ? poolOf(addressOf(primary.get())).batcher() : super.getConnection(command);
    }

    @Override
    public Connection getConnectionFromSlot(int slot) {
        return connect(slot, retryWait());
    }

    /** Returns a connection to the primary of a slot. Retries until the retry timeout expires. */
    Connection connect(int slot, RetryWait retryWait) {
        while (true) {
            SlotMap map = slots.map();
            Optional<Shard> shard = usePushedMap() ? map.shardOf(slot) : Optional.empty();
            JedisConnectionException failure = null;
            if (shard.isEmpty() || !shard.get().failingOver()) {
                try {
                    HostAndPort primary = shard.flatMap(Shard::primary)
                            .map(MapChange::addressOf)
                            .orElseGet(() -> cachedOwnerOf(slot));
                    return primary == null ? own(super.getConnectionFromSlot(slot)) : getConnection(primary);
                } catch (JedisConnectionException e) {
                    failure = e;
                    renewSlotCache();
                }
            }
            retryWait.expectFailover();
            retryWait.awaitNextMap(map, "no primary of slot " + slot + " can be reached", failure);
        }
    }

    @Override
    public Connection getReplicaConnectionFromSlot(int slot) {
        Optional<Shard> shard = usePushedMap() ? slots.map().shardOf(slot) : Optional.empty();
        if (shard.isEmpty()) {
            return own(super.getReplicaConnectionFromSlot(slot));
        }
        List<Node> replicas = new ArrayList<>(shard.get().liveReplicas());
        Collections.shuffle(replicas);
        replicas.sort(Comparator.comparing(replica -> !replica.zone().equals(adapter.zone())));
        for (Node replica : replicas) {
            try {
                return getConnection(addressOf(replica));
            } catch (JedisConnectionException e) {
                dropIdle(addressOf(replica));
            }
        }
        return getConnectionFromSlot(slot);
    }

    @Override
    public HostAndPort getNode(int slot) {
        return slot >= 0 && usePushedMap()
                ? slots.map()
                        .shardOf(slot)
                        .flatMap(Shard::primary)
                        .map(MapChange::addressOf)
                        .orElseGet(() -> cachedOwnerOf(slot))
                : cachedOwnerOf(slot);
    }

    /** Returns the owner of a slot according to Jedis's own slot cache, or null if the cache has none. */
    private HostAndPort cachedOwnerOf(int slot) {
        HostAndPort found = super.getNode(slot);
        return found == null ? null : outsideAddresses.getOrDefault(found, found);
    }

    // ---- All nodes ----

    @Override
    public Map<String, ConnectionPool> getPrimaryNodes() {
        return usePushedMap()
                ? pools(slots.map().shards().stream().map(Shard::primary).flatMap(Optional::stream))
                : own(super.getPrimaryNodes());
    }

    /**
     * Returns the nodes for scans and broadcasts. Replicas that are down are left out. A primary that is down is not,
     * because the command must fail instead of silently missing a shard.
     */
    @Override
    public Map<String, ConnectionPool> getNodes() {
        return usePushedMap()
                ? pools(slots.map().shards().stream().flatMap(Shard::servingNodes))
                : own(super.getNodes());
    }

    private Map<String, ConnectionPool> pools(Stream<Node> nodes) {
        Map<String, ConnectionPool> named = new LinkedHashMap<>();
        nodes.map(MapChange::addressOf).forEach(address -> named.put(address.toString(), poolOf(address)));
        return named;
    }

    // ---- Changes ----

    /**
     * Refreshes Jedis's slot cache only while no map is pushed, because a node's view may be older than the pushed map.
     */
    @Override
    public void renewSlotCache(Connection node) {
        if (!usePushedMap()) {
            super.renewSlotCache(node);
        }
    }

    @Override
    public void renewSlotCache() {
        renewSlotCache(null);
    }

    /**
     * Returns whether a map is being pushed. If not, first copies the last map into Jedis's slot cache, so that Jedis
     * continues from it. The copy is deferred until then because it takes milliseconds.
     */
    private boolean usePushedMap() {
        boolean pushed = slots.live();
        if (!pushed && cachedMap != slots.map()) {
            fillSlotCache();
        }
        return pushed;
    }

    private synchronized void fillSlotCache() {
        SlotMap map = slots.map();
        if (cachedMap != map) {
            for (Shard shard : map.shards()) {
                List<Integer> owned = shard.slots().stream().boxed().toList();
                shard.primary().ifPresent(primary -> cache.assignSlotsToNode(owned, addressOf(primary)));
            }
            outsideAddresses = map.nodes()
                    .filter(node -> !node.inside().equals(node.address()))
                    .collect(Collectors.toMap(
                            node -> HostAndPort.from(node.inside()), MapChange::addressOf, (one, other) -> one));
            cachedMap = map;
        }
    }

    private void onMap(SlotMap map) {
        MapChange change = new MapChange(lastMap, map);
        for (HostAndPort node : change.demoted()) {
            // Create the pool if necessary: the node may also close connections that are opened from now on.
            poolOf(node).onDemoted();
            dropIdle(node);
        }
        for (HostAndPort node : change.wentDown()) {
            poolOf(node).onDown();
            dropIdle(node);
        }
        Stream.concat(change.noLongerDown().stream(), change.promoted().stream())
                .forEach(node -> existingPool(node).ifPresent(NodePool::onAvailable));
        closePoolsExcept(Stream.concat(lastMap.nodes(), map.nodes()));
        lastMap = map;
    }

    /**
     * Closes the unused pools of all other nodes. They would otherwise accumulate, because recreated pods get new
     * addresses. A pool outlives its node by one map, for threads that still use the previous map.
     */
    private void closePoolsExcept(Stream<Node> named) {
        Set<HostAndPort> kept = named.map(MapChange::addressOf).collect(Collectors.toSet());
        pools.forEach((address, pool) -> {
            if (!kept.contains(address) && pool.isUnused() && pools.remove(address, pool)) {
                pool.departed();
            }
        });
    }

    /**
     * Closes the idle connections to a node. If the node has died, they look healthy until a command fails on them, and
     * the outcome of that command would be unknown.
     */
    void dropIdle(HostAndPort address) {
        existingPool(address).ifPresent(NodePool::clear);
        Optional.ofNullable(cache.getNode(address)).ifPresent(NodePool::clearLater);
    }
}
