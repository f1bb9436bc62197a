package io.slotkeeper.blackbox.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.differential.Comparison.Result;
import io.slotkeeper.blackbox.differential.Comparison.Rule;
import io.slotkeeper.blackbox.differential.Comparison.Violation;
import io.slotkeeper.blackbox.differential.Incident.Mode;
import io.slotkeeper.blackbox.differential.Measurement.Loss;
import io.slotkeeper.blackbox.differential.Measurement.Outage;
import io.slotkeeper.blackbox.differential.Measurement.Servers;
import io.slotkeeper.blackbox.differential.Run.Contender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {
    private static final Run RUN = new Run("crash", Mode.GROUP, "Redis 7.0", Contender.SLOTKEEPER);
    private static final Outage NO_OUTAGE = new Outage(0, true);
    private static final Servers BOTH_SURVIVE = new Servers(List.of(), List.of("primary", "replica"));
    private static final Servers PRIMARY_EXITS = new Servers(List.of("primary"), List.of("replica"));
    private static final Measurement UNHARMED = losing(0, 0);
    private static final String REPORT = "Writes after the old primary's last heartbeat may be lost.";

    @Test
    void equalRunsPass() {
        assertThat(compare(UNHARMED, UNHARMED, UNHARMED).result()).isEqualTo(Result.PASSED);
        assertThat(broken(losing(5, 7), losing(5, 7), losing(5, 7))).isEmpty();
    }

    @Test
    void oneMoreLostWriteThanTheBetterRivalFails() {
        assertThat(broken(losing(6, 0), losing(5, 0), losing(900, 0))).containsExactly(Rule.LOST_WRITES);
        assertThat(broken(losing(6, 0), losing(900, 0), losing(5, 0))).containsExactly(Rule.LOST_WRITES);
        assertThat(compare(losing(1, 0), UNHARMED, UNHARMED).result()).isEqualTo(Result.FAILED);
    }

    @Test
    void oneMoreLostKeyThanTheBetterRivalFails() {
        assertThat(broken(losing(0, 1), losing(0, 500), UNHARMED)).containsExactly(Rule.LOST_KEYS);
        assertThat(broken(losing(0, 1), UNHARMED, losing(0, 500))).containsExactly(Rule.LOST_KEYS);
    }

    @Test
    void aReportedTailIsAllowed() {
        Comparison comparison = compare(losing(new Loss(40, 0, true, REPORT)), UNHARMED, UNHARMED);
        assertThat(comparison.result()).isEqualTo(Result.PASSED);
        assertThat(new Report(List.of(comparison)).table())
                .contains("| `crash` | group | 0.0 s, 40 writes lost | 0.0 s | 0.0 s | passed, reported tail |");
    }

    @Test
    void anUnreportedTailFails() {
        assertThat(broken(losing(new Loss(40, 0, true, "")), UNHARMED, UNHARMED))
                .containsExactly(Rule.UNREPORTED_LOSS);
    }

    @Test
    void aReportExcusesOnlyTheTail() {
        assertThat(broken(losing(new Loss(40, 0, false, REPORT)), UNHARMED, UNHARMED))
                .containsExactly(Rule.LOST_WRITES);
        assertThat(broken(losing(new Loss(40, 1, true, REPORT)), UNHARMED, UNHARMED))
                .containsExactly(Rule.LOST_KEYS);
    }

    @Test
    void theExitOfAServerThatWouldHaveRecoveredFails() {
        assertThat(broken(with(PRIMARY_EXITS), with(PRIMARY_EXITS), UNHARMED)).containsExactly(Rule.SERVER_EXIT);
    }

    @Test
    void aServerThatExitsOrHangsWithoutAManagerMayBeKilled() {
        assertThat(broken(with(PRIMARY_EXITS), UNHARMED, with(PRIMARY_EXITS))).isEmpty();
        assertThat(broken(with(PRIMARY_EXITS), UNHARMED, with(new Servers(List.of(), List.of("replica")))))
                .isEmpty();
    }

    @Test
    void aClearlyLongerOutageFails() {
        assertThat(broken(down(30_000), down(20_000), down(60_000))).isEmpty();
        assertThat(broken(down(30_001), down(20_000), down(60_000))).containsExactly(Rule.OUTAGE);
        assertThat(broken(down(30_001), down(60_000), down(20_000))).containsExactly(Rule.OUTAGE);
    }

    @Test
    void anOutageWithoutAnEndIsLongerThanAnyOther() {
        Measurement stuck = new Measurement(RUN, "", Loss.NOTHING, new Outage(1_000, false), BOTH_SURVIVE, 1);
        assertThat(broken(stuck, down(45_000), stuck)).containsExactly(Rule.OUTAGE);
        assertThat(broken(stuck, stuck, stuck)).isEmpty();
        assertThat(broken(down(45_000), stuck, stuck)).isEmpty();
    }

    @Test
    void aRivalThatLosesDataSetsNoLimitOnTheOutage() {
        assertThat(broken(down(60_000), losing(1, 0), losing(0, 1))).isEmpty();
    }

    @Test
    void aFailureIsShownWithItsRules() {
        Report report =
                new Report(List.of(compare(losing(9, 0), UNHARMED, UNHARMED), compare(UNHARMED, UNHARMED, UNHARMED)));
        assertThat(report.table()).contains("**failed:** lost writes");
        assertThat(report.summary()).contains("Slotkeeper lost 9 acknowledged writes", "1 passed, 1 failed");
    }

    @Test
    void aRunThatWasNotMeasuredNeverPasses() {
        Measurement missing = Measurement.failed(RUN, "the worker crashed");
        assertThat(compare(missing, UNHARMED, UNHARMED).result()).isEqualTo(Result.INCOMPLETE);
        assertThat(compare(UNHARMED, missing, UNHARMED).result()).isEqualTo(Result.INCOMPLETE);
        assertThat(compare(UNHARMED, UNHARMED, missing).result()).isEqualTo(Result.INCOMPLETE);
    }

    @Test
    void aNewRunOfSlotkeeperIsComparedWithTheSavedRivals(@TempDir Path directory) throws IOException {
        Optional<Path> file = Optional.of(directory.resolve("results.jsonl"));
        Measurements first = new Measurements(file);
        for (Contender manager : Contender.values()) {
            first.add(new Measurement(RUN.under(manager), "", Loss.NOTHING, NO_OUTAGE, BOTH_SURVIVE, 1));
        }
        assertThat(new Measurements(file).compare(RUN).result()).isEqualTo(Result.PASSED);

        new Measurements(file).add(losing(1, 0));
        Measurements resumed = new Measurements(file);
        assertThat(resumed.compare(RUN).result()).isEqualTo(Result.FAILED);
        assertThat(resumed.compare(new Run("crash", Mode.GROUP, "Valkey 9.1", Contender.SLOTKEEPER))
                        .result())
                .isEqualTo(Result.INCOMPLETE);
    }

    @Test
    void incidentNamesAreUnique() {
        assertThat(Incidents.ALL).extracting(Incident::name).doesNotHaveDuplicates();
    }

    private static List<Rule> broken(Measurement slotkeeper, Measurement builtIn, Measurement unmanaged) {
        return compare(slotkeeper, builtIn, unmanaged).violations().stream()
                .map(Violation::rule)
                .toList();
    }

    private static Comparison compare(Measurement slotkeeper, Measurement builtIn, Measurement unmanaged) {
        return new Comparison(slotkeeper, builtIn, unmanaged);
    }

    private static Measurement losing(long writes, long keys) {
        return losing(new Loss(writes, keys, false, ""));
    }

    private static Measurement losing(Loss loss) {
        return new Measurement(RUN, "", loss, NO_OUTAGE, BOTH_SURVIVE, 1);
    }

    private static Measurement down(long millis) {
        return new Measurement(RUN, "", Loss.NOTHING, new Outage(millis, true), BOTH_SURVIVE, 1);
    }

    private static Measurement with(Servers servers) {
        return new Measurement(RUN, "", Loss.NOTHING, NO_OUTAGE, servers, 1);
    }
}
