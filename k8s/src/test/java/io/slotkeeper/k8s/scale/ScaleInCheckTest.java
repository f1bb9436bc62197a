package io.slotkeeper.k8s.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Memory;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.scale.ScalePlanner.ScaleInCheck;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleInCheckTest {
    private static final long MIB = 1 << 20;

    /** All four shards use the same memory, in MiB. A limit of 0 is none. */
    @ParameterizedTest
    @CsvSource({
        // used, maxmemory, container limit, shards that leave, refused
        "400, 1000,    0, 2, false",
        "460, 1000,    0, 2, true",
        "460, 1000,    0, 1, false",
        "400,    0, 1000, 2, true",
        "300,    0, 1000, 2, false",
        "400, 9000, 1000, 2, true",
        "900,    0,    0, 3, false"
    })
    void refusesIfTheRemainingShardsLackMemory(
            long used, long maxmemory, long container, int leaving, boolean refused) {
        CoordinatorsView view = view(shard -> Optional.of(new Memory(used * MIB, maxmemory * MIB)));
        ScaleInCheck check = new ScaleInCheck(view, container == 0 ? Double.POSITIVE_INFINITY : container * MIB);

        Optional<ScalePlan> objection =
                check.objection(Set.copyOf(List.of("s4", "s3", "s2").subList(0, leaving)));

        assertThat(objection.flatMap(ScalePlan::blocked).map(ScalePlan.Blocked::reason))
                .isEqualTo(refused ? Optional.of("TARGET_OUT_OF_MEMORY") : Optional.empty());
        assertThat(objection.isPresent()).isEqualTo(refused);
    }

    @Test
    void waitsForAPrimaryThatHasNotReportedItsMemory() {
        CoordinatorsView view = view(shard -> Optional.of(new Memory(MIB, 0)).filter(memory -> shard != 4));

        assertThat(new ScaleInCheck(view, 1000 * MIB).objection(Set.of("s4")))
                .hasValue(ScalePlan.waiting("scaling in waits until a4 reports its memory"));
    }

    @Test
    void waitsIfNoAgentReportsItsMemory() {
        assertThat(new ScaleInCheck(view(shard -> Optional.empty()), MIB).objection(Set.of("s4")))
                .isPresent();
    }

    private static CoordinatorsView view(IntFunction<Optional<Memory>> memory) {
        List<Node> nodes = IntStream.rangeClosed(1, 4)
                .mapToObj(i -> new Node("a" + i, Optional.of("s" + i), true, true, false, 1, memory.apply(i)))
                .toList();
        return new CoordinatorsView(Optional.of("c"), 1, true, "", List.of(), nodes, List.of());
    }
}
