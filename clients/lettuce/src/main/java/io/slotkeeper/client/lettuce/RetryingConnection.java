package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.ClusterPushHandler;
import io.lettuce.core.cluster.StatefulRedisClusterConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.protocol.ConnectionIntent;
import io.lettuce.core.protocol.DefaultEndpoint;
import io.lettuce.core.protocol.RedisCommand;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.lettuce.NodeConnection.UnreachableNode;
import io.slotkeeper.client.lettuce.RetryingCommand.Retrier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A Lettuce cluster connection that wraps every command in a {@link RetryingCommand}. Thread-safe. */
final class RetryingConnection<K, V> extends StatefulRedisClusterConnectionImpl<K, V> implements Retrier<K, V> {
    private final FollowingClusterClient client;
    private final ManualFlush manualFlush;
    private volatile boolean autoFlush = true;

    RetryingConnection(
            FollowingClusterClient client,
            RedisChannelWriter writer,
            ClusterPushHandler pushes,
            RedisCodec<K, V> codec,
            Duration timeout,
            Supplier<JsonParser> json) {
        super(writer, pushes, codec, timeout, json);
        this.client = client;
        this.manualFlush = new ManualFlush(
                this::isClosed, this::flushNodes, client.getResources().eventExecutorGroup());
    }

    @Override
    public <T> RedisCommand<K, V, T> dispatch(RedisCommand<K, V, T> command) {
        return super.dispatch(wrap(command));
    }

    @Override
    public Collection<RedisCommand<K, V, ?>> dispatch(Collection<? extends RedisCommand<K, V, ?>> commands) {
        List<RedisCommand<K, V, ?>> wrapped = new ArrayList<>(commands.size());
        commands.forEach(command -> wrapped.add(wrap(command)));
        return super.dispatch(wrapped);
    }

    private <T> RetryingCommand<K, V, T> wrap(RedisCommand<K, V, T> command) {
        RetryingCommand<K, V, T> retrying = new RetryingCommand<>(this, command);
        if (!autoFlush) {
            manualFlush.onBuffered(retrying);
        }
        return retrying;
    }

    @Override
    public void setAutoFlushCommands(boolean autoFlush) {
        this.autoFlush = autoFlush;
        super.setAutoFlushCommands(autoFlush);
    }

    @Override
    public void flushCommands() {
        flushNodes();
        manualFlush.onFlushed();
    }

    private void flushNodes() {
        super.flushCommands();
    }

    /** Spring's blocking API reaches a single node through this method. */
    @Override
    public StatefulRedisConnection<K, V> getConnection(String host, int port, ConnectionIntent intent) {
        try {
            return withFallback(super.getConnection(host, port, intent));
        } catch (RedisException e) {
            return unreachable(node -> node.host().equals(host) && node.port() == port, e);
        }
    }

    /** Spring's reactive API reaches a single node through this method. */
    @Override
    public CompletableFuture<StatefulRedisConnection<K, V>> getConnectionAsync(String nodeId, ConnectionIntent intent) {
        Predicate<Node> wanted = node -> node.id().equals(nodeId);
        try {
            return super.getConnectionAsync(nodeId, intent)
                    .thenApply(this::withFallback)
                    .exceptionally(failure -> {
                        if (failure.getCause() instanceof RedisException cause) {
                            return unreachable(wanted, cause);
                        }
                        throw new CompletionException(failure.getCause());
                    });
        } catch (RedisException e) {
            return CompletableFuture.completedFuture(unreachable(wanted, e));
        }
    }

    private StatefulRedisConnection<K, V> withFallback(StatefulRedisConnection<K, V> connection) {
        if (connection instanceof NodeConnection<K, V> node) {
            node.fallBackTo(this);
        }
        return connection;
    }

    /** Returns a stand-in for a node of the slot map, and throws the failure for any other node. */
    private StatefulRedisConnection<K, V> unreachable(Predicate<Node> wanted, RedisException failure) {
        if (client.state.slots.map().nodes().noneMatch(wanted)) {
            throw failure;
        }
        UnreachableNode<K, V> node = new UnreachableNode<>(
                new DefaultEndpoint(getOptions(), getResources()), codec, getTimeout(), parser, failure);
        node.setOptions(getOptions());
        return withFallback(node);
    }

    @Override
    public ClientState state() {
        return client.state;
    }

    @Override
    public boolean canRetry() {
        return !isClosed();
    }

    @Override
    public <T> void dispatchLater(RetryingCommand<K, V, T> command, long backoffMillis) {
        client.topology.discoverIfNoMapIsPushed();
        client.state.retryLater(backoffMillis, () -> {
            // A command that has timed out or was cancelled could overwrite a newer write of the application.
            if (!command.isFinished()) {
                super.dispatch(command);
            }
        });
    }
}
