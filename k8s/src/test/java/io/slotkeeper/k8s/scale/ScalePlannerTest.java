package io.slotkeeper.k8s.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.coordinators.CoordinatorsView;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Node;
import io.slotkeeper.k8s.coordinators.CoordinatorsView.Shard;
import io.slotkeeper.k8s.coordinators.ShardFinding;
import io.slotkeeper.k8s.scale.ScalePlanner.RedisStatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scales a shard from two pods down to one. The removed pod's volume is deleted with it. */
class ScalePlannerTest {
    private static final String KEPT_POD = "demo-shard-0-0";
    private static final String REMOVED_POD = "demo-shard-0-1";

    @ParameterizedTest
    @CsvSource({
        "active, true,  ,                        remove-replica",
        "active, true,  REPLICA_DOWN,            remove-replica",
        "active, false, ,                        ShardNotSafe",
        "active, true,  PRIMARY_RESTARTED_EMPTY, ShardNotSafe",
        "active, true,  COPY_WITHHELD,           ShardNotSafe",
        "active, true,  COPY_POSTPONED,          ShardNotSafe",
        "lost,   true,  ,                        ShardNotSafe"
    })
    void aReplicaThatIsDownLeavesOnlyWhileItsPrimaryServes(
            String state, boolean primaryUp, String finding, String expected) {
        List<ShardFinding> findings = finding == null ? List.of() : List.of(new ShardFinding(finding, "details"));
        Shard shard = new Shard("s1", state, 16_384, findings);
        List<Node> nodes = List.of(
                new Node(KEPT_POD, Optional.of("s1"), true, primaryUp, false, 0, Optional.empty()),
                new Node(REMOVED_POD, Optional.of("s1"), false, false, false, 7, Optional.empty()));

        assertThat(next(List.of(shard), nodes)).isEqualTo(expected);
    }

    @Test
    void keysInNoShardBlockWithoutAMapToo() {
        assertThat(next(
                        List.of(),
                        List.of(new Node(REMOVED_POD, Optional.empty(), false, true, false, 7, Optional.empty()))))
                .isEqualTo("KeysInNoShard");
    }

    /** The coordinators do not form a shard that has fewer nodes than all other shards. */
    @Test
    void replicasLeaveBeforeASmallerShardIsAdded() {
        String added = "demo-shard-1-0";
        List<Node> nodes = List.of(
                new Node(KEPT_POD, Optional.of("s1"), true, true, false, 7, Optional.empty()),
                new Node(REMOVED_POD, Optional.of("s1"), false, true, true, 7, Optional.empty()),
                new Node(added, Optional.empty(), false, true, false, 0, Optional.empty()));
        CoordinatorsView view = new CoordinatorsView(
                Optional.of("c"), 1, true, "", List.of(new Shard("s1", "active", 16_384, List.of())), nodes, List.of());
        List<RedisStatefulSet> sets = List.of(
                new RedisStatefulSet(
                        0,
                        List.of(
                                new RedisStatefulSet.Pod(KEPT_POD, 0, true),
                                new RedisStatefulSet.Pod(REMOVED_POD, 1, true))),
                new RedisStatefulSet(1, List.of(new RedisStatefulSet.Pod(added, 0, true))));

        assertThat(new ScalePlanner(2, 1, Double.POSITIVE_INFINITY, view, Instant.EPOCH)
                        .plan(sets)
                        .step())
                .hasValue(new ScalePlan.StartOperation("remove-replica", "", List.of(REMOVED_POD)));
    }

    /** Returns the kind of the planned operation, or the reason why scaling is blocked. */
    private static String next(List<Shard> shards, List<Node> nodes) {
        CoordinatorsView view = new CoordinatorsView(Optional.of("c"), 1, true, "", shards, nodes, List.of());
        RedisStatefulSet set = new RedisStatefulSet(
                0,
                List.of(new RedisStatefulSet.Pod(KEPT_POD, 0, true), new RedisStatefulSet.Pod(REMOVED_POD, 1, false)));
        ScalePlan scale = new ScalePlanner(1, 1, Double.POSITIVE_INFINITY, view, Instant.EPOCH).plan(List.of(set));
        return scale.step()
                .map(step -> ((ScalePlan.StartOperation) step).kind())
                .or(() -> scale.blocked().map(ScalePlan.Blocked::reason))
                .orElse("nothing");
    }
}
