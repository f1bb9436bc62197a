package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The planned and unplanned events in the life of a {@code RedisGroup}, as a client of its Services sees them. */
class GroupIT extends KubernetesTest {
    private static final String SPEC = "replicas: 2, storage: {size: 1Gi}, auth: {secretName: password},"
            + " failover: {leaseMillis: 3000}, " + ONE_COORDINATOR;

    private final List<History> histories = new ArrayList<>();
    private Cluster group;
    private ClientPod client;

    @Test
    void theServicesFollowTheRolesAndNoPlannedStepLosesAWrite() {
        namespace.secret("password", Map.of("password", "secret"));
        group = new Cluster(namespace, "demo", true);
        group.apply(SPEC);
        client = new ClientPod(group);
        client.login("secret", "");
        awaitServices(2);

        planned("switchover", this::switchOver);
        planned("pod deletion", this::deleteThePrimarysPod);
        killThePrimary();
        planned("scaling from 2 to 1", () -> scale(1));
        planned("rolling update", this::restartAllPods);
        planned("scaling from 1 to 2", () -> scale(2));
        backUp();

        group.delete();
        group.apply(SPEC);
        awaitServices(2);
        client.verify(History.of(histories));
    }

    private void planned(String what, Runnable step) {
        histories.add(client.losesNothingDuring(what, step));
    }

    /** The former primary keeps running, so a client that has reconnected to it too early must be disconnected. */
    private void switchOver() {
        String primary = group.primary();
        namespace.kubectl(
                "exec demo-group-coordinator-0 -- slotkeeper switchover mymaster --coordinator http://demo-group-stream:8080");
        awaitOtherPrimary(primary);
    }

    private void deleteThePrimarysPod() {
        String primary = group.primary();
        String uid = Cluster.uid(group.pods("redis").get(primary));
        namespace.kubectl("delete pod " + primary);
        group.awaitReplaced(Set.of(uid));
        awaitOtherPrimary(primary);
    }

    /** The last writes before a crash may be lost, so only the earlier and the later ones are checked. */
    private void killThePrimary() {
        String primary = group.primary();
        try (Load load = client.load()) {
            shell(primary, "kill -9 $(redis-cli info server | sed -n 's/^process_id:\\([0-9]*\\).*/\\1/p')");
            load.awaitProgress();
            System.out.println("FIGURE kill: blocked " + load.stop().blockedMillis());
        }
        awaitOtherPrimary(primary);
        histories.add(client.write());
    }

    private void scale(int replicas) {
        namespace.kubectl("scale rdg demo --replicas=" + replicas);
        awaitServices(replicas);
    }

    private void restartAllPods() {
        Set<String> before = group.uids("redis");
        namespace.kubectl("rollout restart statefulset demo-group");
        group.awaitReplaced(before);
    }

    private void backUp() {
        namespace.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},"
                + " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}");
        group.patch("backup: {schedule: '* * * * *', volumeClaim: backups}");
        group.await("a scheduled backup has succeeded", () -> group.status().hasNonNull("lastBackup"));
    }

    private void awaitOtherPrimary(String former) {
        group.await("another pod is the primary", () -> !group.primary().equals(former));
        awaitServices(group.status().path("replicas").asInt());
    }

    /** Waits until each Service leads to the right pods, and checks what their clients get. */
    private void awaitServices(int replicas) {
        group.await(
                "there are " + replicas + " replicas",
                () -> group.status().path("replicas").asInt() == replicas
                        && group.pods("redis").size() == replicas + 1);
        group.awaitSettled();
        String primary = group.primary();
        Map<String, JsonNode> pods = group.pods("redis");
        Set<String> others = new TreeSet<>(pods.keySet());
        others.remove(primary);
        group.await(
                "the Services have the right endpoints",
                () -> endpoints("demo-rw").equals(Set.of(primary))
                        && endpoints("demo-ro").equals(others));
        // Kube-proxy applies the endpoints a moment later.
        group.await(
                "the read-only Service refuses writes",
                () -> shell(primary, "redis-cli -h demo-ro set a 1 || true").startsWith("READONLY"));
        assertThat(shell(primary, "redis-cli -h demo-sentinel -p 26379 sentinel get-master-addr-by-name mymaster")
                        .lines())
                .containsExactly(pods.get(primary).at("/status/podIP").asText(), "6379");
        if (!histories.isEmpty()) {
            var first = histories.get(0).acks().get(0);
            assertThat(shell(primary, "redis-cli -h demo-ro -n 1 get '" + first.key() + "'"))
                    .isEqualTo(first.value());
        }
    }

    private Set<String> endpoints(String service) {
        return namespace.list("endpointslices -l kubernetes.io/service-name=" + service).values().stream()
                .flatMap(slice -> Commands.elements(slice.path("endpoints")))
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean())
                .map(endpoint -> endpoint.at("/targetRef/name").asText())
                .collect(Collectors.toSet());
    }

    private String shell(String pod, String script) {
        return namespace
                .kubectl(
                        "exec " + pod + " -c redis -- sh -c",
                        "export REDISCLI_AUTH=$(cat /run/slotkeeper/password); " + script)
                .strip();
    }
}
