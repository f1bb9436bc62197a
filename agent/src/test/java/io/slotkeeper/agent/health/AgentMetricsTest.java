package io.slotkeeper.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
import java.util.List;
import org.junit.jupiter.api.Test;

class AgentMetricsTest {
    @Test
    void durationsAreHistograms() {
        MeterRegistry registry = new SimpleMeterRegistry();
        AgentMetrics metrics = new AgentMetrics(registry, () -> true);
        metrics.recordProbe(3_000_000);
        metrics.recordCommand(CommandType.LOOK, CommandReply.Result.DONE, 3000);

        for (String name : List.of("slotkeeper.agent.probe", "slotkeeper.agent.commands")) {
            assertThat(registry.get(name).timer().takeSnapshot().histogramCounts())
                    .as(name)
                    .hasSize(12);
        }
    }
}
