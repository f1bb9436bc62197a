package io.slotkeeper.testkit;

import io.slotkeeper.local.HashTags;
import redis.clients.jedis.HostAndPort;

/**
 * One acknowledged write. The key and value are derived from writer, number and slot, so that a million of these
 * records fit in memory. Times are from {@link System#nanoTime()}.
 *
 * @param prefix the key prefix
 * @param writer the index of the writer thread, unique across all loads in a JVM
 * @param number the writer's sequence number, from 0
 * @param slot the key's slot
 * @param node the node that acknowledged the write
 * @param times the times of the attempts
 */
public record Ack(String prefix, int writer, long number, int slot, HostAndPort node, Times times) {
    /**
     * The times of a write.
     *
     * @param firstSent when the first attempt was sent
     * @param sent when the successful attempt was sent
     * @param acked when the OK arrived
     */
    public record Times(long firstSent, long sent, long acked) {
        /** Returns how long the writer was blocked, from the first attempt to the OK, in nanoseconds. */
        public long blockedNanos() {
            return acked - firstSent;
        }
    }

    /** Returns the key, whose hash tag maps to the slot. */
    public String key() {
        return keyOf(prefix, writer, number, slot);
    }

    /** Returns the only value that is ever written to the key. */
    public String value() {
        return valueOf(writer, number);
    }

    static String keyOf(String prefix, int writer, long number, int slot) {
        return prefix + "{" + HashTags.forSlot(slot) + "}:w" + writer + ":" + number;
    }

    static String valueOf(int writer, long number) {
        return "v" + writer + ":" + number;
    }
}
