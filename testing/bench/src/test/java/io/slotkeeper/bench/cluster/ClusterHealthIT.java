package io.slotkeeper.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ClusterHealthIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Benchmarks ask a primary for its replicas. A client that gets an empty list waits forever for the killed primary.
     */
    @Test
    void aPairFormedDuringItsHandshakeIsHealthyOnlyOnceThePrimaryListsItsReplica() {
        try (LocalRedisGroup group = LocalRedisGroup.start(2);
                RedisProbe primary = new RedisProbe(group.addresses().get(0));
                RedisProbe replica = new RedisProbe(group.addresses().get(1))) {
            String id = primary.nodeId();
            primary.command(Stream.concat(
                            Stream.of("CLUSTER", "ADDSLOTS"),
                            IntStream.range(0, NativeCluster.SLOTS).mapToObj(Integer::toString))
                    .toArray(String[]::new));
            primary.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
            await(() -> primary.clusterInfo("cluster_state").equals("ok"));

            replica.command(
                    "CLUSTER",
                    "MEET",
                    "127.0.0.1",
                    Integer.toString(group.server(0).port()));
            await(() ->
                    replica.clusterNodes().stream().anyMatch(node -> node.id().equals(id)));
            replica.command("CLUSTER", "REPLICATE", id);
            Polls.until(new ClusterHealth(group.addresses(), 1)::findProblem, "the pair", TIMEOUT);

            assertThat(primary.clusterNodes()).map(ListedNode::primaryId).contains(Optional.of(id));
        }
    }

    /** Polls every millisecond, because the handshake completes within 100 ms. */
    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }
}
