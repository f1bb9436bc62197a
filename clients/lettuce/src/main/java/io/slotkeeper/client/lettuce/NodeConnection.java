package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisException;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.protocol.DefaultEndpoint;
import io.lettuce.core.protocol.PushHandler;
import io.lettuce.core.protocol.RedisCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/**
 * A connection to a single node. Thread-safe. It differs from Lettuce's in what happens when the node is lost:
 *
 * <ul>
 *   <li>Another node answers {@code CLUSTER INFO}. Spring's health check sends that command to a random node, which may
 *       have died before any map reports it.
 *   <li>Other commands that concern the node itself, such as {@code KEYS} or {@code FLUSHALL}, fail when the connection
 *       is closed. Lettuce would send them to an arbitrary node, and return a wrong result.
 * </ul>
 */
class NodeConnection<K, V> extends StatefulRedisConnectionImpl<K, V> {
    private final Queue<RedisCommand<K, V, ?>> nodeCommands = new ConcurrentLinkedQueue<>();

    /** The connection from which the application has obtained this one; null while only Lettuce uses this one. */
    private volatile RetryingConnection<K, V> cluster;

    NodeConnection(
            RedisChannelWriter writer,
            PushHandler pushes,
            RedisCodec<K, V> codec,
            Duration timeout,
            Supplier<JsonParser> json) {
        super(writer, pushes, codec, timeout, json);
    }

    final void fallBackTo(RetryingConnection<K, V> connection) {
        cluster = connection;
    }

    @Override
    public final <T> RedisCommand<K, V, T> dispatch(RedisCommand<K, V, T> command) {
        RetryingConnection<K, V> fallback = cluster;
        if (fallback == null || !Commands.isClusterInfo(command)) {
            return sendToNode(command);
        }
        return isOpen() ? sendToNode(new RetryingCommand<>(fallback, command)) : fallback.dispatch(command);
    }

    <T> RedisCommand<K, V, T> sendToNode(RedisCommand<K, V, T> command) {
        if (Commands.concernsNode(command)) {
            nodeCommands.add(command);
            for (var oldest = nodeCommands.peek(); oldest != null && oldest.isDone(); oldest = nodeCommands.peek()) {
                nodeCommands.remove(oldest);
            }
        }
        return super.dispatch(command);
    }

    @Override
    public final CompletableFuture<Void> closeAsync() {
        for (var command = nodeCommands.poll(); command != null; command = nodeCommands.poll()) {
            if (!command.isDone()) {
                command.completeExceptionally(new RedisException(
                        "the connection to the node was closed before the reply to " + command.getType() + " arrived"));
            }
        }
        return super.closeAsync();
    }

    /**
     * Stands in for a {@link NodeConnection} that could not be opened, so that another node can still answer
     * {@code CLUSTER INFO}. Every other command fails with the connection error. Thread-safe; holds no resources.
     */
    static final class UnreachableNode<K, V> extends NodeConnection<K, V> {
        private final Throwable failure;

        UnreachableNode(
                DefaultEndpoint unconnected,
                RedisCodec<K, V> codec,
                Duration timeout,
                Supplier<JsonParser> json,
                Throwable failure) {
            super(unconnected, unconnected, codec, timeout, json);
            this.failure = failure;
        }

        @Override
        public boolean isOpen() {
            return false;
        }

        @Override
        <T> RedisCommand<K, V, T> sendToNode(RedisCommand<K, V, T> command) {
            command.completeExceptionally(failure);
            return command;
        }

        @Override
        public Collection<RedisCommand<K, V, ?>> dispatch(Collection<? extends RedisCommand<K, V, ?>> commands) {
            List<RedisCommand<K, V, ?>> dispatched = new ArrayList<>(commands.size());
            commands.forEach(command -> dispatched.add(dispatch(command)));
            return dispatched;
        }
    }
}
