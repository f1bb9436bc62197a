package io.slotkeeper.core.plan;

import static io.slotkeeper.core.plan.NodePreferences.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the grouping of nodes into shards by their agent names. Each node has its own host, as pods do. */
class NamedGroupsTest {
    private final List<Node> nodes = new ArrayList<>();

    @Test
    void namesOfStatefulSetsBecomeShards() {
        for (int shard = 0; shard < 12; shard++) {
            node("demo-shard-" + shard + "-0", "");
            node("demo-shard-" + shard + "-1", "");
        }
        // Addresses are assigned in arbitrary order.
        nodes.sort(Comparator.comparing(Node::host));

        List<Shard> plan = FormationPlacement.plan(new ClusterSettings(12, 1), nodes, NONE);

        assertThat(agents(plan.get(2))).containsExactly("demo-shard-2-0", "demo-shard-2-1");
        assertThat(agents(plan.get(11))).containsExactly("demo-shard-11-0", "demo-shard-11-1");
    }

    @Test
    void primariesAreSpreadOverZones() {
        for (int shard = 0; shard < 4; shard++) {
            node("s-" + shard + "-0", "a");
            node("s-" + shard + "-1", "b");
        }

        List<Shard> plan = FormationPlacement.plan(new ClusterSettings(4, 1), nodes, NONE);

        assertThat(plan).extracting(shard -> shard.primary().zone()).containsExactly("a", "b", "a", "b");
    }

    @Test
    void namesThatPutAShardIntoOneZoneDoNotCount() {
        for (String zone : List.of("a", "b")) {
            node("zone-" + zone + "-1", zone);
            node("zone-" + zone + "-2", zone);
        }

        List<Shard> plan = FormationPlacement.plan(new ClusterSettings(2, 1), nodes, NONE);

        assertThat(plan)
                .allSatisfy(shard -> assertThat(shard.nodes().map(Node::zone)).containsExactlyInAnyOrder("a", "b"));
    }

    /** Each node is written as shard, ordinal and zone. The cluster needs two shards of two nodes. */
    @ParameterizedTest
    @CsvSource({
        "0-0a 0-1a 1-0b 1-1b,           0-0 0-1 1-0 1-1",
        "0-0a 0-1a 0-2a 1-0a 1-1a 2-0a, 0-0 0-1 1-0 1-1",
        "0-0a 0-1a 0-2a 1-0a,           ''",
        "0-0a 0-1a 2-0a 2-1a,           ''"
    })
    void groupingByNameWaitsUntilAllNamedNodesExist(String registered, String formed) {
        for (String each : registered.split(" ", -1)) {
            node("demo-shard-" + each.substring(0, 3), each.substring(3));
        }

        List<Shard> plan =
                Grouping.NAMES.plan(new ClusterSettings(2, 1), nodes, NONE).orElse(List.of());

        assertThat(plan.stream()
                        .flatMap(shard -> agents(shard).stream())
                        .map(agent -> agent.replace("demo-shard-", ""))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(formed);
    }

    @Test
    void groupsOfAnotherSizeDoNotCount() {
        node("x-0-0", "");
        node("x-0-1", "");
        node("x-0-2", "");
        node("x-1-0", "");

        assertThat(NamedGroups.of(new ClusterSettings(2, 1), nodes, NONE)).isEmpty();
        assertThat(NamedGroups.of(new ClusterSettings(4, 0), nodes, NONE)).isEmpty();
    }

    @Test
    void aNameWithoutANumberDisablesGrouping() {
        node("x-0", "");
        node("other", "");

        assertThat(NamedGroups.of(new ClusterSettings(2, 0), nodes, NONE)).isEmpty();
    }

    private void node(String agent, String zone) {
        int number = nodes.size();
        // Hosts sort in a different order than names.
        String host = "10.0.0." + (100 - number);
        nodes.add(new Node(new NodeId(String.format("%040x", number + 1)), host, 6379, 16379, zone, agent));
    }

    private static List<String> agents(Shard shard) {
        return shard.nodes().map(Node::agent).toList();
    }
}
