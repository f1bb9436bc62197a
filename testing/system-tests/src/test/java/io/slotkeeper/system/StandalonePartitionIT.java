package io.slotkeeper.system;

import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.testkit.net.TestNetwork;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Partitions the primary of a group without cluster mode. Such a primary never stops by itself, so only its agent's
 * fence prevents split-brain. The release tier runs all of {@link NetworkCutIT} in this mode; see {@link SharedHosts}.
 */
@Tag("faults")
@ExtendWith(PrintLogs.class)
class StandalonePartitionIT implements PrintLogs.Source {
    private SystemCluster cluster;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aPartitionedPrimaryIsFencedBeforeItsSuccessorAcceptsAWrite() {
        assumeThat(TestNetwork.missing()).as("test networks").isEmpty();
        HostLayout hosts = HostLayout.on(TestNetwork.create(List.of("c1", "a1", "a2")));
        cluster = SystemCluster.start(
                SystemOptions.ofGroups("standalone-hosts", List.of("s1"), 1).withHostLayout(hosts));

        NetworkCutIT.assertReplacedAfter(cluster, (network, host) -> network.cut(host));
    }
}
