package io.slotkeeper.k8s.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.api.RedisResource;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverFlagsTest {
    @Test
    void clustersAndGroupsPassTheirFailoverSettingsToTheCoordinators() {
        String spec =
                "failover: {writeSafety: Confirmed, uncleanRecovery: true, preferredZone: eu-1a, failbackAfterSeconds: 300}";
        for (RedisResource resource : List.<RedisResource>of(Clusters.of("demo", spec), Clusters.group("demo", spec))) {
            assertThat(arguments(resource))
                    .contains(
                            "--write-safety=confirmed",
                            "--unclean-recovery=true",
                            "--preferred-zone=eu-1a",
                            "--failback-after=300s");
        }
    }

    @Test
    void theDefaultsAddNoFlagThatAnEarlierReleaseWouldRefuse() {
        assertThat(arguments(Clusters.of("demo", "shards: 3"))).last().isEqualTo("--write-safety=lease");
    }

    private static List<String> arguments(RedisResource resource) {
        return new CoordinatorPods(RenderRequest.ofSpec(resource, Images.ofRelease("1.2.3"), ""))
                .render()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getArgs();
    }
}
