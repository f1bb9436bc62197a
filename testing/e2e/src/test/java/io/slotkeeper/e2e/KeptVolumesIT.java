package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeptVolumesIT extends KubernetesTest {
    private static final String LEASE = "failover: {leaseMillis: 3000}";

    @Test
    void aClusterThatIsCreatedAgainWithAnotherSpecKeepsItsKeys() {
        namespace.secret("old-password", Map.of("password", "old"));
        cluster.apply("shards: 2, replicasPerShard: 0, storage: {size: 1Gi}, " + LEASE
                + ", users: [{name: old, rules: '+get', secretName: old-password}]");
        ClientPod client = new ClientPod(cluster);
        cluster.awaitSettled();
        cluster.patch("redis: {config: {maxmemory: 100mb}}");
        cluster.awaitSettled();
        History written = client.write();
        cluster.delete();

        cluster.apply("shards: 2, " + LEASE);
        cluster.awaitCondition("Degraded", "True KeptVolumesDiffer: .*spec.storage");
        cluster.delete();

        cluster.apply("shards: 1, storage: {size: 4Gi}, redis: {config: {maxmemory: 200mb}}, " + LEASE + ", "
                + ONE_COORDINATOR);
        cluster.awaitSettled();

        client.verify(written);
        assertThat(cluster.voters()).containsExactly("demo-coordinator-0");
        assertThat(cluster.status().path("shards")).hasSize(1);
        assertThat(namespace
                        .get("pvc data-demo-shard-0-0")
                        .at("/spec/resources/requests/storage")
                        .asText())
                .isEqualTo("4Gi");
        assertThat(cluster.redisCli("demo-shard-0-0", "config get maxmemory")).endsWith(Long.toString(200L << 20));
        assertThat(cluster.redisCli("demo-shard-0-0", "acl users")).isEqualTo("default");
    }
}
