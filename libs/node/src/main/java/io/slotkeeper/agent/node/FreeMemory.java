package io.slotkeeper.agent.node;

import java.util.Optional;

/**
 * The amount of data that a node with {@code maxmemory} can accept before it evicts keys or rejects writes, minus a
 * reserve for its clients.
 *
 * @param bytes the bytes that still fit; 0 if the node is full
 * @param limit the node's {@code maxmemory}
 * @param policy the node's {@code maxmemory-policy}
 */
public record FreeMemory(long bytes, long limit, String policy) {
    /** The reserve for clients is the limit divided by this number, within the bounds below. */
    private static final long RESERVE_DIVISOR = 20;

    private static final long MIN_RESERVE_BYTES = 1 << 20;
    private static final long MAX_RESERVE_BYTES = 64 << 20;

    /** Parses {@code INFO memory}. Returns empty if the node has no limit. */
    public static Optional<FreeMemory> parse(String text) {
        return parse(text, MAX_RESERVE_BYTES);
    }

    /** Like {@link #parse(String)}, but with a reserve of at most this size. */
    public static Optional<FreeMemory> parse(String text, long maxReserveBytes) {
        InfoReply info = InfoReply.parse(text);
        long limit = info.number("maxmemory", 0);
        if (limit == 0) {
            return Optional.empty();
        }
        long used = info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0);
        long reserve = Math.min(maxReserveBytes, Math.max(MIN_RESERVE_BYTES, limit / RESERVE_DIVISOR));
        return Optional.of(new FreeMemory(Math.max(0, limit - used - reserve), limit, info.text("maxmemory_policy")));
    }

    public boolean evicts() {
        return !policy.isEmpty() && !policy.equals("noeviction");
    }

    /** Describes what the node would do if it received more data than fits. */
    public String consequence() {
        return evicts()
                ? "it would evict keys (maxmemory-policy " + policy + ")"
                : "it would refuse its clients' writes";
    }
}
