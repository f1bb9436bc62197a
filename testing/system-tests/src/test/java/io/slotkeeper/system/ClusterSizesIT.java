package io.slotkeeper.system;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forms clusters of further sizes. The other tests cover 1x1, 1x2, 2x1 and 3x1 (shards x replicas). */
class ClusterSizesIT {
    @ParameterizedTest(name = "{0} shards with {1} replicas")
    @CsvSource({"1, 0", "5, 1"})
    void theClusterFormsServesAndPassesTheRedisCliCheck(int shards, int replicas) {
        // Ten agents share one cold JVM, so on a busy machine their first lease renewals take seconds.
        SystemOptions options = SystemOptions.of("shape-" + shards + "x" + replicas, shards, replicas)
                .inOneJvm()
                .withCoordinatorFlags("--lease=10s");
        try (SystemCluster cluster = SystemCluster.start(options)) {
            ClusterChecks.assertServes(cluster, shards, replicas);
        }
    }
}
