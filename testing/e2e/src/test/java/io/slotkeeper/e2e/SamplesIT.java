package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the samples with fewer shards and smaller requests, so that they fit on a test machine. */
class SamplesIT extends KubernetesTest {
    private static final String SMALL_REQUESTS = "resources: {requests: {cpu: 100m, memory: 128Mi}}";

    @Test
    void theCacheRefusesToScaleInWithoutMemory() throws IOException {
        Cluster cache = applySample(
                "cache", "cache", "{shards: 2, redis: {config: {maxmemory: 32mb}, " + SMALL_REQUESTS + "}}");
        cache.awaitSettled();
        // These keys are in the slots 3300 and 15495, so each shard gets 15 MB.
        for (String key : List.of("b", "a")) {
            cache.redisCli(cache.primary(), "-c setrange " + key + " 15000000 x");
        }
        cache.await(
                "the metrics show the memory",
                () -> Pattern.compile("(?m)^slotkeeper_shard_memory_bytes\\S* \\S+E7$")
                                .matcher(cache.api("/metrics"))
                                .results()
                                .count()
                        == 2);
        assertThat(cache.api("/metrics"))
                .contains("slotkeeper_shard_cpu_cores{", "slotkeeper_shard_operations_per_second{");

        namespace.kubectl("scale rdc cache --replicas=1");
        cache.awaitCondition("ScalingBlocked", "True TARGET_OUT_OF_MEMORY");
        assertThat(Commands.json(cache.api("/v1/operations")).path("operations"))
                .isEmpty();

        cache.redisCli(cache.primary(), "-c del a");
        cache.awaitSettled();
        assertThat(cache.status().path("shards")).hasSize(1);
        assertThat(cache.redisCli(cache.primary(), "strlen b")).isEqualTo("15000001");
    }

    @Test
    void theProductionSampleServesEvenWithoutThePrometheusOperator() throws IOException {
        Cluster orders = applySample(
                "production",
                "orders",
                "{shards: 1, redis: {" + SMALL_REQUESTS + "}, coordinators: {" + SMALL_REQUESTS + "}}");
        ClientPod client = new ClientPod(orders);
        client.login("change-me", "");
        orders.awaitCondition("Degraded", "True TypeNotInstalled");
        orders.awaitCondition("Ready", "True");
        orders.awaitCondition("Progressing", "False");

        client.verify(client.write());
        assertThat(orders.condition("PodsColocated")).startsWith("False");
        assertThat(Commands.json(orders.api("/v1/status")).path("nodes").findValuesAsText("zone"))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }
}
