package io.slotkeeper.client.lettuce;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisURI;
import io.lettuce.core.Subscription;
import io.lettuce.core.cluster.ClusterPushHandler;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.StatefulRedisClusterConnectionImpl;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.event.connection.ReconnectFailedEvent;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.resource.ClientResources;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link RedisClusterClient} of Lettuce, with the pushed slot map in place of what it would ask the nodes for. While no coordinator
 * pushes, it asks them.
 *
 * <pre>{@code
 * RedisClusterClient client = FollowingClusterClient.create(slots, List.of(RedisURI.create("redis://10.0.0.1")), RetryPolicy.DEFAULT);
 * }</pre>
 */
public final class FollowingClusterClient extends RedisClusterClient {
    private static final Logger LOG = LoggerFactory.getLogger(FollowingClusterClient.class);

    /** A former primary that still lives has answered by then: closed at once, it would leave writes with an unknown outcome. */
    private static final long GRACE_MILLIS = 100;

    private static final long WARM_MILLIS = 2000;
    private static final long LONGEST_QUESTION_MILLIS = 1000;

    private final SlotMapSubscription slots;
    private final RetryPolicy policy;
    private final PartitionFeed feed;
    private final AbandonedChannels abandoned;
    private final List<ShardSubscriptions<?, ?>> subscriptions = new CopyOnWriteArrayList<>();
    private final Optional<ClientResources> owned;
    private final Consumer<SlotMap> following = this::follow;
    private final Future<?> warming;
    private final Subscription reconnections;
    /** The last one to the nodes; while a map is pushed, one is enough. */
    private final AtomicReference<CompletableFuture<Partitions>> question = new AtomicReference<>();

