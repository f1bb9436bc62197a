package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.protocol.PushHandler;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.slotkeeper.client.Group;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.WriteConfirmer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A Lettuce {@link RedisClient} for a group of servers without cluster mode. Its connections go to the primary that the
 * pushed slot map names. The host of the URI is the name of the group.
 *
 * <pre>{@code
 * RedisClient client = FollowingGroupClient.create(
 *         slots, RedisURI.create("redis://mymaster"), RetryPolicy.DEFAULT.withConfirmedWrites());
 * RedisCommands<String, String> redis = client.connect().sync();
 * }</pre>
 *
 * <p>During a failover, commands wait for the new primary and are retried according to the {@link RetryPolicy}. A
 * command that may have run and must not be repeated fails with {@link OutcomeUnknownException}. While no coordinator
 * is reachable, the client keeps the primary of the last map.
 *
 * <p>Note these limits:
 *
 * <ul>
 *   <li>Each command is retried on its own, so it may run after a command that was issued later.
 *   <li>A transaction is not retried. Its {@code EXEC} fails if the connection has broken since {@code WATCH} or
 *       {@code MULTI}.
 *   <li>The client refuses to connect to any other host, so it does not work with {@code MasterReplica}.
 * </ul>
 */
public final class FollowingGroupClient extends RedisClient implements FollowingClient {
    /** Lettuce's default grows to 30 s, which would outlast the failover. */
    private static final Delay RECONNECT_DELAY =
            Delay.exponential(Duration.ZERO, Duration.ofMillis(100), 2, TimeUnit.MILLISECONDS);

    private final ClientState state;
    private final PrimaryChannels primaryChannels;

    private FollowingGroupClient(
            ClientState state, ClientResources derived, PrimaryChannels primaryChannels, RedisURI uri) {
        super(derived, uri);
        this.state = state;
        this.primaryChannels = primaryChannels;
    }

    /**
     * Waits up to the retry timeout for the first slot map, and creates a client with its own {@link ClientResources}.
     *
     * @param slots the source of the slot map; shutting the client down does not close it
     * @param uri the name of the group as the host, with the credentials, database, TLS settings and timeout
     * @param policy the retry policy
     * @throws IllegalStateException if Lettuce is older than 6.6, no map arrives, or the map lacks the group
     * @throws IllegalArgumentException if the URI has Sentinels or no host
     */
    public static FollowingGroupClient create(SlotMapSubscription slots, RedisURI uri, RetryPolicy policy) {
        return create(slots, Optional.empty(), uri, policy);
    }

    /**
     * Creates a client as {@link #create(SlotMapSubscription, RedisURI, RetryPolicy)} does, but shares the application's
     * {@link ClientResources}. They must outlive the client, which does not shut them down.
     */
    public static FollowingGroupClient create(
            SlotMapSubscription slots, ClientResources resources, RedisURI uri, RetryPolicy policy) {
        return create(slots, Optional.of(resources), uri, policy);
    }

    private static FollowingGroupClient create(
            SlotMapSubscription slots, Optional<ClientResources> shared, RedisURI uri, RetryPolicy policy) {
        LettuceVersion.check();
        if (uri.getHost() == null || !uri.getSentinels().isEmpty()) {
            throw new IllegalArgumentException(
                    "The URI must have the group's name as its host, and no Sentinels, as in redis://mymaster.");
        }
        Group group = new Group(uri.getHost());
        group.require(slots, policy.retryTimeout());
        ClientState state = new ClientState(slots, policy, shared);
        PrimaryChannels primaryChannels = new PrimaryChannels(slots, group, state.resources);
        ClientResources derived = state.derive(
                        new ChannelHandlers(primaryChannels, slots, WriteConfirmer.of(slots, policy)))
                .socketAddressResolver(primaryChannels)
                .reconnectDelay(RECONNECT_DELAY)
                .build();
        slots.addListener(primaryChannels);
        return new FollowingGroupClient(state, derived, primaryChannels, uri);
    }

    @Override
    public RetryPolicy policy() {
        return state.policy;
    }

    @Override
    public long retryCount() {
        return state.retries.sum();
    }

    @Override
    public long unknownOutcomeCount() {
        return state.unknownOutcomes.sum();
    }

    @Override
    protected <K, V> StatefulRedisConnectionImpl<K, V> newStatefulRedisConnection(
            RedisChannelWriter writer, PushHandler pushes, RedisCodec<K, V> codec, Duration timeout) {
        return new GroupConnection<>(state, getOptions(), writer, pushes, codec, timeout);
    }

    @Override
    public CompletableFuture<Void> shutdownAsync(long quietPeriod, long timeout, TimeUnit unit) {
        state.slots.removeListener(primaryChannels);
        return super.shutdownAsync(quietPeriod, timeout, unit)
                .thenCompose(none -> state.shutdown(getResources(), quietPeriod, timeout, unit));
    }
}
