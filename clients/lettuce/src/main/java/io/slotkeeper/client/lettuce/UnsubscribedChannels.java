package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
        if ((unsubscribes || command.getType() == CommandType.SSUBSCRIBE) && command.getArgs() != null) {
            long now = System.nanoTime();
            unsubscribedAt.values().removeIf(nanos -> now - nanos > RETENTION_NANOS);
            ByteBuf encoded = Unpooled.buffer();
            command.getArgs().encode(encoded);
            while (encoded.isReadable()) {
                ByteBuffer name = readBulkString(encoded);
                if (unsubscribes) {
                    unsubscribedAt.put(name, now);
                } else {
                    unsubscribedAt.remove(name);
                }
            }
        }
    }

    /** Reads the next bulk string: {@code $LENGTH\r\nBYTES\r\n}. */
    private static ByteBuffer readBulkString(ByteBuf encoded) {
        int end = encoded.bytesBefore((byte) '\r');
        String head = encoded.readCharSequence(end, StandardCharsets.US_ASCII).toString();
        byte[] bytes = new byte[Integer.parseInt(head.substring(1))];
        encoded.skipBytes(2).readBytes(bytes).skipBytes(2);
        return ByteBuffer.wrap(bytes);
    }

    boolean contains(ByteBuffer name) {
        Long nanos = unsubscribedAt.get(name);
        return nanos != null && System.nanoTime() - nanos <= RETENTION_NANOS;
    }
}
