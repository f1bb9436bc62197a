package io.slotkeeper.bench.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.commandline.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class RebalanceReportTest {
    private final RebalanceOutcome ours = outcome("slotkeeper", 10, 3.0);
    private final RebalanceReport report =
            new RebalanceReport(List.of(ours, outcome("redis-cli", 40, 1.5), outcome("redis-cli 100", 25, 2.5)));

    @Test
    void comparesWithEachVariantAndEndsWithTheRatioToTheDefaults() {
        assertThat(print(report).lines().toList())
                .endsWith(
                        "against redis-cli: 4.00 times the speed, 2.00 times the p99",
                        "against redis-cli 100: 2.50 times the speed, 1.20 times the p99",
                        "ratio 4.00");
    }

    @Test
    void jsonHasTheSameRatios() {
        JsonNode json = Json.parse(report.json());
        JsonNode pipelined = json.path("comparisons").path(1);
        assertThat(json.path("ratio").asDouble()).isEqualTo(4.0);
        assertThat(pipelined.path("against").asText()).isEqualTo("redis-cli 100");
        assertThat(pipelined.path("speedRatio").asDouble()).isEqualTo(2.5);
        assertThat(pipelined.path("p99Ratio").asDouble()).isEqualTo(1.2);
    }

    @Test
    void slotkeeperAloneHasNoRatio() {
        assertThat(print(new RebalanceReport(List.of(ours)))).doesNotContain("against", "ratio");
    }

    private static RebalanceOutcome outcome(String name, double seconds, double p99) {
        Distribution latencies = new Distribution(1000, 0.1, 0.3, p99, 20);
        return new RebalanceOutcome(name, seconds, 100_000, latencies, latencies, 0, 0, 0, 0, "");
    }

    private static String print(RebalanceReport report) {
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out);
        report.print(new Terminal(writer, writer, Ansi.OFF));
        return out.toString();
    }
}
