package io.slotkeeper.k8s.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.render.Rendering.InvalidSpecException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodTemplatesTest {
    @Test
    void aTemplateAddsToTheRenderedPod() {
        PodTemplateSpec template = redis("""
                {metadata: {labels: {team: shop}, annotations: {owner: shop}}, spec: {
                  priorityClassName: databases, serviceAccountName: own, terminationGracePeriodSeconds: 600,
                  topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname, maxSkew: 2}],
                  affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]}},
                  initContainers: [{name: agent, env: [{name: SLOTKEEPER_PRIORITY, value: '5'}]}],
                  containers: [{name: logs, image: logs}, {name: redis, volumeMounts: [{name: extra, mountPath: /database}]}],
                  volumes: [{name: extra, emptyDir: {}}]}}""");

        PodSpec pod = template.getSpec();
        assertThat(template.getMetadata().getLabels()).containsKeys("team", ResourceNames.CLUSTER);
        assertThat(template.getMetadata().getAnnotations()).containsKeys("owner", ResourceNames.RENDERED);
        assertThat(List.of(pod.getPriorityClassName(), pod.getServiceAccountName()))
                .containsExactly("databases", "own");
        assertThat(pod.getTopologySpreadConstraints()).extracting("maxSkew").containsExactly(1, 2);
        assertThat(pod.getAffinity().getPodAntiAffinity().getPreferredDuringSchedulingIgnoredDuringExecution())
                .hasSize(2);
        assertThat(pod.getInitContainers().get(0).getEnv())
                .extracting("name")
                .contains("POD_IP", "SLOTKEEPER_PRIORITY");
        assertThat(pod.getContainers()).extracting(Container::getName).containsExactly("redis", "logs");
        assertThat(pod.getContainers().get(0).getVolumeMounts())
                .extracting("mountPath")
                .contains("/data", "/database");
        assertThat(pod.getContainers().get(1).getSecurityContext().getAllowPrivilegeEscalation())
                .isFalse();
    }

    @Test
    void onlyATemplateWithContentMakesThePodsOutdated() {
        assertThat(digest("{}")).isEqualTo(digest("null")).isNotEqualTo(digest("{metadata: {labels: {team: shop}}}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{spec: {shareProcessNamespace: false}}                                  | spec.shareProcessNamespace: Slotkeeper sets it",
                "{spec: {hostNetwork: true}}                                             | its own address",
                "{spec: {terminationGracePeriodSeconds: 5}}                              | up to 120 s",
                "{spec: {securityContext: {runAsUser: 1}}}                               | spec.podSecurityContext",
                "{spec: {containers: [{name: redis, livenessProbe: {periodSeconds: 1}}]}} | containers[redis].livenessProbe",
                "{spec: {containers: [{name: redis, args: [--port, '1']}]}}              | containers[redis].args",
                "{spec: {containers: [{name: redis, resources: {limits: {cpu: 1}}}]}}    | their own fields",
                "{spec: {containers: [{name: redis, env: [{name: BOOT_GUARD, value: 'no'}]}]}} | env[BOOT_GUARD]",
                "{spec: {containers: [{name: redis, volumeMounts: [{name: tmp, mountPath: /data/appendonlydir}]}]}} | would hide",
                "{spec: {containers: [{name: agent}]}}                                   | none of Slotkeeper's containers [redis]",
                "{spec: {initContainers: [{name: agent, securityContext: {runAsUser: 1}}]}} | initContainers[agent].securityContext",
                "{spec: {volumes: [{name: data, emptyDir: {}}]}}                         | volumes[data]",
                "{metadata: {labels: {slotkeeper.io/joining: 'false'}}}                  | slotkeeper.io/joining",
                "{labels: {team: shop}}                                                  | only metadata and spec",
                "{spec: {containers: redis}}                                             | is not a pod template"
            })
    void anUnsafeTemplateIsRefusedWithTheReason(String template, String reason) {
        assertThatThrownBy(() -> redis(template))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageStartingWith("redis.podTemplate")
                .hasMessageContaining(reason);
    }

    private static String digest(String template) {
        return redis(template).getMetadata().getAnnotations().get(ResourceNames.RENDERED);
    }

    private static PodTemplateSpec redis(String template) {
        RedisCluster cluster = Clusters.of("demo", "storage: {size: 1Gi}\nredis: {podTemplate: " + template + "}");
        return new RedisPods(RenderRequest.ofSpec(cluster, Images.ofRelease("1.2.3"), ""))
                .render(0, 2)
                .getSpec()
                .getTemplate();
    }
}
