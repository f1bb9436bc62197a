package io.slotkeeper.client.lettuce;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisURI;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.cluster.ClusterPushHandler;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.StatefulRedisClusterConnectionImpl;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.models.role.RedisNodeDescription;
import io.lettuce.core.protocol.PushHandler;
import io.lettuce.core.resource.ClientResources;
import io.slotkeeper.client.ClusterModeCheck;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.WriteConfirmer;
import io.slotkeeper.client.lettuce.ShardSubscriptions.UnsubscribedChannels;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Lettuce {@link RedisClusterClient} that routes commands by the pushed slot map.
 *
 * <pre>{@code
 * SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at("http://10.0.0.1:8080"));
 * RedisClusterClient client = FollowingClusterClient.create(
 *         slots, List.of(RedisURI.create("redis://10.0.0.5")), RetryPolicy.DEFAULT);
 * RedisAdvancedClusterCommands<String, String> redis = client.connect().sync();
 * }</pre>
 *
 * <p>During a failover, commands wait for the new primary and are retried according to the {@link RetryPolicy}. A
 * command that may have run and must not be repeated fails with {@link OutcomeUnknownException}. While no coordinator
 * is reachable, the client falls back to Lettuce's own discovery. Do not enable Lettuce's periodic or adaptive topology
 * refresh, which this client does not need.
 *
 * <p>Replicas that are down are left out of {@link #getPartitions}, so replica reads and commands for all nodes skip
 * them. The adapter works with Lettuce 6.6 and later.
 *
 * <p>Note these limits:
 *
 * <ul>
 *   <li>Each command is retried on its own, so it may run after a command that was issued later. If the order of two
 *       writes matters, wait for the first reply.
 *   <li>Pub/Sub connections and connections to single nodes ({@code getConnection}) keep Lettuce's behaviour: they
 *       resend every unanswered command after a reconnect. If the node is unreachable, another node answers
 *       {@code CLUSTER INFO}, so that health checks pass during a failover.
 *   <li>After {@code setAutoFlushCommands(false)}, a retry also sends the commands that have not been flushed yet.
 * </ul>
 */
public final class FollowingClusterClient extends RedisClusterClient implements FollowingClient {
    private static final Logger LOG = LoggerFactory.getLogger(FollowingClusterClient.class);

    private static final ClusterModeCheck MODE =
            new ClusterModeCheck("FollowingGroupClient, or Lettuce's RedisClient with RedisURI.Builder.sentinel");
    private static final long PRECONNECT_INTERVAL_MILLIS = 2000;
    private static final long DISCOVERY_TIMEOUT_MILLIS = 1000;

    private final SlotMapSubscription slots;
    final ClientState state;
    final PartitionConverter feed;
    final UnsubscribedChannels unsubscribed;
    private final List<ShardSubscriptions<?, ?>> subscriptions = new CopyOnWriteArrayList<>();
    final TopologyUpdater topology;
    private final Consumer<SlotMap> mapListener;
    private final Future<?> preconnectTask;
    private volatile boolean shutDown;
    /** The latest topology query to the nodes. While a map is pushed, a single query is enough. */
    private final AtomicReference<CompletableFuture<Partitions>> discovery = new AtomicReference<>();

    private FollowingClusterClient(ClientState state, ChannelHandlers handlers, List<RedisURI> nodes) {
        super(state.derive(handlers).build(), nodes);
        this.state = state;
        this.slots = state.slots;
        this.unsubscribed = handlers.unsubscribed;
        this.feed = new PartitionConverter(nodes.get(0));
        this.topology = new TopologyUpdater(this, slots, feed);
        this.mapListener = map -> topology.applyLatestMap();
        this.preconnectTask = getResources()
                .eventExecutorGroup()
                .scheduleWithFixedDelay(
                        this::preconnectReplicas,
                        PRECONNECT_INTERVAL_MILLIS,
                        PRECONNECT_INTERVAL_MILLIS,
                        TimeUnit.MILLISECONDS);
    }

    /**
     * Creates a client with its own {@link ClientResources}, which are shut down together with the client.
     *
     * @param slots the source of the slot map; shutting the client down does not close it
     * @param nodes one or more seed nodes, which identify the cluster and are used for discovery while no coordinator
     *     is reachable; the credentials, TLS settings and timeout of the first URI apply to all nodes
     * @param policy the retry policy
     * @throws IllegalStateException if Lettuce is older than 6.6, or the slot map shows servers without cluster mode
     */
    public static FollowingClusterClient create(SlotMapSubscription slots, List<RedisURI> nodes, RetryPolicy policy) {
        return create(slots, Optional.empty(), nodes, policy);
    }

    /**
     * Creates a client that shares the application's {@link ClientResources}.
     *
     * @param slots the source of the slot map; shutting the client down does not close it
     * @param resources the shared resources; they must outlive the client, which does not shut them down
     * @param nodes one or more seed nodes, which identify the cluster and are used for discovery while no coordinator
     *     is reachable; the credentials, TLS settings and timeout of the first URI apply to all nodes
     * @param policy the retry policy
     * @throws IllegalStateException if Lettuce is older than 6.6, or the slot map shows servers without cluster mode
     */
    public static FollowingClusterClient create(
            SlotMapSubscription slots, ClientResources resources, List<RedisURI> nodes, RetryPolicy policy) {
        return create(slots, Optional.of(resources), nodes, policy);
    }

    private static FollowingClusterClient create(
            SlotMapSubscription slots, Optional<ClientResources> shared, List<RedisURI> nodes, RetryPolicy policy) {
        LettuceVersion.check();
        MODE.requireCluster(slots.map());
        ClientState state = new ClientState(slots, policy, shared);
        ChannelHandlers handlers =
                new ChannelHandlers(state.resources.nettyCustomizer(), slots, WriteConfirmer.of(slots, policy));
        FollowingClusterClient client = new FollowingClusterClient(state, handlers, nodes);
        handlers.onConnectFailure(client.topology::onConnectFailure);
        slots.addListener(client.mapListener);
        client.topology.applyLatestMap();
        return client;
    }

    @Override
    public RetryPolicy policy() {
        return state.policy;
    }

    boolean isShutDown() {
        return shutDown;
    }

    void renewSubscriptions() {
        subscriptions.removeIf(ShardSubscriptions::isClosed);
        subscriptions.forEach(channels -> channels.onMap(slots.map()));
    }

    @Override
    public long retryCount() {
        return state.retries.sum();
    }

    @Override
    public long unknownOutcomeCount() {
        return state.unknownOutcomes.sum();
    }

    /** Keeps a connection open to each replica, so that a newly promoted primary can be used immediately. */
    private void preconnectReplicas() {
        if (slots.live()) {
            List<Node> replicas = slots.map().shards().stream()
                    .flatMap(shard -> shard.liveReplicas().stream())
                    .toList();
            forEachClusterConnection(connection -> replicas.forEach(replica -> connect(connection, replica)));
        }
    }

    private static void connect(StatefulRedisClusterConnectionImpl<?, ?> connection, Node replica) {
        try {
            var _ = connection.getConnectionAsync(replica.host(), replica.port());
        } catch (RuntimeException e) {
            // Lettuce throws NullPointerException for a connection that is being closed. An uncaught exception would
            // cancel this periodic task.
            LOG.debug("Cannot connect to replica {} yet: {}", replica.address(), e.toString());
        }
    }

    @Override
    protected CompletableFuture<Partitions> loadPartitionsAsync() {
        CompletableFuture<Partitions> pending =
                discovery.updateAndGet(before -> before == null || !slots.live() ? discover() : before);
        if (slots.live()) {
            pending = pending.copy().completeOnTimeout(null, DISCOVERY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
        return pending.handle((found, failure) -> {
            MODE.requireCluster(slots.map());
            if (slots.live()) {
                return feed.partitions();
            } else if (found != null) {
                return found.clone();
            }
            Throwable cause = failure == null ? new TimeoutException("no node has answered yet") : failure;
            throw MODE.explain(slots.map(), cause).orElseThrow(() -> new CompletionException(cause));
        });
    }

    /**
     * Queries the seed nodes for the topology. If the pushed map belongs to another cluster, it is discarded before the
     * returned future completes.
     */
    private CompletableFuture<Partitions> discover() {
        return super.loadPartitionsAsync().whenComplete((found, failure) -> {
            if (found != null) {
                slots.expect(found.stream()
                        .filter(node -> !node.getSlots().isEmpty())
                        .map(RedisClusterNode::getNodeId)
                        .toList());
            }
        });
    }

    @Override
    protected <V, K> StatefulRedisClusterConnectionImpl<K, V> newStatefulRedisClusterConnection(
            RedisChannelWriter writer,
            ClusterPushHandler pushes,
            RedisCodec<K, V> codec,
            Duration timeout,
            Supplier<JsonParser> json) {
        return new RetryingConnection<>(this, writer, pushes, codec, timeout, json);
    }

    @Override
    protected <K, V> StatefulRedisConnectionImpl<K, V> newStatefulRedisConnection(
            RedisChannelWriter writer,
            PushHandler pushes,
            RedisCodec<K, V> codec,
            Duration timeout,
            Supplier<JsonParser> json) {
        return new NodeConnection<>(writer, pushes, codec, timeout, json);
    }

    /**
     * Opens a Pub/Sub connection whose sharded subscriptions ({@code SSUBSCRIBE}) are renewed after a slot migration or
     * a failover. Messages that are published between two subscriptions are lost, as always with Redis Pub/Sub.
     */
    @Override
    public <K, V> StatefulRedisClusterPubSubConnection<K, V> connectPubSub(RedisCodec<K, V> codec) {
        return withResubscription(super.connectPubSub(codec), codec);
    }

    /**
     * Opens a Pub/Sub connection asynchronously. Its sharded subscriptions are renewed as
     * {@link #connectPubSub(RedisCodec)} describes.
     */
    @Override
    public <K, V> CompletableFuture<StatefulRedisClusterPubSubConnection<K, V>> connectPubSubAsync(
            RedisCodec<K, V> codec) {
        return super.connectPubSubAsync(codec).thenApply(connection -> withResubscription(connection, codec));
    }

    private <K, V> StatefulRedisClusterPubSubConnection<K, V> withResubscription(
            StatefulRedisClusterPubSubConnection<K, V> connection, RedisCodec<K, V> codec) {
        ShardSubscriptions<K, V> channels = new ShardSubscriptions<>(this, connection, codec);
        connection.addListener(channels);
        subscriptions.add(channels);
        return connection;
    }

    /**
     * Returns a read preference for the nodes in a zone, to pass to a connection's {@code setReadFrom}.
     *
     * <p>The order is: replicas in the zone, the primary if it is in the zone, other replicas, and then the primary. A
     * replica may return stale data, even right after a write.
     *
     * @param zone the zone of this application, as in {@link Node#zone}
     */
    public ReadFrom readFromZone(String zone) {
        return readFromZone(zone, ReadFrom.REPLICA_PREFERRED);
    }

    /**
     * Returns a read preference that tries the nodes in a zone first, among those that another preference selects.
     *
     * @param zone the zone of this application, as in {@link Node#zone}
     * @param candidates selects the nodes that may be read from, and their order within and outside the zone
     */
    public ReadFrom readFromZone(String zone, ReadFrom candidates) {
        return new ZoneReads(slots, zone, candidates);
    }

    @Override
    public CompletableFuture<Void> shutdownAsync(long quietPeriod, long timeout, TimeUnit unit) {
        shutDown = true;
        slots.removeListener(mapListener);
        preconnectTask.cancel(false);
        return super.shutdownAsync(quietPeriod, timeout, unit)
                .thenCompose(none -> state.shutdown(getResources(), quietPeriod, timeout, unit));
    }

    /** A read preference that moves the nodes in one zone to the front of another preference's selection. Thread-safe. */
    private static final class ZoneReads extends ReadFrom {
        private final SlotMapSubscription slots;
        private final String zone;
        private final ReadFrom candidates;

        ZoneReads(SlotMapSubscription slots, String zone, ReadFrom candidates) {
            this.slots = slots;
            this.zone = zone;
            this.candidates = candidates;
        }

        @Override
        public List<RedisNodeDescription> select(Nodes nodes) {
            Set<String> near = slots.map()
                    .nodes()
                    .filter(node -> node.zone().equals(zone))
                    .map(Node::address)
                    .collect(Collectors.toSet());
            return candidates.select(nodes).stream()
                    .sorted(Comparator.comparing((RedisNodeDescription node) -> !near.contains(
                            node.getUri().getHost() + ":" + node.getUri().getPort())))
                    .toList();
        }

        @Override
        protected boolean isOrderSensitive() {
            return true;
        }
    }
}
