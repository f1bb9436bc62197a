package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedCoordinatorsIT extends KubernetesTest {
    /** Six groups and their Kubernetes saturate two cores even at rest, so that a server restarts before its failover. */
    private static final int CRASHES = Runtime.getRuntime().availableProcessors() < 4 ? 2 : 5;

    @Test
    void groupsShareCoordinatorsAndNothingElse() throws IOException {
        namespace.apply(Files.readString(Environment.DEPLOY.resolve("samples/shared.yaml")));
        namespace.kubectl("patch rdcs platform --type merge -p", "spec: {failover: {leaseMillis: 3000}}");
        Cluster jobs = new Cluster(namespace, "jobs", true);
        Cluster sessions = new Cluster(namespace, "sessions", true);
        ClientPod client = new ClientPod(jobs);
        jobs.awaitSettled();
        sessions.awaitSettled();
        assertThat(jobs.pods("coordinator")).isEmpty();
        assertThat(jobs.redisCli("jobs-group-0", "-h jobs-sentinel -p 26379 sentinel get-master-addr-by-name jobs")
                        .lines()
                        .findFirst())
                .contains(jobs.pods("redis")
                        .get(jobs.primary())
                        .at("/status/podIP")
                        .asText());

        jobs.patch("redis: {config: {maxclients: 777}}");
        jobs.await(
                "the setting is applied",
                () -> jobs.redisCli("jobs-group-1", "config get maxclients").endsWith("777"));
        assertThat(sessions.redisCli("sessions-group-1", "config get maxclients"))
                .doesNotEndWith("777");
        assertThat(
                        namespace.kubectl(
                                "exec jobs-group-0 -c agent -- sh -c",
                                "slotkeeper switchover sessions --coordinator https://platform-shared-stream:8080"
                                        + " --api-ca-file /etc/slotkeeper/encryption/ca.crt --api-token-file /etc/slotkeeper/api/admin 2>&1 || true"))
                .contains("only on group jobs");

        History history = client.losesNothingDuring("pod deletion, and another group's replacement", () -> {
            String primary = jobs.primary();
            String uid = Cluster.uid(jobs.pods("redis").get(primary));
            namespace.kubectl("delete pod " + primary);
            jobs.awaitReplaced(Set.of(uid));
            assertThat(jobs.primary()).isNotEqualTo(primary);

            sessions.redisCli(sessions.primary(), "set key value");
            sessions.delete();
            sessions.apply("coordinators: {shared: platform}");
            sessions.awaitSettled();
        });

        namespace.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},"
                + " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
        jobs.patch("backup: {schedule: '* * * * *', volumeClaim: backups}");
        jobs.await("a scheduled backup has succeeded", () -> jobs.status().hasNonNull("lastBackup"));

        jobs.delete();
        jobs.apply("coordinators: {shared: platform}, storage: {size: 1Gi}");
        jobs.awaitSettled();
        client.verify(history);
        assertThat(jobs.redisCli("jobs-group-1", "config get maxclients")).doesNotEndWith("777");
    }

    @Test
    void severalPrimariesFailOverAtOnce() {
        int count = Integer.getInteger("slotkeeper.groups", CRASHES + 1);
        namespace.apply(
                "{apiVersion: slotkeeper.io/v1alpha1, kind: RedisCoordinatorSet, metadata: {name: platform}, spec: {failover: {leaseMillis: 3000}}}");
        List<Cluster> groups = IntStream.range(0, count)
                .mapToObj(i -> new Cluster(namespace, "g" + i, true))
                .toList();
        List<Cluster> crashing = groups.subList(0, CRASHES);
        Cluster other = groups.get(CRASHES);
        // Small requests let all groups fit on the nodes. The group under load must keep its CPU while the others
        // restart.
        String small = "redis: {resources: {requests: {cpu: 30m}}}";
        String large = "redis: {resources: {requests: {cpu: 400m}}}, agent: {resources: {requests: {cpu: 400m}}}";
        // JVMs that all start at once would starve each other on a test machine.
        for (int first = 0; first < count; first += 3) {
            List<Cluster> batch = groups.subList(first, Math.min(count, first + 3));
            batch.forEach(
                    group -> group.apply("coordinators: {shared: platform}, " + (group.equals(other) ? large : small)));
            batch.forEach(Cluster::awaitSettled);
        }
        Map<Cluster, String> primaries = groups.stream().collect(Collectors.toMap(group -> group, Cluster::primary));

        try (Load load = new ClientPod(other).load()) {
            long at = Instant.now().getEpochSecond() + 10;
            crashing.forEach(group -> namespace.kubectl(
                    "exec " + primaries.get(group) + " -c redis -- sh -c",
                    "pid=$(redis-cli info server | sed -n 's/^process_id:\\([0-9]*\\).*/\\1/p');" + " (sleep $(("
                            + at * 1000 + " - $(date +%s%3N)))e-3; kill -9 $pid) >/dev/null 2>&1 &"));
            crashing.forEach(group -> group.await(
                    "another pod is the primary", () -> !group.primary().equals(primaries.get(group))));
            load.awaitProgress();
            assertThat(load.stop().errors()).isEmpty();
            List<Long> millis = Commands.elements(
                            Commands.json(namespace.kubectl("get --raw /api/v1/namespaces/" + namespace.name()
                                            + "/services/platform-shared-stream:http/proxy/v1/history?limit=1000"))
                                    .path("history"))
                    .filter(event -> event.path("event").asText().equals("PRIMARY_ACTIVATED"))
                    .map(event -> event.path("atMillis").asLong() - at * 1000)
                    .toList();
            assertThat(millis).hasSize(CRASHES);
            System.out.println("FIGURE " + CRASHES + " of " + count + " groups failed over after " + millis + " ms");
        }
        groups.subList(CRASHES, count)
                .forEach(group -> assertThat(group.primary()).isEqualTo(primaries.get(group)));
    }
}
