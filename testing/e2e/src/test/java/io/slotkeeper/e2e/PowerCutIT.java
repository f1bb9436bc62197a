package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import java.util.List;
import org.junit.jupiter.api.Test;

class PowerCutIT extends KubernetesTest {
    @Test
    void clustersRecoverByThemselvesAfterAllNodesLostPower() {
        String power = Environment.power();
        Cluster cache = new Cluster(namespace, "cache");
        cluster.apply("shards: 2, storage: {size: 1Gi}, failover: {leaseMillis: 3000}");
        cache.apply("shards: 1, failover: {leaseMillis: 3000}, " + ONE_COORDINATOR);
        ClientPod client = new ClientPod(cluster);
        cluster.awaitSettled();
        cache.awaitSettled();
        History written = client.write();
        assertThat(cache.redisCli(cache.primary(), "set before 1")).isEqualTo("OK");

        String nodes = String.join(" ", nodes());
        Commands.run(power + " off " + nodes);
        Commands.run(power + " on " + nodes);

        for (Cluster each : List.of(cluster, cache)) {
            each.await(
                    "the servers have restarted",
                    () -> each.pods("redis").values().stream()
                            .map(pod -> pod.at("/status/containerStatuses/0"))
                            .allMatch(redis -> redis.path("restartCount").asInt() > 0
                                    && redis.path("ready").asBoolean()));
            each.await(
                    "the operator has seen the new leader",
                    () -> each.condition("Ready").startsWith("True")
                            && each.status()
                                    .path("mapVersion")
                                    .equals(Commands.json(each.api("/v1/status"))
                                            .path("version")));
            each.awaitSettled();
        }
        client.start();
        client.verify(History.of(List.of(written, client.write())));
        assertThat(cache.redisCli(cache.primary(), "set after 1")).isEqualTo("OK");
    }
}
