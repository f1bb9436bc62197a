package io.slotkeeper.coordinator.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.coordinator.load.LastHour;
import io.slotkeeper.coordinator.load.LastHour.Metric;
import java.util.Locale;

/** Builds the JSON document with the metrics of the last hour. Stateless and thread-safe. */
final class TrendJson {
    private TrendJson() {}

    static ObjectNode of(LastHour hour, long nowMillis) {
        long step = LastHour.STEP_MILLIS;
        ObjectNode json = ApiJson.object()
                .put("fromMillis", (nowMillis / step - LastHour.STEPS + 1) * step)
                .put("stepMillis", step);
        ObjectNode metrics = json.putObject("figures");
        for (Metric metric : Metric.values()) {
            ArrayNode values = metrics.putArray(name(metric));
            for (long value : hour.values(metric, nowMillis)) {
                if (value == LastHour.UNKNOWN) {
                    values.addNull();
                } else {
                    values.add(value);
                }
            }
        }
        return json;
    }

    /** Returns the JSON name of a metric: {@code LAG_BYTES} becomes {@code lagBytes}. */
    private static String name(Metric metric) {
        StringBuilder name = new StringBuilder();
        for (String word : metric.name().toLowerCase(Locale.ROOT).split("_", -1)) {
            name.append(name.isEmpty() ? word : word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1));
        }
        return name.toString();
    }
}
