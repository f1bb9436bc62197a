package io.slotkeeper.core.protocol;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link Heartbeat} section about the node's load, which is measured every two seconds. No decision depends on it.
 * Readers ignore unknown names.
 *
 * @param agent the stable name of the agent
 * @param stats the metrics, named by the constants of this class
 */
public record NodeLoad(String agent, SortedMap<String, Long> stats) implements WireMessage {
    /** The memory that the server has allocated. */
    public static final String MEMORY_BYTES = "memoryBytes";

    /** The server's {@code maxmemory}; 0 if there is no limit. */
    public static final String MEMORY_LIMIT_BYTES = "memoryLimitBytes";

    /** The number of client connections, excluding those of the agent. */
    public static final String CLIENTS = "clients";

    /** Commands per second over the last two seconds, excluding monitoring commands. */
    public static final String OPERATIONS_PER_SECOND = "operationsPerSecond";

    /** Evicted keys per second over the last two seconds. */
    public static final String EVICTIONS_PER_SECOND = "evictionsPerSecond";

    /** The CPU time that the server used per second over the last two seconds, without its child processes. */
    public static final String CPU_MICROS_PER_SECOND = "cpuMicrosPerSecond";

    /** The slowest response to the agent in the last two seconds. Clients had to wait as long. */
    public static final String SLOWEST_ANSWER_MICROS = "slowestAnswerMicros";

    public NodeLoad {
        stats = Collections.unmodifiableSortedMap(new TreeMap<>(stats));
    }

    public NodeLoad(String agent, Map<String, Long> stats) {
        this(agent, new TreeMap<>(stats));
    }

    /**
     * Decodes the section.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid section in this format
     */
    public static NodeLoad decode(byte[] bytes) {
        return WireFormat.decode(bytes, "node load", NodeLoad.class);
    }
}
