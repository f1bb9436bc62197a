package io.slotkeeper.e2e;

import io.slotkeeper.testkit.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code writeSafety: Confirmed}, no fault loses a confirmed write, and the shard recovers without a forced failover. */
class ConfirmedIT extends KubernetesTest {
    private static final String SPEC = "storage: {size: 1Gi}, failover: {leaseMillis: 3000, writeSafety: Confirmed}";

    private final List<History> histories = new ArrayList<>();
    private ClientPod client;

    @ParameterizedTest(name = "group: {0}")
    @ValueSource(booleans = {false, true})
    void podsNodesAndUpdatesLoseNoConfirmedWrite(boolean standalone) {
        Environment.power();
        cluster = new Cluster(namespace, "demo", standalone);
        cluster.apply((standalone ? "replicas: 2, " : "shards: 1, replicasPerShard: 2, ") + SPEC);
        client = new ClientPod(cluster, ConfirmedClientMain.class);
        cluster.awaitSettled();

        during("kill", this::killThePrimary);
        during("pod deletion", () -> replace("delete pod " + cluster.primary(), Set.of(primaryUid())));
        during(
                "rolling update",
                () -> replace(
                        "rollout restart statefulset -l app.kubernetes.io/component=redis", cluster.uids("redis")));
        during("power cut", this::cutThePowerOfThePrimary);
        during(
                "deletion of all pods",
                () -> replace("delete pod -l app.kubernetes.io/component=redis", cluster.uids("redis")));

        client.verify(History.of(histories));
    }

    private void during(String what, Runnable fault) {
        histories.add(client.losesNothingDuring(what, fault));
    }

    private void killThePrimary() {
        String primary = cluster.primary();
        namespace.kubectl(
                "exec " + primary + " -c redis -- sh -c",
                "kill -9 $(redis-cli info server | sed -n 's/^process_id:\\([0-9]*\\).*/\\1/p')");
        awaitOtherPrimary(primary);
        cluster.awaitSettled();
    }

    private void replace(String command, Set<String> uids) {
        namespace.kubectl(command);
        cluster.awaitReplaced(uids);
    }

    private void cutThePowerOfThePrimary() {
        if (cluster.nodeOf(cluster.primary()).equals(client.node())) {
            replace("delete pod " + cluster.primary(), Set.of(primaryUid()));
        }
        String primary = cluster.primary();
        String node = cluster.nodeOf(primary);
        Commands.run(Environment.power() + " off " + node);
        try {
            client.write();
        } finally {
            Commands.run(Environment.power() + " on " + node);
        }
        awaitOtherPrimary(primary);
        cluster.await(
                "the former primary is in sync",
                () -> Commands.json(cluster.api("/v1/slots")).findPath("acks").asInt() == 2);
        cluster.awaitSettled();
    }

    private void awaitOtherPrimary(String former) {
        cluster.await("another pod is the primary", () -> !cluster.primary().equals(former));
    }

    private String primaryUid() {
        return Cluster.uid(cluster.pods("redis").get(cluster.primary()));
    }
}
