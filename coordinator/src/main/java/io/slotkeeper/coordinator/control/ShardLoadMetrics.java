package io.slotkeeper.coordinator.control;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeLoad;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The load of each shard's primary, for dashboards and autoscalers. Every coordinator exports the same values. A shard has no
 * series while its primary's agent reports no load.
 */
final class ShardLoadMetrics {
    private final List<Metric> metrics;

    /** @param scale converts the {@link NodeLoad} value to the metric's unit */
    private record Metric(GaugeSeries gauges, String stat, double scale) {}

    ShardLoadMetrics(MeterRegistry registry) {
        metrics = List.of(
                new Metric(
                        new GaugeSeries(
                                registry, "slotkeeper.shard.memory.bytes", "used_memory of the shard's primary"),
                        NodeLoad.MEMORY_BYTES,
                        1),
                new Metric(
                        new GaugeSeries(
                                registry,
                                "slotkeeper.shard.memory.limit.bytes",
                                "maxmemory of the shard's primary, 0 for no limit"),
                        NodeLoad.MEMORY_LIMIT_BYTES,
                        1),
                new Metric(
                        new GaugeSeries(
                                registry,
                                "slotkeeper.shard.operations.per.second",
                                "client commands per second on the shard's primary"),
                        NodeLoad.OPERATIONS_PER_SECOND,
                        1),
                new Metric(
                        new GaugeSeries(
                                registry, "slotkeeper.shard.cpu.cores", "CPU cores that the shard's primary uses"),
                        NodeLoad.CPU_MICROS_PER_SECOND,
                        1e-6));
    }

    /** Updates the gauges from the load that each agent has last reported. */
    void observe(List<Shard> shards, Function<String, Optional<NodeLoad>> loadOfAgent) {
        for (Metric metric : metrics) {
            List<Map.Entry<String, Long>> values = shards.stream()
                    .flatMap(shard -> loadOfAgent
                            .apply(shard.primary().agent())
                            .map(load -> load.stats().get(metric.stat()))
                            .map(value -> Map.entry(shard.id(), value))
                            .stream())
                    .toList();
            metric.gauges()
                    .set(values, each -> Tags.of("shard", each.getKey()), each -> metric.scale() * each.getValue());
        }
    }
}
