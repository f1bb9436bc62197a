package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link Heartbeat} section on the node's load, measured every two seconds. No decision depends on it. Readers ignore unknown names.
 *
 * @param agent stable name of the agent
 * @param figures by name: the constants of this class
 */
public record NodeLoad(String agent, SortedMap<String, Long> figures) {
    /** Memory that the server has allocated. */
    public static final String MEMORY_BYTES = "memoryBytes";
    /** Its {@code maxmemory}; 0 when there is no limit. */
    public static final String MEMORY_LIMIT_BYTES = "memoryLimitBytes";
    /** Connections of clients, without the agent's own. */
    public static final String CLIENTS = "clients";
    /** Commands in a second, over the last two, without those that only ask how the server is. */
    public static final String OPERATIONS_PER_SECOND = "operationsPerSecond";
    /** Keys that were evicted in a second, over the last two. */
    public static final String EVICTIONS_PER_SECOND = "evictionsPerSecond";
    /** The longest that it took to answer its agent in the last two seconds: so long did clients wait, too. */
    public static final String SLOWEST_ANSWER_MICROS = "slowestAnswerMicros";

    private static final int FORMAT = 1;

    public NodeLoad {
        figures = Collections.unmodifiableSortedMap(new TreeMap<>(figures));
    }

    public NodeLoad(String agent, Map<String, Long> figures) {
        this(agent, new TreeMap<>(figures));
    }

    public byte[] encode() {
        return WireFormat.encode(FORMAT, this);
    }

    /**
     * Decodes a message.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are none of this format
     */
    public static NodeLoad decode(byte[] bytes) {
        return WireFormat.decode(bytes, FORMAT, "node load", NodeLoad.class);
    }
}
