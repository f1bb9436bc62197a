package io.slotkeeper.core.plan;

import static io.slotkeeper.core.fixture.Samples.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.plan.FailureReport.Effect;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests placement with the preferred zone {@code main}. The nodes with port 1 are standbys. */
class NodePreferencesTest {
    private static final int STANDBY = 1;
    private static final int ORDINARY = 2;
    private static final NodePreferences PREFERENCES = new NodePreferences(
            Comparator.comparing(NodePreferencesTest::isStandby)
                    .thenComparing(node -> !node.zone().equals("main")),
            NodePreferencesTest::isStandby);

    @Test
    void everyShardGetsOneStandbyWhereverTheyAre() {
        List<Integer> ports = new ArrayList<>(Collections.nCopies(6, ORDINARY));
        ports.addAll(Collections.nCopies(3, STANDBY));
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            Collections.shuffle(ports, random);
            List<Node> nodes = IntStream.range(0, 9)
                    .mapToObj(i -> node(i + 1, "z" + random.nextInt(3), ports.get(i)))
                    .toList();

            assertThat(FormationPlacement.plan(new ClusterSettings(3, 2), nodes, PREFERENCES))
                    .allSatisfy(shard -> assertThat(shard.replicas())
                            .filteredOn(NodePreferencesTest::isStandby)
                            .hasSize(1));
        }
    }

    @Test
    void primariesAreInThePreferredZoneAndReplicasElsewhere() {
        List<Node> nodes = IntStream.rangeClosed(1, 6)
                .mapToObj(i -> node(i, i <= 3 ? "other" : "main", ORDINARY))
                .toList();

        assertThat(FormationPlacement.plan(new ClusterSettings(3, 1), nodes, PREFERENCES))
                .allSatisfy(shard -> assertThat(shard.nodes().map(Node::zone)).containsExactly("main", "other"));
    }

    @Test
    void theFirstNodeOfANamedGroupIsNotItsPrimaryIfItIsAStandby() {
        List<Node> nodes = List.of(
                new Node(id(1), "h1", STANDBY, 16_379, "main", "demo-0-0"),
                new Node(id(2), "h2", ORDINARY, 16_379, "other", "demo-0-1"));

        assertThat(Grouping.NAMES
                        .plan(new ClusterSettings(1, 1), nodes, PREFERENCES)
                        .orElseThrow())
                .extracting(Shard::primary)
                .containsExactly(nodes.get(1));
    }

    @Test
    void aNewShardGetsAReplicaThatCanBePromoted() {
        List<Node> spares = List.of(node(1, "far", STANDBY), node(2, "main", ORDINARY), node(3, "main", ORDINARY));

        assertThat(FormationPlacement.planAdditionalShard(1, spares, List.of(), PREFERENCES))
                .isEqualTo(spares.subList(1, 3));
    }

    @Test
    void aStandbyIsAddedOnlyToAShardThatCanFailOver() {
        List<Node> spares = List.of(node(3, "far", STANDBY), node(4, "main", ORDINARY));

        assertThat(ReplicaPlacement.bestSpare(shard(), spares, PREFERENCES)).contains(spares.get(1));
        assertThat(ReplicaPlacement.bestSpare(shard(node(2, "main", ORDINARY)), spares, PREFERENCES))
                .contains(spares.get(0));
    }

    @Test
    void aStandbySurvivesItsPrimaryButDoesNotTakeOver() {
        SlotMap map = SlotMap.of(1, List.of(shard(node(2, "other", STANDBY))), List.of());
        FailureReport.Impact impact = lossOfMain(FailureReport.of(map, Set.of(id(1), id(2)), Set.of(id(2))));

        assertThat(impact.effect()).isEqualTo(Effect.LOST);
        assertThat(impact.survivors()).extracting(Node::agent).containsExactly("a2");
    }

    @Test
    void aShardWaitsIfTheLostReplicasAloneCanConfirmAWrite() {
        SlotMap map = SlotMap.of(1, List.of(shard(node(2, "main", ORDINARY), node(3, "other", ORDINARY))), List.of());

        assertThat(effectWith(map, new InSyncSet(List.of(id(2), id(3)), 2))).isEqualTo(Effect.FAILS_OVER);
        assertThat(effectWith(map, new InSyncSet(List.of(id(2)), 1))).isEqualTo(Effect.LOST);
    }

    private static Effect effectWith(SlotMap map, InSyncSet set) {
        return lossOfMain(
                        FailureReport.of(map.withInSyncSets(Map.of("s1", set)), Set.of(id(1), id(2), id(3)), Set.of()))
                .effect();
    }

    private static FailureReport.Impact lossOfMain(FailureReport report) {
        return report.losses().stream()
                .filter(loss -> loss.name().equals("main"))
                .findFirst()
                .orElseThrow()
                .shards()
                .get(0);
    }

    private static Shard shard(Node... replicas) {
        return new Shard("s1", 1, SlotSet.all(), ShardState.ACTIVE, node(1, "main", ORDINARY), List.of(replicas));
    }

    private static Node node(int number, String zone, int port) {
        return new Node(id(number), "h" + number, port, 16_379, zone, "a" + number);
    }

    private static boolean isStandby(Node node) {
        return node.port() == STANDBY;
    }
}
