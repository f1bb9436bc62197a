package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A user who creates a cluster with a mistake corrects the resource and nothing else, even outside the maintenance windows. */
class MistakesIT extends KubernetesTest {
    @Test
    void theStatusNamesEachMistakeAndTheCorrectedClusterServes() {
        LocalTime inHalfADay = LocalTime.now(ZoneOffset.UTC).plusHours(12).truncatedTo(ChronoUnit.MINUTES);
        String common = SMALL + ", maintenanceWindows: [{start: '" + inHalfADay + "', minutes: 1}], ";
        namespace.secret("demo-api", Map.of("key", "of an application"));
        String badSetting = ", redis: {config: {maxmemory: plenty}}";
        cluster.apply(common + "coordinators: {count: 3, image: 'no-such-image:1'}" + badSetting);
        cluster.awaitCondition("Degraded", "True NameTaken: the Secret demo-api");

        namespace.kubectl("delete secret demo-api");
        cluster.awaitCondition("Progressing", "True .*(ImagePullBackOff|ErrImagePull)");

        cluster.apply(common + ONE_COORDINATOR + badSetting);
        cluster.awaitCondition("Progressing", "True .*CrashLoopBackOff, argument must be a memory value");

        cluster.apply(common + ONE_COORDINATOR);
        cluster.awaitSettled();
        assertThat(cluster.redisCli(cluster.primary(), "set a 1")).isEqualTo("OK");
        assertThat(
                        namespace.kubectl(
                                "exec demo-shard-0-0 -c agent -- find /opt /var -size +100k -name *redis-server* -o -name embedded-redis*"))
                .as("servers in the agent's image")
                .isEmpty();
    }
}
