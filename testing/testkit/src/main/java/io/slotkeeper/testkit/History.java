package io.slotkeeper.testkit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * The results that a {@link WriteLoad} recorded.
 *
 * @param acks all acknowledged writes, in the order of their acknowledgements
 * @param errors the number of failed attempts by kind, for example {@code CLUSTERDOWN} or {@code connection};
 *     redirections are not errors
 */
public record History(List<Ack> acks, Map<String, Long> errors) {
    /** Copies both collections. */
    public History {
        acks = List.copyOf(acks);
        errors = Map.copyOf(errors);
    }

    /** Merges the histories of several loads that have different writers. */
    public static History of(List<History> histories) {
        Map<String, Long> errors = new HashMap<>();
        histories.forEach(each -> each.errors().forEach((kind, count) -> errors.merge(kind, count, Long::sum)));
        List<Ack> acks = histories.stream()
                .flatMap(each -> each.acks().stream())
                .sorted((one, other) ->
                        Long.signum(one.times().acked() - other.times().acked()))
                .toList();
        return new History(acks, errors);
    }

    /**
     * Returns the first acknowledged write to one of these slots whose successful attempt was sent at or after the
     * given time. This excludes replies that were already in flight when a primary was killed.
     *
     * @param nanoTime a value of {@link System#nanoTime()}
     */
    public Optional<Ack> firstAckSentAfter(long nanoTime, IntPredicate slots) {
        return acks.stream()
                .filter(ack -> ack.times().sent() - nanoTime >= 0 && slots.test(ack.slot()))
                .findFirst();
    }

    /** Returns how long the writes took, from the first attempt to the OK. */
    public Percentiles blockedMillis() {
        return Percentiles.ofNanos(
                acks.stream().mapToLong(ack -> ack.times().blockedNanos()).toArray());
    }

    /** Returns the durations of the writes that were pending at some point in an interval. */
    public Percentiles blockedMillis(long fromNanoTime, long toNanoTime) {
        return Percentiles.ofNanos(acks.stream()
                .map(Ack::times)
                .filter(times -> times.acked() - fromNanoTime >= 0 && times.firstSent() - toNanoTime <= 0)
                .mapToLong(Ack.Times::blockedNanos)
                .toArray());
    }
}
