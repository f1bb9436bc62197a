package io.slotkeeper.simulation.loss;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How often each {@link Exemption} applied. Immutable.
 *
 * @param counts number of runs in which an exemption applied at least once; those that never did are absent
 */
public record Exemptions(Map<Exemption, Long> counts) {
    public static final Exemptions NONE = new Exemptions(Map.of());

    public Exemptions {
        Map<Exemption, Long> sorted = new EnumMap<>(Exemption.class);
        sorted.putAll(counts);
        counts = Collections.unmodifiableMap(sorted);
    }

    public long count(Exemption exemption) {
        return counts.getOrDefault(exemption, 0L);
    }

    /** Returns the exemptions of the same run with this one added. */
    public Exemptions with(Exemption exemption) {
        return count(exemption) > 0 ? this : plus(new Exemptions(Map.of(exemption, 1L)));
    }

    /** Returns the sum of two sets of runs. */
    public Exemptions plus(Exemptions other) {
        Map<Exemption, Long> sum = new EnumMap<>(Exemption.class);
        sum.putAll(counts);
        other.counts.forEach((exemption, count) -> sum.merge(exemption, count, Long::sum));
        return new Exemptions(sum);
    }

    /** Lists every exemption with its count, including zeros. */
    @Override
    public String toString() {
        return Arrays.stream(Exemption.values())
                .map(exemption -> exemption + " " + count(exemption))
                .collect(Collectors.joining(", "));
    }
}
