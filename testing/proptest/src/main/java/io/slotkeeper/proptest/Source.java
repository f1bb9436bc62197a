package io.slotkeeper.proptest;

import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** Supplies the numbers from which generators build their values, and decides when these are edge values. */
public final class Source {
    private enum Mode {
        MINIMUM,
        MAXIMUM,
        EDGES,
        RANDOM
    }

    private final Mode mode;
    private final SplittableRandom random;

    private Source(Mode mode, SplittableRandom random) {
        this.mode = mode;
        this.random = random;
    }

    /** Implements the schedule that {@link Property} describes. Attempts count from 0. */
    static Source forAttempt(int attempt, SplittableRandom random) {
        Mode mode = switch (attempt) {
            case 0 -> Mode.MINIMUM;
            case 1 -> Mode.MAXIMUM;
            default -> attempt % 10 == 2 ? Mode.EDGES : Mode.RANDOM;
        };
        return new Source(mode, random);
    }

    /** Returns a source of random values, for a generator that cannot use the same edge value again. */
    Source randomized() {
        return new Source(Mode.RANDOM, random);
    }

    /** Returns an index below {@code count}. All indexes are equally likely. */
    int index(int count) {
        return switch (mode) {
            case MINIMUM -> 0;
            case MAXIMUM -> count - 1;
            case EDGES, RANDOM -> random.nextInt(count);
        };
    }

    /** Returns a number from {@code min} to {@code max}, both inclusive. */
    long between(long min, long max) {
        return switch (mode) {
            case MINIMUM -> min;
            case MAXIMUM -> max;
            case EDGES -> edge(min, max);
            case RANDOM -> {
                int percent = random.nextInt(100);
                if (percent < 5) {
                    yield edge(min, max);
                }
                yield percent < 50 ? nearZero(min, max) : uniform(min, max);
            }
        };
    }

    private long edge(long min, long max) {
        long[] edges = LongStream.of(min, min + 1, -2, -1, 0, 1, 2, max - 1, max)
                .filter(value -> min <= value && value <= max)
                .distinct()
                .toArray();
        return edges[random.nextInt(edges.length)];
    }

    /** Makes every order of magnitude equally likely. Uniform values alone are rarely small and rarely collide. */
    private long nearZero(long min, long max) {
        long value = uniform(min, max);
        long origin = Math.max(min, Math.min(max, 0));
        long distance = value - origin;
        int bits = Long.SIZE - Long.numberOfLeadingZeros(Math.abs(distance));
        return origin + (distance >> random.nextInt(Math.max(1, bits)));
    }

    private long uniform(long min, long max) {
        if (max < Long.MAX_VALUE) {
            return random.nextLong(min, max + 1);
        }
        return min > Long.MIN_VALUE ? random.nextLong(min - 1, max) + 1 : random.nextLong();
    }
}
