package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses CLUSTER NODES replies of Redis 7.0.15 and 6.2.6. */
class ClusterNodesReplyTest {
    private static final String MIGRATING_7 = """
            29c44641dff39ede59ad1a1673b694364b86d6dc 127.0.0.1:26194@36194,node-a.example myself,master - 0 0 1 connected 0-100 200 [5->-b3cb537d7ebee78a79730ce2999ca5562da7e6c6]
            b3cb537d7ebee78a79730ce2999ca5562da7e6c6 127.0.0.1:26195@36195 master - 0 1795311039441 0 connected
            """;
    private static final String IMPORTING_7 = """
            29c44641dff39ede59ad1a1673b694364b86d6dc 127.0.0.1:26194@36194,node-a.example master - 0 1795311039441 1 connected 0-100 200
            b3cb537d7ebee78a79730ce2999ca5562da7e6c6 127.0.0.1:26195@36195 myself,master - 0 0 0 connected [6-<-29c44641dff39ede59ad1a1673b694364b86d6dc]
            """;
    private static final String HANDSHAKE_62 = """
            2674db677f5e029dccbb758d64531f9cad9e21d7 127.0.0.1:26301@36301 handshake - 0 0 0 disconnected
            193b3f140399b86e981003af75a21b70158940a1 :26300@36300 myself,master - 0 0 0 connected 0-100 200
            """;
    private static final String REPLICA_62 = """
            a72dd260067b52263ef543c6852186a6abd2313b 127.0.0.1:26301@36301 myself,slave 193b3f140399b86e981003af75a21b70158940a1 0 0 1 connected
            193b3f140399b86e981003af75a21b70158940a1 127.0.0.1:26300@36300 master,fail? - 1795311045575 1795311048587 1 connected 0-100 200
            """;

    @Test
    void theDigestOfKnownNodesOmitsHandshakes() {
        NodeId primary = new NodeId("193b3f140399b86e981003af75a21b70158940a1");
        NodeId replica = new NodeId("a72dd260067b52263ef543c6852186a6abd2313b");

        assertThat(ClusterNodesReply.parse(HANDSHAKE_62).knownNodesDigest())
                .isEqualTo(ViewDigest.ofNodes(List.of(primary)));
        assertThat(ClusterNodesReply.parse(REPLICA_62).knownNodesDigest())
                .isEqualTo(ViewDigest.ofNodes(List.of(primary, replica)));
    }

    @Test
    void openMigrationsAreNotOwnership() {
        ClusterNodesReply source = ClusterNodesReply.parse(MIGRATING_7);
        ClusterNodesReply target = ClusterNodesReply.parse(IMPORTING_7);
        assertThat(source.myself().slots()).isEqualTo(SlotSet.parse("0-100,200"));
        assertThat(target.myself().slots().isEmpty()).isTrue();
        assertThat(source.digest()).isEqualTo(target.digest()).isNotZero();
        assertThat(source.anomalies().openSlots())
                .containsExactly(new OpenSlotGroup(
                        Direction.MIGRATING,
                        new NodeId("b3cb537d7ebee78a79730ce2999ca5562da7e6c6"),
                        SlotSet.parse("5")));
        assertThat(target.anomalies().openSlots())
                .containsExactly(new OpenSlotGroup(
                        Direction.IMPORTING,
                        new NodeId("29c44641dff39ede59ad1a1673b694364b86d6dc"),
                        SlotSet.parse("6")));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            healthy                       | master       | 0             | connected    | false
            ping in flight                | master       | 1795311045575 | connected    | false
            address refuses connections   | master       | 1795311045575 | disconnected | true
            address drops packets         | master,fail? | 1795311045575 | connected    | true
            the same, and others agree    | master,fail  | 1795311045575 | connected    | true
            back, and still flagged       | master,fail  | 0             | connected    | false
            """)
    void unreachablePeersAreDisconnected(
            String description, String flags, String pingSent, String link, boolean disconnected) {
        String reply = REPLICA_62.replace(
                "master,fail? - 1795311045575 1795311048587 1 connected",
                flags + " - " + pingSent + " 1795311048587 1 " + link);

        assertThat(ClusterNodesReply.parse(reply).anomalies().disconnectedPeers())
                .isEqualTo(disconnected ? List.of(new NodeId("193b3f140399b86e981003af75a21b70158940a1")) : List.of());
    }

    @Test
    void aPeerInHandshakeIsNotDisconnected() {
        assertThat(ClusterNodesReply.parse(HANDSHAKE_62).anomalies()).isEqualTo(TopologyAnomalies.NONE);
    }

    /** Seen on Redis 7.0.15 after all nodes had come back with other addresses. */
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 26300, down, true",
        "127.0.0.9, 26300, down, false",
        "127.0.0.1, 26309, down, true",
        "127.0.0.9, 26300, up, true"
    })
    void aReplicaThatConnectsToItsPrimarysFormerAddressHasNoPrimary(
            String host, int port, String link, boolean follows) {
        ClusterNodesReply nodes = ClusterNodesReply.parse(REPLICA_62);
        InfoReply replication = InfoReply.parse(
                "role:slave\nmaster_host:" + host + "\nmaster_port:" + port + "\nmaster_link_status:" + link + "\n");
        assertThat(nodes.followedPrimary(replication))
                .isEqualTo(follows ? nodes.myself().primary() : Optional.empty());
    }

    @Test
    void readsAddressWithHostname() {
        ClusterNodeLine self = ClusterNodesReply.parse(MIGRATING_7).myself();
        assertThat(self.host()).isEqualTo("127.0.0.1");
        assertThat(self.port()).isEqualTo(26_194);
        assertThat(self.busPort()).isEqualTo(36_194);
        assertThat(self.hostname()).isEqualTo("node-a.example");
        assertThat(self.configEpoch()).isEqualTo(1);
    }

    @Test
    void nodesInHandshakeAreNotKnownYet() {
        ClusterNodesReply reply = ClusterNodesReply.parse(HANDSHAKE_62);
        assertThat(reply.lines()).hasSize(2);
        assertThat(reply.knownNodes()).isEqualTo(1);
        assertThat(reply.myself().host()).isEmpty();
    }

    @Test
    void replicaNamesItsPrimaryAndFailureDoesNotChangeTheDigest() {
        ClusterNodesReply reply = ClusterNodesReply.parse(REPLICA_62);
        NodeId primary = new NodeId("193b3f140399b86e981003af75a21b70158940a1");
        assertThat(reply.myself().primary()).contains(primary);
        assertThat(reply.knownNodes()).isEqualTo(2);
        assertThat(reply.digest())
                .isEqualTo(ClusterNodesReply.parse(REPLICA_62.replace("fail?", "fail"))
                        .digest());
        assertThat(reply.node(primary).orElseThrow().slots().size()).isEqualTo(102);
    }

    @Test
    void readsIpv6AndMissingBusPort() {
        String id = "193b3f140399b86e981003af75a21b70158940a1";
        assertThat(ClusterNodesReply.parse(id + " ::1:7000@17000 myself,master - 0 0 1 connected")
                        .myself()
                        .host())
                .isEqualTo("::1");
        assertThat(ClusterNodesReply.parse(id + " 10.0.0.1:7000 myself,master - 0 0 1 connected 7")
                        .myself()
                        .busPort())
                .isZero();
    }

    @Test
    void rejectsMalformedReplies() {
        assertThatThrownBy(() -> ClusterNodesReply.parse("HTTP/1.1 400 Bad Request"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> ClusterNodesReply.parse("")).hasMessageContaining("has no line with the myself flag");
    }
}
