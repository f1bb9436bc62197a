package io.slotkeeper.k8s.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupPlannerTest {
    /**
     * Each letter is a coordinator: {@code v} a ready voter, {@code V} a voter that is not ready, {@code w} waiting to be
     * added, {@code r} a former voter that responds, {@code x} a former voter that has exited, {@code -} not started.
     */
    @ParameterizedTest
    @CsvSource({
        "vvv,   3, ,",
        "vVV,   3, ,",
        "v--,   3, AWAIT,          1",
        "vww,   3, ADD,            1",
        "vvw,   3, ADD,            2",
        "vvr,   3, AWAIT,          2",
        "vvx,   3, DISCARD_VOLUME, 2",
        "vvvvv, 1, REMOVE,         4",
        "vVv,   1, REMOVE,         1",
        "Vvv,   1, AWAIT,          0",
        "vvx,   1, DISCARD_VOLUME, 2",
        "vvr,   1, REMOVE,         1",
        "vww,   1, ,",
        "wvv,   1, ADD,            0"
    })
    void takesOneSafeStepAtATime(String letters, int count, GroupPlanner.Action action, Integer ordinal) {
        GroupPlanner planner = new GroupPlanner(
                count,
                with(letters, "vV"),
                with(letters, "wr"),
                with(letters, "vVrx"),
                with(letters, "v"),
                with(letters, "x-"));

        assertThat(planner.plan())
                .isEqualTo(Optional.ofNullable(action).map(each -> new GroupPlanner.Step(each, ordinal)));
    }

    private static Set<Integer> with(String letters, String any) {
        return IntStream.range(0, letters.length())
                .filter(ordinal -> any.indexOf(letters.charAt(ordinal)) >= 0)
                .boxed()
                .collect(Collectors.toSet());
    }
}
