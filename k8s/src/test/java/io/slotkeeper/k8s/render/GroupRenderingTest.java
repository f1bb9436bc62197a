package io.slotkeeper.k8s.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.api.RedisResource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupRenderingTest {
    private static final String EVERYTHING = """
            storage: {size: 1Gi}
            auth: {secretName: pw}
            tls: {secretName: tls}
            backup: {schedule: '@daily', volumeClaim: backups}
            monitoring: {serviceMonitor: true, dashboard: true}
            """;

    @Test
    void serversRunWithoutClusterModeAndWithTheBootGuard() {
        RenderRequest request = request(Clusters.group("demo", EVERYTHING + "masterName: jobs\nreplicas: 2"));
        ConfigMap files = new RedisPods(request).configuration();
        assertThat(files.getData().get("redis.conf").lines().filter(line -> line.contains("cluster")))
                .containsExactly("cluster-enabled no");

        PodSpec pod =
                new RedisPods(request).render(0, 3).getSpec().getTemplate().getSpec();
        assertThat(pod.getContainers().get(0).getEnv())
                .contains(Pods.env("BOOT_GUARD", "yes"), Pods.env("BOOT_PARKED", "yes"));
        assertThat(pod.getInitContainers().get(0).getArgs())
                .contains("--group=jobs", "--announce=$(POD_IP):6379", "--redis=127.0.0.1:6379");
        assertThat(new CoordinatorPods(request).configuration().getData().get("coordinator.yaml"))
                .startsWith("shards: 1\nreplicas: 2\n");
    }

    @ParameterizedTest
    @CsvSource({"agent:0.4.0, false", "registry:5000/agent:v0.4.1, false", "agent:0.5.0, true", "agent:0.10.0, true"})
    void serversStartParkedOnlyBesideAnAgentThatCanUnparkThem(String image, boolean parked) {
        RenderRequest request = request(Clusters.group("demo", "agent: {image: '" + image + "'}"));
        PodSpec pod =
                new RedisPods(request).render(0, 3).getSpec().getTemplate().getSpec();

        assertThat(pod.getContainers().get(0).getEnv().contains(Pods.env("BOOT_PARKED", "yes")))
                .isEqualTo(parked);
    }

    @Test
    void aGroupSharesNoNameLabelOrBackupDirectoryWithAClusterOfTheSameName() {
        List<HasMetadata> group = Rendering.of(request(Clusters.group("demo", EVERYTHING)));
        List<HasMetadata> cluster = Rendering.of(request(Clusters.of("demo", EVERYTHING)));

        assertThat(names(group)).doesNotContainAnyElementsOf(names(cluster));
        assertThat(Serialization.asJson(group))
                .contains("--to=/backups/demo-group")
                .doesNotContain(ResourceNames.CLUSTER, "demo-api");
        assertThat(Serialization.asJson(cluster)).doesNotContain(ResourceNames.GROUP);
    }

    /** Volumes outlive their resource, so no check of the owner could prevent this. */
    @Test
    void noClusterHasTheClaimsOfAGroup() {
        assertThat(claims(Clusters.group("demo", EVERYTHING)))
                .containsExactly("store-demo-group-coordinator", "store-demo-group");
        assertThat(claims(Clusters.of("demo-group", EVERYTHING)))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("data-"));
    }

    private static List<String> names(List<HasMetadata> resources) {
        return resources.stream()
                .map(each -> each.getKind() + "/" + each.getMetadata().getName())
                .toList();
    }

    private static Stream<String> claims(RedisResource resource) {
        return Rendering.of(request(resource)).stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .flatMap(set -> set.getSpec().getVolumeClaimTemplates().stream()
                        .map(claim -> claim.getMetadata().getName() + "-"
                                + set.getMetadata().getName()));
    }

    private static RenderRequest request(RedisResource resource) {
        return RenderRequest.ofSpec(resource, Images.ofRelease("1.2.3"), "");
    }
}
