package io.slotkeeper.bench.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class FaultReportTest {
    private static final FaultResult OURS_CRASH =
            new FaultResult(List.of(10_000_000L, 20_000_000L, 30_000_000L), 0, Optional.empty());
    private static final FaultResult OURS_ZONE = new FaultResult(List.of(1_000_000_000L), 0, Optional.empty());

    @Test
    void theRatioIsRelativeToTheFastestAlternative() {
        FaultReport report = report(OURS_CRASH, OURS_ZONE);

        assertThat(report.ratio(BenchFault.CRASH)).hasValue(100);
        assertThat(report.ratio(BenchFault.ZONE_LOSS)).hasValue(4);
        assertThat(report.ratio().orElseThrow()).isCloseTo(20, within(1e-9));
        assertThat(report.clean()).isTrue();
    }

    @Test
    void aVariantThatNeverRecoveredIsShownWithoutATime() {
        String text = print(report(OURS_CRASH, OURS_ZONE));

        assertThat(text)
                .contains("20.0 (10.0-30.0, 3)", "never", "ratio for crash: 100")
                .contains("native, silence: not measured here: no namespaces");
        assertThat(text.strip()).endsWith("ratio 20.0");
    }

    @Test
    void aFaultThatSlotkeeperDidNotRecoverFromIsNotClean() {
        FaultReport never = report(OURS_CRASH, new FaultResult(List.of(), 1, Optional.empty()));
        assertThat(never.clean()).isFalse();
        assertThat(never.ratio(BenchFault.ZONE_LOSS)).isEmpty();
        FaultReport broken =
                report(OURS_CRASH, new FaultResult(List.of(5_000_000L), 0, Optional.of("it did not get healthy")));
        assertThat(broken.clean()).isFalse();
        FaultReport failed = report(OURS_CRASH, new FaultResult(List.of(), 0, Optional.of("it did not start")));
        assertThat(failed.clean()).isFalse();
    }

    @Test
    void aFaultThatCannotBeMeasuredIsNotAFailure() {
        assertThat(report(OURS_CRASH, FaultResult.notMeasured("no namespaces")).clean())
                .isTrue();
        assertThat(Json.parse(report(OURS_CRASH, OURS_ZONE).json())
                        .path("ratio")
                        .asDouble())
                .isCloseTo(20, within(1e-9));
    }

    @Test
    void lostWritesAreShownOnlyIfTheyWereCounted() {
        FaultReport report = partitions(new PartitionLoss(410, 0));

        assertThat(print(report)).containsPattern("slotkeeper +410 \\(410-410\\) +0 \\(0-0\\)");
        assertThat(print(report)).containsPattern("sentinel +4000 \\(4000-4000\\) +3000 \\(3000-3000\\)");
        assertThat(Json.parse(report.json())
                        .path("variants")
                        .path("sentinel")
                        .path("silence")
                        .path("lostWrites")
                        .path(0)
                        .asInt())
                .isEqualTo(4000);
        assertThat(print(report(OURS_CRASH, OURS_ZONE))).doesNotContain("LOST");
    }

    @Test
    void onlySplitBrainUnderSlotkeeperIsNotClean() {
        assertThat(partitions(new PartitionLoss(410, 0)).clean()).isTrue();
        assertThat(partitions(new PartitionLoss(410, 1)).clean()).isFalse();
    }

    @Test
    void theFastVariantHasItsOwnRatioAndIsNoAlternative() {
        Map<String, Map<BenchFault, FaultResult>> results = new LinkedHashMap<>();
        results.put("slotkeeper-fast", silenceAfter(400));
        results.put("sentinel", silenceAfter(2000));
        FaultReport report = new FaultReport(List.of(BenchFault.SILENCE), results);
        assertThat(report.ratio(BenchFault.SILENCE)).hasValue(5);

        results.put("slotkeeper", silenceAfter(1000));
        assertThat(report.ratio(BenchFault.SILENCE)).hasValue(2);
        assertThat(print(report)).contains("ratio for silence with slotkeeper-fast: 5");
    }

    private static Map<BenchFault, FaultResult> silenceAfter(long millis) {
        return Map.of(BenchFault.SILENCE, new FaultResult(List.of(millis * 1_000_000), 0, Optional.empty()));
    }

    private static FaultReport partitions(PartitionLoss ours) {
        return new FaultReport(
                List.of(BenchFault.SILENCE),
                Map.of("slotkeeper", silence(ours), "sentinel", silence(new PartitionLoss(4000, 3000))));
    }

    private static Map<BenchFault, FaultResult> silence(PartitionLoss loss) {
        return Map.of(
                BenchFault.SILENCE,
                new FaultResult(List.of(1_000_000_000L), 0, Optional.empty(), Optional.empty(), List.of(loss)));
    }

    private static FaultReport report(FaultResult oursCrash, FaultResult oursZone) {
        Map<String, Map<BenchFault, FaultResult>> results = new LinkedHashMap<>();
        results.put(
                "slotkeeper",
                Map.of(
                        BenchFault.CRASH, oursCrash,
                        BenchFault.ZONE_LOSS, oursZone,
                        BenchFault.SILENCE, FaultResult.notMeasured("no namespaces")));
        results.put(
                "native",
                Map.of(
                        BenchFault.CRASH, new FaultResult(List.of(2_000_000_000L), 0, Optional.empty()),
                        BenchFault.ZONE_LOSS, new FaultResult(List.of(), 1, Optional.empty()),
                        BenchFault.SILENCE, FaultResult.notMeasured("no namespaces")));
        results.put(
                "sentinel",
                Map.of(
                        BenchFault.CRASH, new FaultResult(List.of(3_000_000_000L), 0, Optional.empty()),
                        BenchFault.ZONE_LOSS, new FaultResult(List.of(4_000_000_000L), 0, Optional.empty()),
                        BenchFault.SILENCE, FaultResult.notMeasured("no namespaces")));
        return new FaultReport(List.of(BenchFault.CRASH, BenchFault.ZONE_LOSS, BenchFault.SILENCE), results);
    }

    private static String print(FaultReport report) {
        StringWriter out = new StringWriter();
        report.print(new Terminal(new PrintWriter(out), new PrintWriter(out), Ansi.OFF));
        return out.toString();
    }
}
