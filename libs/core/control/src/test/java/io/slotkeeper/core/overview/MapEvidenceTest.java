package io.slotkeeper.core.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The first shard has the primary 1 and the replicas 2 and 3, and the second has 4 and 5. A node is described by a word,
 * such as {@code follows1} for a replica with a link to node 1, or {@code lost1} for one without.
 */
class MapEvidenceTest {
    private static final SlotMap CLUSTER = Samples.formed().map();
    private static final SlotMap GROUPS = SlotMap.of(
            1,
            List.of(
                    new Shard("s1", 1, SlotSet.all(), ShardState.ACTIVE, server(1), List.of(server(2), server(3))),
                    new Shard("s2", 1, SlotSet.all(), ShardState.ACTIVE, server(4), List.of(server(5)))),
            List.of());

    private final MapEvidence evidence = new MapEvidence();
    private long digest = ViewDigest.of(Map.of(
            Samples.id(1), Samples.s1().slots(), Samples.id(4), Samples.s2().slots()));
    private long offset;
    private long now;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            healthy                                    | primary  follows1 follows1 | served
            the primary alone                          | primary  silent   silent   | served
            a long script                              | busy     silent   silent   | served
            a replica restarted without the boot guard | primary  primary  follows1 | served
            only the primary's agent is dead           | silent   follows1 silent   | served
            dead, and no replica was promoted          | gone     lost1    lost1    | served
            dead together with a replica               | silent   lost1    gone     | served
            fenced, and no replica was promoted        | fenced   follows1 follows1 | served
            dead, and a replica restarted fenced       | gone     fenced   lost1    | served
            failover                                   | gone     primary  lost1    | outdated
            failover to a replica that is not heard    | gone     silent   follows2 | outdated
            failover to a replica that the map lacks   | gone     follows9 follows9 | outdated
            switchover                                 | follows2 silent   silent   | outdated
            partitioned and replaced                   | fenced   primary  silent   | outdated
            replaced, and restarted without the guard  | primary  primary  follows2 | outdated
            replaced while a link looks up             | silent   primary  follows1 | outdated
            no heartbeats                              | silent   silent   silent   | unknown
            dead, and a replica is not heard           | gone     lost1    silent   | unknown
            dead, whatever a link says                 | gone     follows1 silent   | unknown
            fenced, and a replica is not heard         | fenced   follows1 silent   | unknown
            hung, and a replica is not heard           | hung     follows1 silent   | unknown
            all dead                                   | gone     gone     gone     | unknown
            """)
    void aGroupIsJudgedByItsOwnNodes(String situation, String nodes, String expected) {
        MapStanding standing = settled(GROUPS, nodes + " primary follows4");

        assertThat(verdict(standing)).isEqualTo(expected);
        assertThat(standing.serves("s2")).isTrue();
        assertThat(standing.acceptsClients()).isTrue();
        assertThat(standing.servesMap()).isEqualTo(!expected.equals("outdated"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one dead shard                     | gone   gone    gone   primary follows4 | true  | served   | true
            one silent shard                   | silent silent  silent primary follows4 | true  | served   | true
            gossip knows another owner         | silent silent  silent primary follows4 | false | outdated | false
            a removed shard                    | reset  reset   reset  primary follows4 | false | outdated | false
            slots move between running shards  | primary silent silent primary follows4 | false | served   | true
            failover that gossip has not seen  | gone   primary lost1  primary follows4 | true  | outdated | false
            a fenced primary is no witness     | silent silent  silent fenced  silent   | true  | unknown  | false
            """)
    void aClusterAlsoUsesGossip(String situation, String nodes, boolean sameOwners, String expected, boolean served) {
        digest = sameOwners ? digest : 1;

        MapStanding standing = settled(CLUSTER, nodes);

        assertThat(verdict(standing)).isEqualTo(expected);
        assertThat(standing.servesMap()).isEqualTo(served);
        assertThat(standing.acceptsClients()).isEqualTo(served);
    }

    @Test
    void lateHeartbeatsWithholdNothing() {
        assertThat(judge(GROUPS, "silent silent silent silent silent")).isEqualTo(MapStanding.SERVED);
        now += MapEvidence.GRACE_MILLIS - 1;
        judge(GROUPS, "primary silent silent silent silent");
        now++;

        assertThat(judge(GROUPS, "silent silent silent silent silent").withheld())
                .containsExactly("s2");
    }

    @Test
    void aContradictionCountsAtOnceAndOutlastsSilence() {
        assertThat(verdict(judge(GROUPS, "gone primary lost1 primary silent"))).isEqualTo("outdated");
        assertThat(verdict(judge(GROUPS, "silent silent silent primary silent")))
                .isEqualTo("outdated");
        assertThat(verdict(judge(GROUPS, "primary follows1 silent primary silent")))
                .isEqualTo("served");
    }

    @Test
    void aLinkCountsOnlyWhileDataArrives() {
        String nodes = "silent follows1 silent primary silent";
        for (int ping = 0; ping < 5; ping++) {
            offset += ReportedNodeState.PING_BYTES;
            assertThat(verdict(settled(GROUPS, nodes))).isEqualTo("served");
            now += MapEvidence.REPLICATION_SILENCE_MILLIS;
        }

        assertThat(verdict(settled(GROUPS, nodes))).isEqualTo("unknown");
    }

    @Test
    void withoutAnyEvidenceOrMapNoClientIsAccepted() {
        assertThat(settled(GROUPS, "silent silent silent silent silent"))
                .isEqualTo(new MapStanding(Set.of(), Set.of("s1", "s2"), false, false));
        assertThat(judge(SlotMap.empty(), "primary").acceptsClients()).isFalse();
        assertThat(judge(SlotMap.empty(), "primary").serves("s1")).isFalse();
    }

    private static String verdict(MapStanding standing) {
        return standing.serves("s1") ? "served" : standing.outdated().contains("s1") ? "outdated" : "unknown";
    }

    private MapStanding settled(SlotMap map, String nodes) {
        judge(map, nodes);
        now += MapEvidence.GRACE_MILLIS;
        return judge(map, nodes);
    }

    private MapStanding judge(SlotMap map, String nodes) {
        String[] words = nodes.split(" +", -1);
        return evidence.judge(
                map,
                IntStream.range(0, words.length)
                        .mapToObj(i -> status(Samples.node(i + 1), words[i]))
                        .toList(),
                now);
    }

    private static Node server(int number) {
        return new Node(Samples.id(number), "10.0.0." + number, 6379, 0, "", "a" + number);
    }

    /** A node that is not running keeps its last report, which is that of a writable primary. */
    private NodeStatus status(Node node, String word) {
        ProcessState process = switch (word) {
            case "gone" -> ProcessState.GONE;
            case "busy" -> ProcessState.BUSY;
            case "hung" -> ProcessState.HUNG;
            default -> ProcessState.UP;
        };
        boolean replica = word.matches(".*\\d");
        ReportedNodeState state = new ReportedNodeState(
                node.id(),
                "run",
                "7.0.15",
                replica ? NodeRole.REPLICA : NodeRole.PRIMARY,
                replica ? Optional.of(Samples.id(word.charAt(word.length() - 1) - '0')) : Optional.empty(),
                "history",
                offset,
                word.startsWith("follows"),
                replica,
                0,
                0,
                replica || word.equals("reset") ? SlotSet.empty() : SlotSet.all(),
                digest,
                0,
                TopologyAnomalies.NONE,
                true,
                word.equals("fenced"),
                false,
                true,
                NodeConfig.DEFAULTS,
                ReplicaRequirement.NONE,
                ResumePoint.UNKNOWN);
        return new NodeStatus(
                node.agent(),
                Optional.of(node),
                Optional.empty(),
                "",
                process,
                !word.equals("silent"),
                0,
                NodeProblem.NONE,
                Optional.of(state),
                0,
                false,
                "",
                Optional.empty(),
                NodeCondition.DEFAULT_PRIORITY,
                false,
                Optional.empty());
    }
}
