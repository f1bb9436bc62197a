package io.slotkeeper.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.blackbox.history.Event;
import io.slotkeeper.blackbox.history.Event.Forced;
import io.slotkeeper.blackbox.history.Event.Settled;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {
    private final Options options = Options.parse(List.of("--seed", "5", "--rounds", "1-4"));

    @TempDir
    Path directory;

    @Test
    void aResumedRunSkipsTheRoundsThatWereJudged() throws IOException {
        Results results = reloaded();
        assertThat(results.seed()).contains(5L);
        assertThat(results.pending(options)).extracting(Round::number).containsExactly(3, 4);
        assertThat(results.pending(options.with("retry-failed", "")))
                .extracting(Round::number)
                .containsExactly(2, 3, 4);
    }

    @Test
    void resultsOfAnotherServerDoNotCount() throws IOException {
        assertThat(reloaded().pending(options.with("server", "valkey-server"))).hasSize(4);
    }

    @Test
    void theSummaryNamesEachReplay() throws IOException {
        assertThat(reloaded().summary(options))
                .contains(
                        "replay: testing/blackbox/run --seed 5 --rounds 2",
                        "3 rounds, 1 failed, 1 not judged, 1 forced");
    }

    /** Round 1 has passed after a forced failover, round 2 has failed, and round 3 could not be judged. */
    private Results reloaded() throws IOException {
        Optional<Path> file = Optional.of(directory.resolve("results.jsonl"));
        Results results = new Results(file);
        results.add(judged(1, new Forced(0, "s1")));
        results.add(judged(2, new Settled(0, "c1 is not ready")));
        results.add(RoundResult.error(options, options.generator().round(3), "the worker crashed"));
        return new Results(file);
    }

    private RoundResult judged(int round, Event event) {
        return RoundResult.judged(
                options, options.generator().round(round), new History(true, List.of(), List.of(event)));
    }
}
