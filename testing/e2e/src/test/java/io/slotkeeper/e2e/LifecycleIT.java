package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The planned and unplanned events in the life of a cluster that was created by the previous release. */
class LifecycleIT extends KubernetesTest {
    private final List<History> histories = new ArrayList<>();
    private ClientPod client;

    @Override
    void installOperator() {
        Environment.power();
        Chart.installPrevious();
    }

    @Test
    void noPlannedStepLosesAWriteAndTheClusterRecoversByItself() {
        cluster.apply("shards: 2, storage: {size: 1Gi}, failover: {leaseMillis: 3000}, update: {maxShards: 2}");
        client = new ClientPod(cluster);
        cluster.awaitSettled();
        Cluster pinned = createWithPinnedImages();
        Map<String, Set<String>> pinnedPods =
                Map.of("redis", pinned.uids("redis"), "coordinator", pinned.uids("coordinator"));

        planned("upgrade", this::upgrade);
        pinned.awaitSettled();
        pinnedPods.forEach(
                (component, uids) -> assertThat(pinned.uids(component)).isEqualTo(uids));
        pinned.delete();
        planned("pod deletion", this::deleteThePrimarysPod);
        planned("drain", this::drainANode);
        planned("scaling from 2 to 4", () -> scale(4));
        planned("scaling from 4 to 2", () -> scale(2));
        cutThePowerOfAPrimary();

        client.verify(History.of(histories));
    }

    private Cluster createWithPinnedImages() {
        String images = Environment.previousImages();
        Cluster pinned = new Cluster(namespace, "pinned", true);
        pinned.apply("replicas: 1, storage: {size: 1Gi}, failover: {leaseMillis: 3000}, agent: {image: '"
                + images.replace("%s", "agent") + "'}, coordinators: {count: 1, image: '"
                + images.replace("%s", "coordinator") + "'}");
        pinned.awaitSettled();
        return pinned;
    }

    private void planned(String what, Runnable step) {
        histories.add(client.losesNothingDuring(what, step));
    }

    private void upgrade() {
        Set<String> old = new HashSet<>(cluster.uids("redis"));
        old.addAll(cluster.uids("coordinator"));

        Chart.installCurrent();
        cluster.await(
                "kubectl get shows the update",
                () -> namespace.kubectl("get rdc").contains("RollingUpdate"));
        cluster.awaitCondition("Progressing", "False");

        assertThat(cluster.uids("redis")).doesNotContainAnyElementsOf(old);
        assertThat(cluster.uids("coordinator")).doesNotContainAnyElementsOf(old);
        cluster.awaitSettled();
    }

    private void deleteThePrimarysPod() {
        List<String> warnings = cluster.warnings();
        String primary = cluster.primary();
        String uid = Cluster.uid(cluster.pods("redis").get(primary));

        namespace.kubectl("delete pod " + primary);
        cluster.awaitReplaced(Set.of(uid));

        assertThat(cluster.primary()).isNotEqualTo(primary);
        assertThat(cluster.warnings()).isEqualTo(warnings);
    }

    private void drainANode() {
        String node = cluster.nodeOf(primaryAwayFromClient());
        try {
            Commands.run("kubectl drain " + node + " --ignore-daemonsets --delete-emptydir-data --timeout=5m");
        } finally {
            Commands.run("kubectl uncordon " + node);
        }
        cluster.awaitSettled();
    }

    private void scale(int shards) {
        namespace.kubectl("scale rdc demo --replicas=" + shards);
        cluster.await(
                "there are " + shards + " shards",
                () -> cluster.status().path("replicas").asInt() == shards
                        && cluster.pods("redis").size() == 2 * shards);
        cluster.awaitSettled();
        assertThat(cluster.status().path("shards").findValues("slots"))
                .allMatch(slots -> slots.asInt() == 16_384 / shards);
    }

    /** The last writes before a power cut may be lost, so only the earlier and the later ones are checked. */
    private void cutThePowerOfAPrimary() {
        spreadCoordinators();
        String node = cluster.nodeOf(primaryAwayFromClient());
        try (Load load = client.load()) {
            Commands.run(Environment.power() + " off " + node);
            try {
                load.awaitProgress();
                System.out.println("FIGURE power cut: blocked " + load.stop().blockedMillis());
                histories.add(client.write());
            } finally {
                Commands.run(Environment.power() + " on " + node);
            }
        }
        cluster.await(
                "all pods run again",
                () -> Commands.elements(Commands.json(cluster.api("/v1/status")).path("nodes"))
                        .filter(each -> each.hasNonNull("shard"))
                        .allMatch(each -> each.path("agentAlive").asBoolean()
                                && each.path("process").asText().equals("up")));
        cluster.awaitSettled();
    }

    /** After the drain, two coordinators share a node. The condition reports that, and names the remedy. */
    private void spreadCoordinators() {
        Matcher shared = Pattern.compile("True SharedNode: ([^,]+),").matcher(cluster.condition("PodsColocated"));
        assertThat(shared.lookingAt()).isTrue();
        namespace.kubectl("delete pod " + shared.group(1));
        cluster.awaitCondition("PodsColocated", "False");
        cluster.awaitSettled();
    }

    /** Returns a primary's pod on another node than the client's, after a switchover if necessary. */
    private String primaryAwayFromClient() {
        String primary = cluster.primary();
        if (cluster.nodeOf(primary).equals(client.node())) {
            namespace.kubectl(
                    "exec demo-coordinator-0 -- slotkeeper switchover s1 --coordinator http://demo-stream:8080");
            cluster.await("another pod is the primary", () -> !cluster.primary().equals(primary));
        }
        return cluster.primary();
    }
}
