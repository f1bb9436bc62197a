package io.slotkeeper.procedures.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.admin.Json;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import io.slotkeeper.procedures.roll.RollSettings.Start;
import io.slotkeeper.procedures.roll.RollSettings.Timeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the table of {@link Resumption}, with a saved roll that has one node done and another drained. */
class ResumptionTest {
    private static final Instant SAVED = Instant.parse("2026-01-01T00:00:00Z");
    private static final RollNode DONE = new RollNode(FakeCluster.healthyNode("a1", "s1", "replica"));
    private static final RollNode DRAINED =
            new RollNode(FakeCluster.healthyNode("a2", "s2", "replica").put("drained", true));

    private static Optional<RollProgress> saved(boolean finished) {
        RollProgress progress = new RollProgress("c", "old", Selection.ALL);
        progress.complete(new Step(List.of(DONE)));
        progress.claimDrain(DRAINED);
        if (finished) {
            progress.finish();
        }
        return Optional.of(RollProgress.fromJson(Json.parse(progress.toJson(SAVED))));
    }

    private static RollProgress decide(
            Start start, String command, String shard, int hours, Optional<RollProgress> saved) {
        Duration any = Duration.ZERO;
        RollSettings settings = new RollSettings(
                Optional.of(command),
                new Selection(shard, "", false),
                start,
                false,
                1,
                () -> true,
                new Timeouts(any, any, any, any, any),
                Optional.empty(),
                Map.of());
        return Resumption.decide(settings, "c", saved, SAVED.plus(Duration.ofHours(hours)));
    }

    @ParameterizedTest
    @CsvSource({
        "AUTOMATIC, old, 23, false, true",
        "AUTOMATIC, old, 0, true, false",
        "RESUME, new, 999, false, true",
        "RESUME, old, 0, true, true",
        "OVER, old, 0, false, false"
    })
    void onlyAResumedRollSkipsNodesAndEveryRollKeepsTheDrain(
            Start start, String command, int hours, boolean finished, boolean skips) {
        RollProgress progress = decide(start, command, "", hours, saved(finished));

        assertThat(progress.isDone(DONE)).isEqualTo(skips);
        assertThat(progress.holdsDrainOf(DRAINED)).isTrue();
        assertThat(progress.command()).isEqualTo(command);
    }

    @ParameterizedTest
    @CsvSource({"AUTOMATIC, new, '', 0", "AUTOMATIC, old, s1, 0", "AUTOMATIC, old, '', 25", "RESUME, old, s1, 0"})
    void anUnclearIntentIsRefused(Start start, String command, String shard, int hours) {
        assertThatThrownBy(() -> decide(start, command, shard, hours, saved(false)))
                .hasMessageContaining("--start-over");
    }

    @Test
    void aResumeWithoutASavedRollRestartsNothing() {
        assertThatThrownBy(() -> decide(Start.RESUME, "old", "", 0, Optional.empty()))
                .hasMessageContaining("no roll to resume");
    }
}
