package io.slotkeeper.procedures.drill;

import io.slotkeeper.procedures.redis.NodeAddress;

/**
 * A write that a node acknowledged.
 *
 * @param sentNanos when the successful attempt was sent, by {@link System#nanoTime()}
 * @param ackedNanos when its reply arrived
 */
record Ack(String key, String value, int slot, NodeAddress node, long sentNanos, long ackedNanos) {}
