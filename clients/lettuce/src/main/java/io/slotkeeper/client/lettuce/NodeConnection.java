package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.StatefulRedisConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.protocol.PushHandler;
import io.lettuce.core.protocol.RedisCommand;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A connection to a single node, on which another node answers {@code CLUSTER INFO} if this node cannot. Thread-safe.
 *
 * <p>Spring's health check sends that command to a random node. It can pick a node that has just died, before any map
 * reports the failure. All other commands concern this node only, and keep Lettuce's behaviour.
 */
class NodeConnection<K, V> extends StatefulRedisConnectionImpl<K, V> {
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
        return super.dispatch(command);
    }
}
