package io.slotkeeper.agent.driver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.driver.cluster.ClusterProbe.PrimaryAddressTracker;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.core.map.NodeId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a replica's primary is determined from the addresses in CLUSTER NODES and INFO. */
class PrimaryAddressTrackerTest {
    private static final String PRIMARY = "a".repeat(40);

    private final PrimaryAddressTracker tracker = new PrimaryAddressTracker();

    /**
     * CLUSTER NODES lists the port that matches the connection type, or 0 over a Unix socket. Replication may use the
     * TLS port.
     */
    @ParameterizedTest
    @CsvSource({"0, 21651", "21501, 21601", "21651, 21651"})
    void aNodeWithTwoPortsIsOneNode(int listedPort, int replicationPort) {
        assertThat(followedPrimary(listedPort, replicationPort, "down"))
                .as("nothing is known yet")
                .isPresent();
        assertThat(followedPrimary(listedPort, replicationPort, "up")).isPresent();
        assertThat(followedPrimary(listedPort, replicationPort, "down")).isPresent();
    }

    @Test
    void aReplicaThatConnectsToItsPrimarysFormerPortHasNoPrimary() {
        assertThat(followedPrimary(21501, 21601, "up")).isPresent();
        assertThat(followedPrimary(21502, 21601, "down")).isEmpty();
        assertThat(followedPrimary(21502, 21602, "up")).isPresent();
    }

    private Optional<NodeId> followedPrimary(int listedPort, int replicationPort, String link) {
        ClusterNodesReply nodes = ClusterNodesReply.parse(PRIMARY + " 127.0.0.1:" + listedPort
                + "@31651 master,nofailover - 0 0 1 connected 0-16383\n" + "b".repeat(40) + " 127.0.0.1:" + listedPort
                + "@31652 myself,slave,nofailover " + PRIMARY + " 0 0 1 connected\n");
        return tracker.followedPrimary(
                nodes,
                InfoReply.parse("role:slave\nmaster_host:127.0.0.1\nmaster_port:" + replicationPort
                        + "\nmaster_link_status:" + link + "\n"),
                false);
    }
}
