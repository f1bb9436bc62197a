package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CoordinatorCountIT extends KubernetesTest {
    @Test
    void theGroupGrowsAndShrinksWithoutRestartingRedis() {
        cluster.apply(SMALL + ", " + ONE_COORDINATOR);
        ClientPod client = new ClientPod(cluster);
        cluster.awaitSettled();
        Set<String> redis = cluster.uids("redis");

        client.losesNothingDuring(
                "1, 5, 1 and 3 coordinators", () -> List.of(5, 1, 3).forEach(this::resize));
        assertThat(cluster.uids("redis")).isEqualTo(redis);

        // The agents were started when there was only the first coordinator.
        client.losesNothingDuring("switchover without the first coordinator", () -> {
            String primary = cluster.primary();
            namespace.kubectl("delete pvc data-demo-coordinator-0 --wait=false");
            namespace.kubectl("delete pod demo-coordinator-0");
            namespace.kubectl(
                    "exec demo-coordinator-1 -- slotkeeper switchover s1 --coordinator http://demo-stream:8080");
            cluster.await("another pod is the primary", () -> !cluster.primary().equals(primary));
            cluster.awaitSettled();
        });
        assertThat(cluster.voters()).hasSize(3);
    }

    private void resize(int count) {
        cluster.patch("coordinators: {count: " + count + "}");
        cluster.awaitSettled();
        cluster.await(
                "there are " + count + " pods and volumes",
                () -> cluster.pods("coordinator").size() == count
                        && namespace
                                        .list("pvc -l app.kubernetes.io/component=coordinator")
                                        .size()
                                == count);
        assertThat(cluster.voters()).hasSize(count);
    }
}
