package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.RedisCommand;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Remembers the shard channels from which the application has recently unsubscribed. This is needed because Redis sends
 * the same {@code sunsubscribe} message when a slot leaves the node. Thread-safe.
 */
final class UnsubscribedChannels {
    /** How long a channel is remembered. Redis replies long before that. */
    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Map<ByteBuffer, Long> unsubscribedAt = new ConcurrentHashMap<>();

    /** Inspects an outgoing command for {@code SUNSUBSCRIBE} and {@code SSUBSCRIBE}. */
    void onSent(RedisCommand<?, ?, ?> command) {
        boolean unsubscribes = command.getType() == CommandType.SUNSUBSCRIBE;
        if (unsubscribes || command.getType() == CommandType.SSUBSCRIBE) {
            long now = System.nanoTime();
            unsubscribedAt.values().removeIf(nanos -> now - nanos > RETENTION_NANOS);
            for (byte[] argument : Commands.arguments(command)) {
                ByteBuffer name = ByteBuffer.wrap(argument);
                if (unsubscribes) {
                    unsubscribedAt.put(name, now);
                } else {
                    unsubscribedAt.remove(name);
                }
            }
        }
    }

    boolean contains(ByteBuffer name) {
        Long nanos = unsubscribedAt.get(name);
        return nanos != null && System.nanoTime() - nanos <= RETENTION_NANOS;
    }
}
