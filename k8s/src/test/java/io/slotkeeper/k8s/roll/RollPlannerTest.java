package io.slotkeeper.k8s.roll;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.api.RedisClusterStatus.UpdateStep;
import io.slotkeeper.k8s.api.UpdateSpec;
import io.slotkeeper.k8s.roll.RollPlanner.ShardPods;
import io.slotkeeper.k8s.roll.RollPlanner.ShardPods.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollPlannerTest {
    private static final Instant NOW = Instant.parse("2026-11-25T10:00:00Z");

    /**
     * Each letter is a pod: {@code o} outdated, {@code n} new, {@code s} new and not ready, {@code e} outdated and
     * terminating.
     */
    @ParameterizedTest
    @CsvSource({
        // first shard, second shard, seconds since demo-shard-0-1 was replaced, reason, subject of the message
        "ns, nn, 601, StepTimedOut, demo-shard-0-1",
        "ns, nn, 599, ,",
        "ns, oo, 599, ,",
        "ns, oo,    , ShardNotSafe, demo-shard-0",
        "nn, os,    , ShardNotSafe, demo-shard-1",
        "nn, oe,    , ShardNotSafe, demo-shard-1",
        "o,  oo,    , ShardNotSafe, demo-shard-0",
        "ns, nn,    , ,"
    })
    void aStalledUpdateReportsAReasonUnlessAStepIsWithinItsTimeout(
            String first, String second, Integer seconds, RollPlan.Reason reason, String named) {
        List<UpdateStep> steps = seconds == null
                ? List.of()
                : List.of(new UpdateStep(
                        "demo-shard-0-1", "former", NOW.minusSeconds(seconds).toString()));
        RollPlanner planner = new RollPlanner(
                new UpdateSpec(1, 600, false), true, Optional.of(new FakeCoordinators("demo", 2, 2).view()), true, NOW);

        RollPlan roll = planner.plan(List.of(set("demo-shard-0", first), set("demo-shard-1", second)), steps);

        assertThat(roll.actions()).isEmpty();
        assertThat(roll.blocked().map(RollPlan.Blocked::reason)).isEqualTo(Optional.ofNullable(reason));
        roll.blocked().ifPresent(block -> assertThat(block.text()).startsWith(named + " "));
    }

    private static ShardPods set(String name, String letters) {
        List<Pod> pods = IntStream.range(0, letters.length())
                .mapToObj(ordinal -> pod(name + "-" + ordinal, letters.charAt(ordinal)))
                .toList();
        return new ShardPods(name, 2, "new", pods);
    }

    private static Pod pod(String name, char letter) {
        return new Pod(name, name, letter == 'o' || letter == 'e' ? "old" : "new", letter != 's', false, letter == 'e');
    }
}
