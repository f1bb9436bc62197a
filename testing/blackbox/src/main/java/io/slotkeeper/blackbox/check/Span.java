package io.slotkeeper.blackbox.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A period of a history, in milliseconds. */
record Span(long from, long to) {
    long length() {
        return to - from;
    }

    boolean contains(long start, long end) {
        return from < start && end < to;
    }

    /** The common part, which has a negative length if there is none. */
    Span intersect(Span other) {
        return new Span(Math.max(from, other.from), Math.min(to, other.to));
    }

    /** The periods between the given instants, from 0 to {@code end}. */
    static List<Span> gaps(LongStream instants, long end) {
        long[] bounds =
                LongStream.concat(LongStream.of(0, end), instants).sorted().toArray();
        return IntStream.range(1, bounds.length)
                .mapToObj(i -> new Span(bounds[i - 1], bounds[i]))
                .toList();
    }

    /** The longest runs of consecutive items that are all good, and of which each is close to the next. */
    static <T> List<List<T>> runs(List<T> items, Predicate<T> good, BiPredicate<T, T> close) {
        List<List<T>> runs = new ArrayList<>();
        T previous = null;
        for (T item : items) {
            if (!good.test(item)) {
                previous = null;
                continue;
            }
            if (previous == null || !close.test(previous, item)) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(item);
            previous = item;
        }
        return runs;
    }
}
