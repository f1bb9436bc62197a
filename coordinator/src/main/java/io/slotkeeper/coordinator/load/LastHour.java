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
    private enum Reading {
        SUM,
        MOST,
        MEAN
    }

    /** The metrics that are stored. */
    public enum Figure {
        /** Completed failovers. Switchovers are planned, and are not counted. */
        FAILOVERS(Reading.SUM),
        /** The largest replication lag of any replica. */
        LAG_BYTES(Reading.MOST),
        /** The memory usage of all primaries. */
        MEMORY_BYTES(Reading.MEAN),
        /** The number of keys on all primaries. */
        KEYS(Reading.MEAN),
        /** The commands per second on all primaries. */
        OPERATIONS_PER_SECOND(Reading.MEAN),
        /** The client connections on all nodes. */
        CLIENTS(Reading.MEAN),
        /** The delay of the leader's control loop. Unknown while there is no leader. */
        LEADER_DELAY_MILLIS(Reading.MOST);

        private final Reading reading;

        Figure(Reading reading) {
            this.reading = reading;
        }
    }

    /** The ring buffer of one metric. Each position is valid only for the step in which it was last written. */
    private static final class Ring {
        private final long[] steps = new long[STEPS];
        private final long[] values = new long[STEPS];
        private final int[] readings = new int[STEPS];

        void add(long step, long value, Reading how) {
            int place = (int) (step % STEPS);
            if (steps[place] != step) {
                steps[place] = step;
                values[place] = 0;
                readings[place] = 0;
            }
            readings[place]++;
            values[place] = how == Reading.MOST ? Math.max(values[place], value) : values[place] + value;
        }

        long get(long step, Reading how) {
            int place = (int) (step % STEPS);
            if (steps[place] != step || readings[place] == 0) {
                return UNKNOWN;
            }
            return how == Reading.MEAN ? values[place] / readings[place] : values[place];
        }
    }

    private final Map<Figure, Ring> rings = new EnumMap<>(Figure.class);

    public LastHour() {
        Arrays.stream(Figure.values()).forEach(figure -> rings.put(figure, new Ring()));
    }

    /** Adds a sample, which must not be negative. A sample that is older than an hour is ignored. */
    public synchronized void add(Figure figure, long value, long atMillis, long nowMillis) {
        if (atMillis / STEP_MILLIS > nowMillis / STEP_MILLIS - STEPS) {
            rings.get(figure).add(atMillis / STEP_MILLIS, value, figure.reading);
        }
    }

    /**
     * Returns the values of a metric, oldest first. The last value belongs to the current step, and a step without
     * samples is {@link #UNKNOWN}.
     *
     * @return {@link #STEPS} values
     */
    public synchronized long[] values(Figure figure, long nowMillis) {
        long[] values = new long[STEPS];
        long first = nowMillis / STEP_MILLIS - STEPS + 1;
        for (int i = 0; i < STEPS; i++) {
            values[i] = rings.get(figure).get(first + i, figure.reading);
        }
        return values;
    }
}
