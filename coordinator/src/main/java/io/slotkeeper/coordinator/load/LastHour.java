package io.slotkeeper.coordinator.load;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * Stores cluster-wide metrics for the last hour, with one value per ten seconds. The values are kept in fixed-size ring
 * buffers in memory, and are lost when the coordinator stops. Thread-safe.
 */
public final class LastHour {
    /** The time span that one value covers. */
    public static final long STEP_MILLIS = 10_000;
    /** The number of values per metric. */
    public static final int STEPS = 360;
    /** The value of a step without samples. */
    public static final long UNKNOWN = -1;

    /** How the samples within one step are aggregated. */
    private enum Aggregation {
        SUM,
        MAX,
        MEAN
    }

    /** The metrics that are stored. */
    public enum Metric {
        /** Completed failovers. Switchovers are planned, and are not counted. */
        FAILOVERS(Aggregation.SUM),
        /** The largest replication lag of any replica. */
        LAG_BYTES(Aggregation.MAX),
        /** The memory usage of all primaries. */
        MEMORY_BYTES(Aggregation.MEAN),
        /** The number of keys on all primaries. */
        KEYS(Aggregation.MEAN),
        /** The commands per second on all primaries. */
        OPERATIONS_PER_SECOND(Aggregation.MEAN),
        /** The client connections on all nodes. */
        CLIENTS(Aggregation.MEAN),
        /** The delay of the leader's control loop. Unknown while there is no leader. */
        LEADER_DELAY_MILLIS(Aggregation.MAX);

        private final Aggregation aggregation;

        Metric(Aggregation aggregation) {
            this.aggregation = aggregation;
        }
    }

    /** The ring buffer of one metric. Each position is valid only for the step in which it was last written. */
    private static final class Ring {
        private final long[] steps = new long[STEPS];
        private final long[] values = new long[STEPS];
        private final int[] sampleCounts = new int[STEPS];

        void add(long step, long value, Aggregation aggregation) {
            int index = (int) (step % STEPS);
            if (steps[index] != step) {
                steps[index] = step;
                values[index] = 0;
                sampleCounts[index] = 0;
            }
            sampleCounts[index]++;
            values[index] = aggregation == Aggregation.MAX ? Math.max(values[index], value) : values[index] + value;
        }

        long get(long step, Aggregation aggregation) {
            int index = (int) (step % STEPS);
            if (steps[index] != step || sampleCounts[index] == 0) {
                return UNKNOWN;
            }
            return aggregation == Aggregation.MEAN ? values[index] / sampleCounts[index] : values[index];
        }
    }

    private final Map<Metric, Ring> rings = new EnumMap<>(Metric.class);

    public LastHour() {
        Arrays.stream(Metric.values()).forEach(metric -> rings.put(metric, new Ring()));
    }

    /** Adds a sample, which must not be negative. A sample that is older than an hour is ignored. */
    public synchronized void add(Metric metric, long value, long atMillis, long nowMillis) {
        if (atMillis / STEP_MILLIS > nowMillis / STEP_MILLIS - STEPS) {
            rings.get(metric).add(atMillis / STEP_MILLIS, value, metric.aggregation);
        }
    }

    /**
     * Returns the values of a metric, oldest first. The last value belongs to the current step, and a step without
     * samples is {@link #UNKNOWN}.
     *
     * @return {@link #STEPS} values
     */
    public synchronized long[] values(Metric metric, long nowMillis) {
        long[] values = new long[STEPS];
        long first = nowMillis / STEP_MILLIS - STEPS + 1;
        for (int i = 0; i < STEPS; i++) {
            values[i] = rings.get(metric).get(first + i, metric.aggregation);
        }
        return values;
    }
}
