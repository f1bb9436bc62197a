package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.slotkeeper.bus.BuildInfo;
import io.slotkeeper.coordinator.publish.CoordinatorMetrics;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.LiveProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that every metric has a help text and is documented. */
class ControlMetricsTest {
    private static final Pattern HELP = Pattern.compile("(?m)^# HELP (slotkeeper_\\w+) *(.*)$");
    private static final Path PAGE = Path.of("..", "docs", "monitoring.md");

    @Test
    void everyMetricHasAHelpTextAndIsDocumented() throws IOException {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        BuildInfo.current().bindTo(registry);
        new CoordinatorMetrics(registry);
        ControlMetrics metrics = new ControlMetrics(registry);
        metrics.countEvent("AGENT_LOST");
        metrics.promoted(
                new Effect.Promoted("s1", 2, "PRIMARY_CRASHED", "promoted", Map.of("detectMicros", 1L, "epoch", 2L)));
        metrics.observe(
                new ClusterOverview(
                        true,
                        "active",
                        "All is well.",
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(new LiveProgress(3, 40, 4000, 900, 50, 5000, 12_500, "")),
                        List.of()),
                _ -> Optional.empty());

        String page = Files.readString(PAGE);
        assertThat(HELP.matcher(registry.scrape()).results().toList())
                .hasSizeGreaterThan(8)
                .allSatisfy(line -> {
                    assertThat(line.group(2)).as(line.group(1)).isNotBlank();
                    assertThat(page).contains(line.group(1).replaceFirst("_max$", ""));
                });
    }
}
