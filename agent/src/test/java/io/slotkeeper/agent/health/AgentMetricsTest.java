package io.slotkeeper.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.OrderType;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentMetricsTest {
    @Test
    void durationsAreHistograms() {
        MeterRegistry registry = new SimpleMeterRegistry();
        AgentMetrics metrics = new AgentMetrics(registry, () -> true);
        metrics.probe(3_000_000);
        metrics.command(OrderType.LOOK, CommandReply.Result.DONE, 3000);

        for (String name : List.of("slotkeeper.agent.probe", "slotkeeper.agent.commands")) {
            assertThat(registry.get(name).timer().takeSnapshot().histogramCounts())
                    .as(name)
                    .hasSize(12);
        }
    }
}
