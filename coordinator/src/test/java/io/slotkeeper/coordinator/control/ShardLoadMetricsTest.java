package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShardLoadMetricsTest {
    @Test
    void exportsTheLoadOfEachPrimaryThatReportsOne() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        NodeLoad load = new NodeLoad(
                "a1",
                Map.of(
                        NodeLoad.MEMORY_BYTES,
                        5000L,
                        NodeLoad.MEMORY_LIMIT_BYTES,
                        9000L,
                        NodeLoad.OPERATIONS_PER_SECOND,
                        70L,
                        NodeLoad.CPU_MICROS_PER_SECOND,
                        250_000L));

        ControlMetrics metrics = new ControlMetrics(registry);
        metrics.observeLoad(
                List.of(shard(1), shard(2)),
                agent -> Optional.of(load).filter(each -> each.agent().equals(agent)));

        assertThat(registry.scrape().lines().filter(line -> line.startsWith("slotkeeper_shard_")))
                .containsExactlyInAnyOrder(
                        "slotkeeper_shard_memory_bytes{shard=\"s1\"} 5000.0",
                        "slotkeeper_shard_memory_limit_bytes{shard=\"s1\"} 9000.0",
                        "slotkeeper_shard_operations_per_second{shard=\"s1\"} 70.0",
                        "slotkeeper_shard_cpu_cores{shard=\"s1\"} 0.25");
    }

    private static Shard shard(int number) {
        Node primary = new Node(
                new NodeId(Integer.toString(number).repeat(40)), "10.0.0." + number, 6379, 16379, "z", "a" + number);
        return new Shard("s" + number, 1, SlotSet.empty(), ShardState.ACTIVE, primary, List.of());
    }
}
