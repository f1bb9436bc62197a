package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pod templates, metadata, the exporter and modules. */
class TemplatesIT extends KubernetesTest {
    @Test
    void additionsReachThePodsAndChangeWithoutLoss() throws IOException {
        namespace.apply(
                "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: databases}, value: 1}");
        namespace.secret("password", Map.of("password", "secret"));
        Cluster group = applySample("platform", "sessions", "{" + SMALL_SAMPLE + ", auth: {secretName: password}}");
        ClientPod client = new ClientPod(group);
        client.login("secret", "");
        group.awaitSettled();

        for (String kind : List.of("pods", "services", "pvc")) {
            assertThat(namespace.list(kind + " -l team=shop").keySet())
                    .isNotEmpty()
                    .isEqualTo(namespace.list(kind + " -l slotkeeper.io/group").keySet());
        }
        assertThat(group.pods("redis")
                        .get("sessions-group-0")
                        .at("/spec/priority")
                        .asInt())
                .isOne();
        assertThat(namespace.kubectl("exec sessions-group-0 -c redis -- env")).contains("TZ=UTC");
        assertThat(namespace.metrics("sessions-group-0", 9121)).contains("\nredis_up 1");
        assertThat(Commands.json(group.api("/v1/status")).path("clusterName").asText())
                .isEqualTo("sessions-group");

        Set<String> before = group.uids("redis");
        group.patch("redis: {podTemplate: {spec: {shareProcessNamespace: false}}}");
        group.awaitCondition("Degraded", "True InvalidSpec: redis.podTemplate: remove spec.shareProcessNamespace");
        assertThat(group.uids("redis")).isEqualTo(before);

        client.losesNothingDuring("a new pod template", () -> {
            group.patch(
                    "redis: {podTemplate: {metadata: {labels: {team: search}}, spec: {shareProcessNamespace: null}}},"
                            + " volumeClaimMetadata: {labels: {team: null, owner: search}}");
            group.awaitReplaced(before);
        });
        assertThat(namespace.list("pods -l team=search")).hasSize(2);
        assertThat(namespace.list("pvc -l owner=search,!team")).hasSize(3);
    }

    @Test
    void bundledModulesLoadAndTheExporterUsesTls(@TempDir Path directory) throws IOException {
        Certificates certificates = Certificates.in(directory);
        namespace.secret(
                "tls",
                Map.of(
                        "tls.crt", Files.readString(certificates.certificate()),
                        "tls.key", Files.readString(certificates.key()),
                        "ca.crt", Files.readString(certificates.authority())));
        Cluster group = applySample(
                "modules",
                "documents",
                "{" + SMALL_SAMPLE + ", tls: {secretName: tls}, monitoring: {exporter: {}}," + " redis: {image: '"
                        + Environment.moduleImage() + "'}}");
        group.awaitSettled();

        assertThat(group.pods("redis").keySet()).hasSize(2).allSatisfy(pod -> {
            assertThat(group.redisCli(pod, "--tls --cacert /etc/slotkeeper/tls/ca.crt hello.world"))
                    .isEqualTo("hello");
            assertThat(namespace.metrics(pod, 9121)).contains("\nredis_up 1");
        });
    }
}
