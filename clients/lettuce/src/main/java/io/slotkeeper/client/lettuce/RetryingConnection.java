package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.cluster.ClusterPushHandler;
import io.lettuce.core.cluster.StatefulRedisClusterConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.protocol.RedisCommand;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A Lettuce cluster connection that wraps every command in a {@link RetryingCommand}. Thread-safe. */
final class RetryingConnection<K, V> extends StatefulRedisClusterConnectionImpl<K, V> {
    private final FollowingClusterClient client;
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
    }

    @Override
    public <T> RedisCommand<K, V, T> dispatch(RedisCommand<K, V, T> command) {
        return super.dispatch(new RetryingCommand<>(this, command));
    }

    @Override
    public Collection<RedisCommand<K, V, ?>> dispatch(Collection<? extends RedisCommand<K, V, ?>> commands) {
        List<RedisCommand<K, V, ?>> wrapped = new ArrayList<>(commands.size());
        commands.forEach(command -> wrapped.add(new RetryingCommand<>(this, command)));
        return super.dispatch(wrapped);
    }

    @Override
    public void setAutoFlushCommands(boolean autoFlush) {
        this.autoFlush = autoFlush;
        super.setAutoFlushCommands(autoFlush);
    }

    /**
     * Returns whether commands can be retried. With manual flushing they cannot, because the application waits for its
     * replies before it flushes again.
     */
    boolean canRetry() {
        return autoFlush && !isClosed();
    }

    RetryPolicy policy() {
        return client.policy();
    }

    /** Retries a command when a newer map arrives or the backoff has passed. */
    <T> void dispatchLater(RetryingCommand<K, V, T> command, long backoffMillis) {
        SlotMapSubscription slots = client.slots();
        SlotMap known = slots.map();
        CompletableFuture<Void> unused = slots.after(known)
                .completeOnTimeout(known, backoffMillis, TimeUnit.MILLISECONDS)
                .thenRunAsync(
                        () -> dispatchAgain(command), client.getResources().eventExecutorGroup());
    }

    /**
     * Retries a command unless it has timed out or was cancelled. Such a command could overwrite a newer write of the
     * application.
     */
    private <T> void dispatchAgain(RetryingCommand<K, V, T> command) {
        if (!command.isDone() && !command.isCancelled()) {
            super.dispatch(command);
        }
    }
}
