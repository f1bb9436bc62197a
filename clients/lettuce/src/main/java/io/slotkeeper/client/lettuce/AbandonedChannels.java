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
final class AbandonedChannels {
    /** How long a channel is remembered. Redis replies long before that. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Map<ByteBuffer, Long> since = new ConcurrentHashMap<>();

    /** Inspects an outgoing command for {@code SUNSUBSCRIBE} and {@code SSUBSCRIBE}. */
    void sent(RedisCommand<?, ?, ?> command) {
        boolean leaves = command.getType() == CommandType.SUNSUBSCRIBE;
        if ((leaves || command.getType() == CommandType.SSUBSCRIBE) && command.getArgs() != null) {
            long now = System.nanoTime();
            since.values().removeIf(then -> now - then > KEPT_NANOS);
            ByteBuf words = Unpooled.buffer();
            command.getArgs().encode(words);
            while (words.isReadable()) {
                ByteBuffer name = word(words);
                if (leaves) {
                    since.put(name, now);
                } else {
                    since.remove(name);
                }
            }
        }
    }

    /** Reads the next bulk string: {@code $LENGTH\r\nBYTES\r\n}. */
    private static ByteBuffer word(ByteBuf words) {
        int end = words.bytesBefore((byte) '\r');
        String head = words.readCharSequence(end, StandardCharsets.US_ASCII).toString();
        byte[] bytes = new byte[Integer.parseInt(head.substring(1))];
        words.skipBytes(2).readBytes(bytes).skipBytes(2);
        return ByteBuffer.wrap(bytes);
    }

    boolean contains(ByteBuffer name) {
        Long then = since.get(name);
        return then != null && System.nanoTime() - then <= KEPT_NANOS;
    }
}
