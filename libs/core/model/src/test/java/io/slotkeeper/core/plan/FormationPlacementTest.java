package io.slotkeeper.core.plan;

import static io.slotkeeper.core.plan.NodePreferences.NONE;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.proptest.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FormationPlacementTest {

    @Test
    void slotsAreSplitEvenlyAndCoveredOnce() {
        Property.check(200, input -> {
            int parts = input.draw("parts", ints(1, 500));
            List<SlotRange> ranges = SlotSplit.even(parts);
            IntSummaryStatistics sizes =
                    ranges.stream().mapToInt(SlotRange::size).summaryStatistics();

            assertThat(SlotSet.of(ranges)).isEqualTo(SlotSet.all());
            assertThat(sizes.getSum()).isEqualTo(16384);
            assertThat(sizes.getMax() - sizes.getMin()).isLessThanOrEqualTo(1);
        });
    }

    @Test
    void balancedHostsNeverHoldTwoNodesOfAShard() {
        Property.check(200, input -> {
            int shards = input.draw("shards", ints(1, 12));
            int replicas = input.draw("replicas", ints(0, 3));
            int spareHosts = input.draw("spareHosts", ints(0, 3));
            long seed = input.draw("seed", longs());
            int hosts = 1 + replicas + spareHosts;
            List<Node> nodes = nodes(shards * (1 + replicas), hosts);
            ClusterSettings settings = new ClusterSettings(shards, replicas);
            List<Node> shuffled = new ArrayList<>(nodes);
            Collections.shuffle(shuffled, new Random(seed));

            List<Shard> plan = FormationPlacement.plan(settings, shuffled, NONE);

            assertThat(plan).isEqualTo(FormationPlacement.plan(settings, nodes, NONE));
            assertThat(plan.stream().flatMap(Shard::nodes))
                    .doesNotHaveDuplicates()
                    .hasSize(nodes.size());
            for (Shard shard : plan) {
                assertThat(shard.nodes().map(Node::host))
                        .as("hosts of " + shard.id())
                        .doesNotHaveDuplicates();
            }
        });
    }

    @Test
    void rejectsTooFewNodesAndPrefersSeparateHostsAmongTooMany() {
        assertThatThrownBy(() -> FormationPlacement.plan(new ClusterSettings(2, 1), nodes(3, 3), NONE))
                .hasMessageContaining("4 nodes are needed, but only 3 are available");

        List<Node> nodes = List.of(node(1, "A", ""), node(2, "A", ""), node(3, "B", ""), node(4, "B", ""));
        assertThat(agents(FormationPlacement.plan(new ClusterSettings(1, 1), nodes, NONE)
                        .get(0)
                        .nodes()))
                .containsExactly("a1", "a3");
        assertThat(agents(FormationPlacement.planAdditionalShard(1, nodes, List.of(), NONE).stream()))
                .containsExactly("a1", "a3");
    }

    /** Each host has at most four nodes, and there are more nodes than the shards need. */
    @Test
    void shardsAreSpreadOverHostsWheneverTheNodesAllowIt() {
        Property.check(500, input -> {
            int shards = input.draw("shards", ints(1, 5));
            int replicas = input.draw("replicas", ints(1, 3));
            List<Integer> nodesOfHosts = input.draw("nodesOfHosts", lists(ints(1, 4), 2, 12));
            long seed = input.draw("seed", longs());
            int usable =
                    nodesOfHosts.stream().mapToInt(n -> Math.min(n, shards)).sum();
            input.assume(usable >= shards * (1 + replicas));

            List<Shard> plan =
                    FormationPlacement.plan(new ClusterSettings(shards, replicas), shuffled(nodesOfHosts, seed), NONE);

            assertThat(plan)
                    .allSatisfy(
                            shard -> assertThat(shard.nodes().map(Node::host)).doesNotHaveDuplicates());
        });
    }

    @Test
    void oneMoreShardIsOnAsManyHostsAndInAsManyZonesAsTheSparesOffer() {
        Property.check(500, input -> {
            int replicas = input.draw("replicas", ints(1, 3));
            List<Integer> nodesOfHosts = input.draw("nodesOfHosts", lists(ints(1, 4), 1, 8));
            long seed = input.draw("seed", longs());
            List<Node> spares = shuffled(nodesOfHosts, seed);
            input.assume(spares.size() > replicas);
            List<Shard> existing = List.of(Samples.s1(), Samples.s2());

            List<Node> shard = FormationPlacement.planAdditionalShard(replicas, spares, existing, NONE);

            assertThat(shard).hasSize(1 + replicas).doesNotHaveDuplicates();
            assertThat(distinct(shard, Node::host)).isEqualTo(Math.min(1 + replicas, distinct(spares, Node::host)));
            assertThat(distinct(shard, Node::zone)).isEqualTo(Math.min(1 + replicas, distinct(spares, Node::zone)));
            assertThat(FormationPlacement.planAdditionalShard(
                            replicas, shuffled(nodesOfHosts, seed + 1), existing, NONE))
                    .isEqualTo(shard);
        });
    }

    @Test
    void newPrimariesGoWhereThereAreFewest() {
        List<Shard> shards = new ArrayList<>();
        for (int i = 1; i <= 6; i++) {
            // The first zone has two hosts.
            List<Node> pair = List.of(node(2 * i, i % 2 == 0 ? "A1" : "A2", "a"), node(2 * i + 1, "B", "b"));
            List<Node> placed = FormationPlacement.planAdditionalShard(1, pair, shards, NONE);
            shards.add(new Shard(
                    "s" + i, 1, SlotSet.empty(), ShardState.ACTIVE, placed.get(0), placed.subList(1, placed.size())));
        }

        assertThat(shards).extracting(shard -> shard.primary().zone()).containsExactly("a", "b", "a", "b", "a", "b");
        List<Node> oneZone = List.of(node(20, "A1", "a"), node(21, "A2", "a"), node(22, "A3", "a"));
        assertThat(FormationPlacement.planAdditionalShard(1, oneZone, shards, NONE)
                        .get(0)
                        .host())
                .isEqualTo("A1");
    }

    @Test
    void namesAreSortedInNaturalOrder() {
        assertThat(Stream.of("a10", "a2", "b1", "a1", "a").sorted(NaturalOrder.INSTANCE))
                .containsExactly("a", "a1", "a2", "a10", "b1");
    }

    private static Node node(int number, String host, String zone) {
        return new Node(Samples.id(number), host, 6000 + number, 16000 + number, zone, "a" + number);
    }

    /** Returns nodes on hosts in three zones, in random order. */
    private static List<Node> shuffled(List<Integer> nodesOfHosts, long seed) {
        List<Node> nodes = new ArrayList<>();
        for (int host = 0; host < nodesOfHosts.size(); host++) {
            for (int i = 0; i < nodesOfHosts.get(host); i++) {
                nodes.add(node(nodes.size() + 1, "10.0.0." + host, "z" + host % 3));
            }
        }
        Collections.shuffle(nodes, new Random(seed));
        return nodes;
    }

    private static long distinct(List<Node> nodes, Function<Node, String> place) {
        return nodes.stream().map(place).distinct().count();
    }

    private static List<String> agents(Stream<Node> nodes) {
        return nodes.map(Node::agent).toList();
    }

    private static List<Node> nodes(int count, int hosts) {
        List<Node> nodes = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            int host = i % hosts;
            nodes.add(new Node(Samples.id(i), "10.0.0." + host, 6000 + i, 16000 + i, "z" + host % 3, "a" + i));
        }
        return nodes;
    }
}
