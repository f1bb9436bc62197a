package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Gauges of one name whose labels come and go. One stays registered while its value changes: to replace it, as {@link MultiGauge} does by
 * itself, takes time, and a scrape in that moment misses it. Set by one thread, read by any.
 */
final class GaugeSeries {
    private final MultiGauge gauges;
    private volatile Map<Tags, Double> values = Map.of();

    GaugeSeries(MeterRegistry registry, String name, String description) {
        this.gauges = MultiGauge.builder(name).description(description).register(registry);
    }

    /** From now on there is one for each item; of items with the same labels the last counts. */
    <T> void set(List<T> items, Function<T, Tags> labels, ToDoubleFunction<T> value) {
        Map<Tags, Double> next = new HashMap<>();
        items.forEach(item -> next.put(labels.apply(item), value.applyAsDouble(item)));
        boolean same = next.keySet().equals(values.keySet());
        values = next;
        if (!same) {
            gauges.register(next.keySet().stream()
                    .<MultiGauge.Row<?>>map(
                            tags -> MultiGauge.Row.of(tags, () -> values.getOrDefault(tags, Double.NaN)))
                    .toList());
        }
    }
}
