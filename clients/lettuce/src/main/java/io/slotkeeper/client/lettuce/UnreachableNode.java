package io.slotkeeper.client.lettuce;

import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.protocol.DefaultEndpoint;
import io.lettuce.core.protocol.RedisCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Stands in for a {@link NodeConnection} that could not be opened, so that another node can still answer
 * {@code CLUSTER INFO}. Every other command fails with the connection error. Thread-safe; holds no resources.
 */
final class UnreachableNode<K, V> extends NodeConnection<K, V> {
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
