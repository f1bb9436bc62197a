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
 * A set of gauges that share a name and whose label sets change over time. A gauge stays registered when its value
 * changes. {@link MultiGauge} would replace the gauge instead, which takes time, and a scrape at that moment would miss
 * it. Written by one thread and read by any thread.
 */
final class GaugeSeries {
    private final MultiGauge gauges;
    private volatile Map<Tags, Double> values = Map.of();

    GaugeSeries(MeterRegistry registry, String name, String description) {
        this.gauges = MultiGauge.builder(name).description(description).register(registry);
    }

    /** Replaces the gauges with one gauge per item. If several items have the same labels, the last item wins. */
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
