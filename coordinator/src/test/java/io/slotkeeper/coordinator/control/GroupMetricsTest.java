package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.api.RunningApi;
import io.slotkeeper.core.map.ShardState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
    @Test
    void eachGroupHasItsOwnSeries() {
        try (RunningApi api = new RunningApi()) {
            api.operations.servers().publish("Jobs.eu", ShardState.ACTIVE, 7000, 7001);
            api.operations.servers().publish("cache", ShardState.OBSERVED, 7002, 7003);

            new ControlMetrics(api.registry).observe(api.operations.overview().result(), _ -> Optional.empty());

            assertThat(api.registry.scrape().lines())
                    .contains(
                            "slotkeeper_group_ready{shard=\"Jobs.eu\"} 1.0",
                            "slotkeeper_group_managed{shard=\"Jobs.eu\"} 1.0",
                            "slotkeeper_group_sentinels{shard=\"Jobs.eu\"} 0.0",
                            "slotkeeper_group_managed{shard=\"cache\"} 0.0",
                            "slotkeeper_group_sentinels{shard=\"cache\"} 1.0");
        }
    }
}
