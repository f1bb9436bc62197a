package io.slotkeeper.simulation.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Gate;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Relation;
import io.slotkeeper.core.safety.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the models in {@code testing/model}, and that they decide as the {@link Gate} does. */
class ModelIT {

    /** In the order of the constants in {@code gate.pml}. */
    private static final List<Facts.OldPrimary> OLD_PRIMARY = List.of(
            Facts.OldPrimary.MAY_WRITE,
            Facts.OldPrimary.EXITED,
            Facts.OldPrimary.FENCED,
            Facts.OldPrimary.PAUSED,
            Facts.OldPrimary.LEASE_EXPIRED);

    private Spin spin;

    @BeforeEach
    void copyModels(@TempDir Path directory) throws IOException {
        assumeTrue(Spin.isInstalled(), "needs spin and gcc");
        spin = Spin.in(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leases.pml", "data.pml", "succession.pml", "overwrite.pml", "timers.pml"})
    void noStateViolatesAnInvariant(String model) throws Exception {
        assertThat(spin.verify(model, "0")).contains("errors: 0").doesNotContain("not completed", "depth too small");
    }

    @ParameterizedTest
    @CsvSource({
        "leases.pml, A1",
        "leases.pml, A2",
        "leases.pml, A3",
        "leases.pml, A4",
        "leases.pml, A5",
        "leases.pml, A6",
        "leases.pml, A7",
        "leases.pml, A16",
        "leases.pml, A20",
        "leases.pml, A21",
        "leases.pml, G1",
        "leases.pml, G2",
        "leases.pml, G3",
        "data.pml, A8",
        "data.pml, A9",
        "data.pml, A16",
        "data.pml, A17",
        "data.pml, A18",
        "data.pml, A19",
        "succession.pml, A16",
        "overwrite.pml, A8",
        "overwrite.pml, BOUND_TO_PROCESS",
        "overwrite.pml, SILENCE_IS_UNKNOWN",
        "overwrite.pml, NO_LATE_ATTACH",
        "timers.pml, CONSENT",
        "timers.pml, TIMER_RUNS",
        "timers.pml, RESTART_FORGETS",
        "timers.pml, DROP_COMMITTED",
        "timers.pml, ARM_AFTER_RETURN",
        "timers.pml, NO_LATE_CONSENT",
        "timers.pml, RECOUNT",
        "timers.pml, NO_LATE_BATCH",
        "timers.pml, HOLDER_SURVIVES",
    })
    @Tag("long")
    void eachAssumptionIsNeeded(String model, String assumption) throws Exception {
        assertThat(spin.verify(model, assumption)).contains("assertion violated");
    }

    @Test
    void theGateDecidesAsTheModelsDo() throws Exception {
        List<String> rows = spin.simulate("gate-table.pml")
                .lines()
                .filter(line -> !line.contains("process"))
                .toList();

        assertThat(rows).hasSize(5 * 128 + 2 + 2 * 4 + 16 + 64 + 128).allSatisfy(row -> {
            String[] words = row.strip().split(" ", -1);
            int[] values =
                    Arrays.stream(words).skip(1).mapToInt(Integer::parseInt).toArray();
            assertThat(Gate.decide(new Subject("node", "process", 1), facts(words[0], values))
                            .isPermitted())
                    .as(row)
                    .isEqualTo(values[values.length - 1] == 1);
        });
    }

    /** The values are in the order in which {@code gate-table.pml} prints them. */
    private static Facts facts(String rule, int[] v) {
        return switch (rule) {
            case "promote" ->
                new Facts.Promotion(
                        OLD_PRIMARY.get(v[0]),
                        v[1] == 1,
                        v[2] == 1,
                        v[3] == 1,
                        origin(v[4]),
                        v[5] == 1,
                        v[6] == 1,
                        v[7] == 1);
            case "resume" -> new Facts.Resume(v[0] == 1, v[1] == 1);
            case "reopen" -> new Facts.Reopen(v[0] == 1, v[1] == 1);
            case "unbar" -> new Facts.Unbar(v[0] == 1);
            case "unfence" -> new Facts.Unfence(v[0] == 1, v[1] == 1, v[2] == 1, v[3] == 1);
            case "overwrite" -> overwrite(v, v[4] == 1, v[5] == 1);
            case "sync" -> new Facts.FullSync(origin(v[4]), v[5] == 1, List.of(overwrite(v, false, false)), v[6] == 1);
            default -> throw new IllegalArgumentException(rule);
        };
    }

    private static Facts.Overwrite overwrite(int[] v, boolean deferred, boolean requested) {
        Optional<Relation> relation =
                Optional.of(v[3] == 1 ? Relation.AHEAD : Relation.BEHIND).filter(known -> v[2] == 1);
        return new Facts.Overwrite(v[0] == 1, origin(v[1]), relation, deferred, requested);
    }

    private static Origin origin(int foreign) {
        return foreign == 1 ? Origin.FOREIGN : Origin.OWN;
    }
}