    private FollowingClusterClient(
            SlotMapSubscription slots,
            ClientResources resources,
            Optional<ClientResources> owned,
            AbandonedChannels abandoned,
            List<RedisURI> nodes,
            RetryPolicy policy) {
        super(resources, nodes);
        this.abandoned = abandoned;
        this.owned = owned;
        this.slots = slots;
        this.policy = policy;
        this.feed = new PartitionFeed(nodes.get(0));
        this.reconnections = getResources().eventBus().subscribe(ReconnectFailedEvent.class, this::notReconnected);
        this.warming = getResources()
                .eventExecutorGroup()
                .scheduleWithFixedDelay(this::warm, WARM_MILLIS, WARM_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * With resources of its own.
     *
     * @param slots where the map comes from; not closed with the client
     * @param nodes some nodes of the cluster, for when no coordinator answers; the first one's password, TLS and timeout are for all
     * @param policy how far a command goes before it fails
     */
    public static FollowingClusterClient create(SlotMapSubscription slots, List<RedisURI> nodes, RetryPolicy policy) {
        ClientResources own = ClientResources.create();
        return create(slots, own, Optional.of(own), nodes, policy);
    }

    /** The same with the resources of the application, which must outlive the client. */
    public static FollowingClusterClient create(
            SlotMapSubscription slots, ClientResources resources, List<RedisURI> nodes, RetryPolicy policy) {
        return create(slots, resources, Optional.empty(), nodes, policy);
    }

    private static FollowingClusterClient create(
            SlotMapSubscription slots,
            ClientResources resources,
            Optional<ClientResources> owned,
            List<RedisURI> nodes,
            RetryPolicy policy) {
        AbandonedChannels abandoned = new AbandonedChannels();
        // What is named here stays that of the given resources, and runs on when the others are shut down.
        ClientResources watched = resources
                .mutate()
                .eventLoopGroupProvider(resources.eventLoopGroupProvider())
                .eventExecutorGroup(resources.eventExecutorGroup())
                .timer(resources.timer())
                .commandLatencyRecorder(resources.commandLatencyRecorder())
                .nettyCustomizer(new UnansweredCommands.Installer(resources.nettyCustomizer(), abandoned))
                .build();
        FollowingClusterClient client = new FollowingClusterClient(slots, watched, owned, abandoned, nodes, policy);
        slots.addListener(client.following);
        client.follow(slots.map());
        return client;
    }

    SlotMapSubscription slots() {
        return slots;
    }

    AbandonedChannels abandoned() {
        return abandoned;
    }

    boolean isLeftOut(Node node) {
        return feed.isLeftOut(node);
    }

    RetryPolicy policy() {
        return policy;
    }

    private void follow(SlotMap map) {
        if (map.version() == 0) {
            return;
        }
        boolean news = feed.isNews(map);
        PartitionFeed.Losses losses = feed.take(map);
        if (news) {
            reroute(map);
        }
        if (!losses.failed().isEmpty()) {
            refreshLater();
        }
        if (!losses.doubtful().isEmpty()) {
            Future<?> unused = getResources()
                    .eventExecutorGroup()
                    .schedule(() -> giveUp(losses.doubtful()), GRACE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void reroute(SlotMap map) {
        refresh();
        subscriptions.removeIf(ShardSubscriptions::isClosed);
        subscriptions.forEach(channels -> channels.follow(map));
    }

    private void giveUp(List<Node> formerPrimaries) {
        feed.leaveOut(formerPrimaries);
        reroute(slots.map());
        refreshLater();
    }

    /** No map tells of a replica's death, and the reads that were under way would wait for it until their timeout. */
    private void notReconnected(ReconnectFailedEvent event) {
        if (slots.live()
                && event.remoteAddress() instanceof InetSocketAddress node
                && feed.loseReplica(node.getHostString(), node.getPort())) {
            refresh();
            refreshLater();
        }
    }

    /** When those that are left out now count again. */
    private void refreshLater() {
        Future<?> unused = getResources()
                .eventExecutorGroup()
                .schedule(this::refresh, PartitionFeed.LEFT_OUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void refresh() {
        refreshPartitionsAsync().exceptionally(failure -> {
            LOG.warn(
                    "Lettuce did not take version {} of the slot map.",
                    slots.map().version(),
                    failure);
            return null;
        });
    }

    /** Keeps a connection to each replica open: the next primary is then asked at once. */
    private void warm() {
        if (slots.live()) {
            List<Node> replicas = slots.map().shards().stream()
                    .flatMap(shard -> shard.replicas().stream())
                    .toList();
            forEachClusterConnection(connection -> replicas.forEach(replica -> connect(connection, replica)));
        }
    }

    private static void connect(StatefulRedisClusterConnectionImpl<?, ?> connection, Node replica) {
        try {
            CompletableFuture<?> unused = connection.getConnectionAsync(replica.host(), replica.port());
        } catch (RuntimeException e) {
            // Lettuce throws NullPointerException for a connection that is just being closed, and that would be the
            // last warming.
            LOG.debug("no connection to replica {} yet: {}", replica.address(), e.toString());
        }
    }

    @Override
    protected CompletableFuture<Partitions> loadPartitionsAsync() {
        CompletableFuture<Partitions> asked =
                question.updateAndGet(before -> before == null || !slots.live() ? ask() : before);
        if (slots.live()) {
            asked = asked.copy().completeOnTimeout(null, LONGEST_QUESTION_MILLIS, TimeUnit.MILLISECONDS);
        }
        return asked.handle((found, failure) -> {
            if (slots.live()) {
                return feed.partitions();
            } else if (found != null) {
                return found.clone();
            }
            throw new CompletionException(failure == null ? new TimeoutException("no node has answered yet") : failure);
        });
    }

    /** What the nodes that the application named say; a map of another cluster is dropped before that is known. */
    private CompletableFuture<Partitions> ask() {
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
        return new PatientConnection<>(this, writer, pushes, codec, timeout, json);
    }

    /** Shard channels of the connection follow their slot. */
    @Override
    public <K, V> StatefulRedisClusterPubSubConnection<K, V> connectPubSub(RedisCodec<K, V> codec) {
        return followed(super.connectPubSub(codec), codec);
    }

    /** The same. */
    @Override
    public <K, V> CompletableFuture<StatefulRedisClusterPubSubConnection<K, V>> connectPubSubAsync(
            RedisCodec<K, V> codec) {
        return super.connectPubSubAsync(codec).thenApply(connection -> followed(connection, codec));
    }

    private <K, V> StatefulRedisClusterPubSubConnection<K, V> followed(
            StatefulRedisClusterPubSubConnection<K, V> connection, RedisCodec<K, V> codec) {
        ShardSubscriptions<K, V> channels = new ShardSubscriptions<>(this, connection, codec);
        connection.addListener(channels);
        subscriptions.add(channels);
        return connection;
    }

    /**
     * Reads from nodes of one zone first, replicas before the primary; then from other replicas. For {@code setReadFrom} of a connection.
     * What a replica answers can be older than what was just written.
     */
    public ReadFrom readFromZone(String zone) {
        return new ZoneReads(slots, zone);
    }

    @Override
    public CompletableFuture<Void> shutdownAsync(long quietPeriod, long timeout, TimeUnit unit) {
        slots.removeListener(following);
        warming.cancel(false);
        reconnections.close();
        return super.shutdownAsync(quietPeriod, timeout, unit).thenCompose(none -> {
            CompletableFuture<Void> done = new CompletableFuture<>();
            // Else Lettuce would say that they were forgotten.
            Future<?> unused = getResources().shutdown(0, 0, unit);
            if (owned.isPresent()) {
                unused = owned.get().shutdown(quietPeriod, timeout, unit).addListener(end -> done.complete(null));
            } else {
                done.complete(null);
            }
            return done;
        });
    }
}
