package io.slotkeeper.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.observation.Introductions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forms clusters of further sizes. The other tests cover 1x1, 1x2, 2x1 and 3x1 (shards x replicas). */
@Tag("long")
class ClusterSizesIT {
    private static final String LARGE = "slotkeeper.large-cluster";

    @ParameterizedTest(name = "{0} shards with {1} replicas")
    @CsvSource({"1, 0", "5, 1"})
    void theClusterFormsServesAndPassesTheRedisCliCheck(int shards, int replicas) {
        assertForms(shards, replicas);
    }

    /** No node is introduced to all others here, so the nodes must learn of the rest by gossip. */
    @Test
    void aClusterFormsWithMoreNodesThanEachOneMeets() {
        assumeTrue(
                Boolean.getBoolean(LARGE),
                "40 servers and agents need two cores to themselves; run this test alone, with -D" + LARGE + "=true");
        assertForms(Introductions.MAX_PEERS_WHILE_FORMING / 2 + 4, 1);
    }

    private static void assertForms(int shards, int replicas) {
        // The agents share one cold JVM, so on a busy machine their first lease renewals take seconds.
        SystemOptions options = SystemOptions.of("shape-" + shards + "x" + replicas, shards, replicas)
                .inOneJvm()
                .withCoordinatorFlags("--lease=10s");
        try (SystemCluster cluster = SystemCluster.start(options)) {
            ClusterChecks.assertServes(cluster, shards, replicas);
        }
    }
}
