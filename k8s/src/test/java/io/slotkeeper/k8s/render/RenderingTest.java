package io.slotkeeper.k8s.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.api.RedisCluster;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RenderingTest {
    private static final Images IMAGES = Images.ofRelease("1.2.3");

    @Test
    void aClusterBecomesTheseResources() {
        assertThat(render(Clusters.named("demo")))
                .extracting(r -> r.getKind() + " " + r.getMetadata().getName())
                .containsExactly(
                        "ServiceAccount demo-pods",
                        "ConfigMap demo-nodes",
                        "PodDisruptionBudget demo-nodes",
                        "Service demo",
                        "Service demo-nodes",
                        "Service demo-coordinator",
                        "Service demo-stream",
                        "NetworkPolicy demo-nodes",
                        "NetworkPolicy demo-coordinator",
                        "ConfigMap demo-coordinator",
                        "PodDisruptionBudget demo-coordinator",
                        "StatefulSet demo-coordinator",
                        "PodDisruptionBudget demo-shard-0",
                        "StatefulSet demo-shard-0",
                        "PodDisruptionBudget demo-shard-1",
                        "StatefulSet demo-shard-1",
                        "PodDisruptionBudget demo-shard-2",
                        "StatefulSet demo-shard-2");
    }

    @Test
    void optionalResourcesAreRenderedOnlyOnRequest() {
        RedisCluster cluster = Clusters.of("demo", """
                monitoring: {serviceMonitor: true, dashboard: true}
                network: {policies: false}
                """);
        assertThat(render(cluster))
                .extracting(r -> r.getKind() + " " + r.getMetadata().getName())
                .contains("ServiceMonitor demo", "ConfigMap demo-dashboard")
                .noneMatch(name -> name.startsWith("NetworkPolicy"));
    }

    @Test
    void backupsToS3ReferToTheSecretAndNeedNoClaim() {
        PodSpec pod = backupPod("{bucket: abc, prefix: redis/prod, endpoint: 'https://s3:9000', region: eu,"
                + " secretName: keys, caSecretName: ca}");
        Container container = pod.getContainers().get(0);
        assertThat(container.getArgs()).startsWith("backup", "--to=s3://abc/redis/prod/ns/demo", "--keep=7");
        assertThat(container.getEnv())
                .extracting(variable -> variable.getName() + "="
                        + (variable.getValueFrom() == null
                                ? variable.getValue()
                                : variable.getValueFrom().getSecretKeyRef().getName()))
                .contains(
                        "AWS_ENDPOINT_URL=https://s3:9000",
                        "AWS_REGION=eu",
                        "AWS_CA_BUNDLE=/etc/slotkeeper/s3-ca/ca.crt",
                        "AWS_ACCESS_KEY_ID=keys",
                        "AWS_SECRET_ACCESS_KEY=keys");
        assertThat(pod.getVolumes()).extracting("name").containsExactlyInAnyOrder("s3-ca", "tmp", "api");
        assertThat(container.getVolumeMounts()).extracting("name").containsExactlyInAnyOrder("s3-ca", "tmp", "api");
        assertThat(pod.getServiceAccountName()).isEqualTo("demo-pods");
    }

    @Test
    void backupsToS3CanUseTheIdentityOfAServiceAccount() {
        PodSpec pod = backupPod("{bucket: abc, serviceAccountName: writer}");
        assertThat(pod.getServiceAccountName()).isEqualTo("writer");
        assertThat(pod.getContainers().get(0).getArgs()).contains("--to=s3://abc/ns/demo");
        assertThat(pod.getContainers().get(0).getEnv())
                .noneMatch(variable -> variable.getName().startsWith("AWS_"));
    }

    private static PodSpec backupPod(String s3) {
        CronJob job = ofType(Clusters.of("demo", "backup: {schedule: '@daily', s3: " + s3 + "}"), CronJob.class)
                .get(0);
        return job.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
    }

    @Test
    void backupJobsRunTheStandardBackupCommand() {
        CronJob job = ofType(Clusters.of("demo", """
                        backup: {schedule: '15 2 * * *', volumeClaim: backups, throttle: 50M}
                        auth: {secretName: pw}
                        tls: {secretName: tls}
                        """), CronJob.class).get(0);
        assertThat(job.getSpec().getSchedule()).isEqualTo("15 2 * * *");
        PodSpec pod = job.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
        Container container = pod.getContainers().get(0);
        assertThat(container.getArgs())
                .startsWith("backup", "--to=/backups/demo", "--keep=7", "--throttle=50M")
                .contains("--redis-password-file=/etc/slotkeeper/auth/password", "--redis-tls");
        assertThat(pod.getVolumes())
                .extracting(volume -> volume.getName())
                .containsExactlyInAnyOrderElementsOf(container.getVolumeMounts().stream()
                        .map(mount -> mount.getName())
                        .toList());
        assertThat(job.getSpec()
                        .getJobTemplate()
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getLabels())
                .as("the pod is not selected by a Service, a disruption budget or a shard")
                .containsEntry(ResourceNames.COMPONENT, "backup");
    }

    @Test
    void theSameSpecGivesTheSameResources() {
        RedisCluster cluster = Clusters.of("demo", "redis: {config: {maxmemory: 1gb, timeout: '0'}}");
        assertThat(Serialization.asYaml(render(cluster)))
                .isEqualTo(Serialization.asYaml(
                        render(Clusters.of("demo", "redis: {config: {timeout: '0', maxmemory: 1gb}}"))));
    }

    @Test
    void everythingIsOwnedByTheClusterAndLabelled() {
        assertThat(render(Clusters.named("demo"))).allSatisfy(resource -> {
            assertThat(resource.getMetadata().getNamespace()).isEqualTo("ns");
            assertThat(resource.getMetadata().getLabels()).containsEntry(ResourceNames.CLUSTER, "demo");
            assertThat(resource.getMetadata().getAnnotations()).containsKey(ResourceNames.RENDERED);
            assertThat(resource.getMetadata().getOwnerReferences())
                    .singleElement()
                    .satisfies(owner -> assertThat(owner.getUid()).isEqualTo(Clusters.UID));
        });
    }

    /** Checks the "restricted" Pod Security Standard, and a read-only root file system. */
    @Test
    void podsMeetTheRestrictedStandard() {
        RedisCluster cluster = Clusters.of("demo", "auth: {secretName: pw}\nstorage: {size: 1Gi}");
        assertThat(pods(cluster)).hasSize(4).allSatisfy(pod -> {
            assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
            assertThat(pod.getSecurityContext().getRunAsUser()).isPositive();
            assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
            assertThat(pod.getAutomountServiceAccountToken()).isFalse();
            assertThat(pod.getHostNetwork()).isNull();
            assertThat(pod.getHostPID()).isNull();
            assertThat(pod.getVolumes()).noneMatch(volume -> volume.getHostPath() != null);
            assertThat(containers(pod)).allSatisfy(container -> {
                assertThat(container.getSecurityContext().getAllowPrivilegeEscalation())
                        .isFalse();
                assertThat(container.getSecurityContext().getReadOnlyRootFilesystem())
                        .isTrue();
                assertThat(container.getSecurityContext().getCapabilities().getDrop())
                        .containsExactly("ALL");
                assertThat(container.getPorts()).noneMatch(port -> port.getHostPort() != null);
            });
        });
    }

    @Test
    void slotkeeperImagesArePulledOnlyIfNotPresent() {
        assertThat(pods(Clusters.named("demo")))
                .flatExtracting(RenderingTest::containers)
                .filteredOn(container -> !container.getName().equals("redis"))
                .hasSize(4)
                .allSatisfy(
                        container -> assertThat(container.getImagePullPolicy()).isEqualTo("IfNotPresent"));
    }

    @Test
    void allPodsUseTheImagePullSecrets() {
        assertThat(pods(Clusters.of("demo", "imagePullSecrets: [{name: registry}]")))
                .allSatisfy(pod ->
                        assertThat(pod.getImagePullSecrets()).extracting("name").containsExactly("registry"));
    }

    @Test
    void aPodIsDrainedBeforeItTerminates() {
        StatefulSet set = shard(Clusters.named("demo"), 0);
        PodSpec pod = set.getSpec().getTemplate().getSpec();
        Container agent = pod.getInitContainers().get(0);
        assertThat(pod.getShareProcessNamespace()).isTrue();
        assertThat(agent.getRestartPolicy())
                .as("the agent is a sidecar, which stops after redis")
                .isEqualTo("Always");
        assertThat(agent.getResources().getLimits().get("memory"))
                .as("enough for the agent and its hook")
                .isEqualTo(new Quantity("384Mi"));
        assertThat(agent.getLifecycle().getPreStop().getExec().getCommand())
                .startsWith("slotkeeper", "leave")
                .contains("--timeout=20s", "--then-create=/run/slotkeeper/left");
        Container redis = pod.getContainers().get(0);
        assertThat(redis.getResources().getRequests())
                .as("without a CPU request, the agent would starve redis")
                .containsEntry("cpu", new Quantity("250m"));
        assertThat(redis.getLifecycle().getPreStop().getExec().getCommand())
                .containsExactly("sh", "/etc/slotkeeper/redis/leave.sh");
        assertThat(pod.getTerminationGracePeriodSeconds()).isGreaterThan(25 + 30);
        assertThat(set.getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    }

    @Test
    void eachShardHasABudgetOfOneUnavailablePod() {
        List<PodDisruptionBudget> budgets = ofType(Clusters.named("demo"), PodDisruptionBudget.class);
        assertThat(budgets)
                .map(budget -> budget.getSpec().getMaxUnavailable().getIntVal())
                .containsExactly(0, 1, 1, 1, 1);
        assertThat(budgets.get(0).getSpec().getSelector().getMatchLabels())
                .containsEntry(ResourceNames.JOINING, "true");
        assertThat(budgets.get(2).getSpec().getSelector().getMatchLabels()).containsEntry(ResourceNames.SHARD_SET, "0");
    }

    @Test
    void otherPodsReachOnlyRedisRestAndMetrics() {
        List<NetworkPolicy> policies =
                ofType(Clusters.of("demo", "coordinators: {bridgePort: 7100}"), NetworkPolicy.class);
        assertThat(policies)
                .extracting(policy -> policy.getSpec().getIngress().get(0).getPorts().stream()
                        .map(port -> port.getPort().getIntVal())
                        .toList())
                .containsExactly(List.of(6379, 8081), List.of(8080, 7100, 26_379));
        assertThat(policies).allSatisfy(policy -> {
            assertThat(policy.getSpec().getPolicyTypes()).containsExactly("Ingress");
            assertThat(policy.getSpec().getIngress()).hasSize(2);
            assertThat(policy.getSpec()
                            .getIngress()
                            .get(1)
                            .getFrom()
                            .get(0)
                            .getPodSelector()
                            .getMatchLabels())
                    .containsEntry(ResourceNames.CLUSTER, "demo");
        });
    }

    @Test
    void passwordsAreFilesAndNeverArguments() {
        String yaml = Serialization.asYaml(render(Clusters.of("demo", "auth: {secretName: pw}")));
        assertThat(yaml)
                .contains("--redis-password-file=/etc/slotkeeper/auth/password")
                .contains("secretName: \"pw\"")
                .doesNotContain("REDIS_PASSWORD")
                .doesNotContain("secretKeyRef");
    }

    /**
     * The topology port is configured with environment variables, which coordinators and agents of the first release
     * ignore.
     */
    @Test
    void theTopologyPortIsSecuredLikeTheNodes() {
        assertThat(Serialization.asYaml(render(Clusters.named("demo"))))
                .containsPattern("SLOTKEEPER_TOPOLOGY_PASSWORDS\"\\s+value: \"none\"")
                .doesNotContain("SLOTKEEPER_OUTSIDE", "--topology", "--outside");
        String spec = "auth: {secretName: pw}, tls: {secretName: certs}, network: {outside: '$(HOST_IP):31000'}";
        assertThat(Serialization.asYaml(render(Clusters.of("demo", spec.replace("}, ", "}\n")))))
                .containsPattern("SLOTKEEPER_TOPOLOGY_PASSWORDS\"\\s+value: \"/etc/slotkeeper/auth\"")
                .containsPattern("SLOTKEEPER_TOPOLOGY_CERT_FILE\"\\s+value: \"/etc/slotkeeper/tls/tls.crt\"")
                .containsPattern("SLOTKEEPER_OUTSIDE\"\\s+value: \"\\$\\(HOST_IP\\):31000\"")
                .contains("topology-outside");
    }

    @Test
    void shardsAreFormedOfStatefulSets() {
        assertThat(Serialization.asYaml(render(Clusters.named("demo"))))
                .containsPattern("SLOTKEEPER_GROUPING\"\\s+value: \"names\"")
                .doesNotContain("--grouping");
    }

    @Test
    void tlsDisablesAllPlaintextRedisTraffic() {
        String yaml = Serialization.asYaml(render(Clusters.of("demo", "tls: {secretName: certs}")));
        assertThat(yaml)
                .contains("secretName: \"certs\"", "--redis-tls", "--redis-ca-file=/etc/slotkeeper/tls/ca.crt")
                .containsPattern("(?m)^\\s*port 0$")
                .contains("tls-port 6379", "tls-replication yes", "tls-cluster yes");
    }

    @Test
    void onlyChangesToThePodTemplateReplacePods() {
        String before = template(spec -> {});
        assertThat(template(spec -> spec.append("replicasPerShard: 2\n"))).isEqualTo(before);
        assertThat(template(spec -> spec.append("shards: 5\n"))).isEqualTo(before);
        assertThat(template(spec -> spec.append("monitoring: {dashboard: true}\n")))
                .isEqualTo(before);
        assertThat(template(spec -> spec.append("redis: {image: 'redis:8'}\n"))).isNotEqualTo(before);
        assertThat(template(spec -> spec.append("redis: {config: {timeout: '1'}}\n")))
                .isNotEqualTo(before);
        assertThat(template(spec -> spec.append("agent: {image: 'agent:2'}\n"))).isNotEqualTo(before);
        RedisCluster cluster = Clusters.named("demo");
        assertThat(templateDigest(RenderRequest.ofSpec(cluster, IMAGES, "another password")))
                .isNotEqualTo(before);
    }

    /**
     * A changed fingerprint replaces all pods when only the Kubernetes operator is upgraded. Change these values only
     * on purpose, with a changelog entry.
     */
    @Test
    void podFingerprintsAreStable() {
        String images = "agent: {image: 'agent:1'}\nredis: {image: 'redis:7.2'";
        assertThat(template(spec -> spec.append(images).append("}\n"))).isEqualTo("5b74cf94e519e201");
        assertThat(template(spec -> spec.append(images)
                        .append(", config: {maxmemory: 1gb, save: 60 1000, tcp-backlog: 1024}}\n")
                        .append("storage: {size: 1Gi}\nauth: {secretName: pw}\ntls: {secretName: tls}\n")))
                .isEqualTo("995d61661652138d");
    }

    @Test
    void redisPodsBootFenced() {
        StatefulSet set = new RedisPods(RenderRequest.ofSpec(Clusters.named("demo"), IMAGES, "")).render(0, 2);
        assertThat(set.getSpec().getTemplate().getSpec().getContainers().get(0).getEnv())
                .extracting(variable -> variable.getName() + "=" + variable.getValue())
                .contains("BOOT_GUARD=yes");
    }

    @Test
    void coordinatorsAreNotRestartedForANewSize() {
        assertThat(coordinatorTemplate("shards: 5\nreplicasPerShard: 0")).isEqualTo(coordinatorTemplate("shards: 3"));
        assertThat(coordinatorTemplate("failover: {leaseMillis: 2000}")).isNotEqualTo(coordinatorTemplate("shards: 3"));
    }

    private static String coordinatorTemplate(String spec) {
        return ofType(Clusters.of("demo", spec), StatefulSet.class)
                .get(0)
                .getSpec()
                .getTemplate()
                .toString();
    }

    private static String template(Consumer<StringBuilder> change) {
        StringBuilder spec = new StringBuilder("paused: false\n");
        change.accept(spec);
        return templateDigest(RenderRequest.ofSpec(Clusters.of("demo", spec.toString()), IMAGES, ""));
    }

    private static String templateDigest(RenderRequest request) {
        return new RedisPods(request)
                .render(0, 2)
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .get(ResourceNames.RENDERED);
    }

    private static List<HasMetadata> render(RedisCluster cluster) {
        return Rendering.of(RenderRequest.ofSpec(cluster, IMAGES, ""));
    }

    private static <T> List<T> ofType(RedisCluster cluster, Class<T> type) {
        return render(cluster).stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static StatefulSet shard(RedisCluster cluster, int shard) {
        return ofType(cluster, StatefulSet.class).get(1 + shard);
    }

    private static List<PodSpec> pods(RedisCluster cluster) {
        return ofType(cluster, StatefulSet.class).stream()
                .map(set -> set.getSpec().getTemplate().getSpec())
                .toList();
    }

    private static List<Container> containers(PodSpec pod) {
        return Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .toList();
    }
}
