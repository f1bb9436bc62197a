package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a user of the real kubectl sees while the Kubernetes operator runs. */
class KubectlTest extends ReconcilerFixture {
    private static final Path SAMPLE = Path.of("../deploy/kubernetes/samples/minimal.yaml");

    @TempDir
    Path home;

    /** The result of a kubectl command. */
    private record Run(int exitCode, String output) {}

    @BeforeEach
    void assumeKubectl() {
        assumeTrue(
                Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "kubectl"))),
                "requires kubectl on the PATH");
    }

    private Run kubectl(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("kubectl", "--server=" + api.client().getConfiguration().getMasterUrl(), "--namespace=ns"));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("KUBECONFIG", home.resolve("none").toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), output);
    }

    private String succeeds(String... arguments) throws IOException, InterruptedException {
        Run run = kubectl(arguments);
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output().strip();
    }

    private String file(String spec) throws IOException {
        return Files.writeString(home.resolve("cluster.yaml"), """
                        apiVersion: slotkeeper.io/v1alpha1
                        kind: RedisCluster
                        metadata: {name: demo}
                        spec: %s
                        """.formatted(spec))
                .toString();
    }

    @Test
    void aSecondApplyChangesNothing() throws IOException, InterruptedException {
        assertThat(succeeds("apply", "-f", SAMPLE.toString())).isEqualTo("rediscluster.slotkeeper.io/demo created");
        settle();
        String version = cluster().getMetadata().getResourceVersion();
        assertThat(succeeds("apply", "-f", SAMPLE.toString())).isEqualTo("rediscluster.slotkeeper.io/demo unchanged");
        assertThat(cluster().getMetadata().getResourceVersion()).isEqualTo(version);
    }

    @Test
    void serverSideApplyKeepsTheOperatorsStatus() throws IOException, InterruptedException {
        succeeds("apply", "--server-side", "-f", SAMPLE.toString());
        settle();
        String version = cluster().getMetadata().getResourceVersion();
        succeeds("apply", "--server-side", "-f", SAMPLE.toString());
        assertThat(cluster().getMetadata().getResourceVersion()).isEqualTo(version);
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
    }

    @Test
    void anInvalidSpecIsRejectedWithAReason() throws IOException, InterruptedException {
        Run even = kubectl("apply", "-f", file("{coordinators: {count: 2}}"));
        assertThat(even.exitCode()).isNotZero();
        assertThat(even.output()).contains("the number of coordinators must be 1, 3 or 5");
        Run typo = kubectl("apply", "-f", file("{shardz: 2}"));
        assertThat(typo.exitCode()).isNotZero();
        assertThat(typo.output()).contains("shardz");
        assertThat(cluster()).isNull();
    }

    /** YAML parses an unquoted {@code yes} as a boolean, and unquoted digits as a number. */
    @Test
    void redisSettingsNeedNoQuotes() throws IOException, InterruptedException {
        succeeds("apply", "-f", file("{redis: {config: {appendonly: yes, activedefrag: off, maxclients: 10000}}}"));
        reconcileOnce();
        assertThat(api.client()
                        .configMaps()
                        .inNamespace("ns")
                        .withName("demo-nodes")
                        .get()
                        .getData()
                        .get("redis.conf"))
                .contains("appendonly yes\n", "activedefrag no\n", "maxclients 10000\n");
        Run ours = kubectl("apply", "-f", file("{redis: {config: {port: 6380}}}"));
        assertThat(ours.exitCode()).isNotZero();
        assertThat(ours.output()).contains("no value, because Slotkeeper sets it; remove it");
    }

    @Test
    void getShowsSizeAndReadiness() throws IOException, InterruptedException {
        succeeds("apply", "-f", SAMPLE.toString());
        settle();
        List<String> lines = succeeds("get", "rdc").lines().toList();
        assertThat(lines.get(0)).matches("NAME +SHARDS +REPLICAS +READY +REASON +PROGRESS +AGE");
        assertThat(lines.get(1)).matches("demo +3 +1 +True +AllShardsServe +AsExpected +\\d+s");
    }

    @Test
    void scaleChangesTheNumberOfShards() throws IOException, InterruptedException {
        succeeds("apply", "-f", SAMPLE.toString());
        settle();
        assertThat(succeeds("scale", "rdc", "demo", "--replicas=4"))
                .isEqualTo("rediscluster.slotkeeper.io/demo scaled");
        assertThat(cluster().getSpec().shards()).isEqualTo(4);
        reconcileOnce();
        assertThat(shardSets()).hasSize(4);
        Run tooMany = kubectl("scale", "rdc", "demo", "--replicas=501");
        assertThat(tooMany.exitCode()).isNotZero();
        assertThat(tooMany.output()).contains("500");
    }

    @Test
    void describeShowsTheOperatorsEvents() throws IOException, InterruptedException {
        succeeds("apply", "-f", SAMPLE.toString());
        settle();
        coordinators.refuse(Optional.of("the replica is 12 bytes behind"));
        succeeds("apply", "-f", file("{storage: {size: 1Gi}, redis: {image: 'redis:8'}}"));
        for (int i = 0; i < 4; i++) {
            reconcileOnce();
            pods.run();
        }
        assertThat(succeeds("describe", "rdc", "demo"))
                .containsPattern("Normal +AllShardsServe .* slotkeeper-operator +All shards serve")
                .containsPattern("Normal +PodReplaced .* pod demo-shard-0-1 is outdated")
                .containsPattern("Warning +SwitchoverRefused .* the replica is 12 bytes behind");
    }

    @Test
    void explainShowsFieldDescriptions() throws IOException, InterruptedException {
        assertThat(succeeds("explain", "rdc.spec.shards"))
                .contains("Number of shards. Each shard owns a share of the hash slots. Default: 3.");
    }
}
