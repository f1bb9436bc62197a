package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.slotkeeper.e2e.kube.SmallKubernetes;
import io.slotkeeper.k8s.install.OperatorRights;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The life of one cluster, with the real operator and real processes in the pods. */
class ClusterLifeIT {
    private static final int SLOTS = 16_384;
    private static final String PASSWORD = "first \"one\"";
    private static final String NEXT_PASSWORD = "next";
    private static final Duration START = Duration.ofMinutes(4);
    private static final Duration CHANGE = Duration.ofMinutes(3);
    /** What the loss of a whole host may cost its clients; a pod that is deleted must not cost more. */
    private static final double LOST_HOST_MILLIS = 1500;

    /** The pods request 3.55 cores. A machine with fewer is full, and gets the lease that docs/kubernetes.md advises then. */
    private static final int LEASE_MILLIS = Runtime.getRuntime().availableProcessors() < 4 ? 3000 : 1000;

    private static final Duration SOON = Duration.ofMinutes(2);
    /** Eight pods, one of each shard at a time, and JVMs start slowly where there are few cores. */
    private static final Duration ROLL = Duration.ofMinutes(8);

    @Test
    void aClusterIsMadeChangedAndRepaired() throws InterruptedException {
        try (SmallKubernetes kubernetes = new SmallKubernetes(Path.of("target", "kubernetes"), 8);
                OperatorRun operator = OperatorRun.start(kubernetes)) {
            User user = new User(kubernetes);
            user.setPasswords(PASSWORD, "");
            user.setCertificates();
            user.apply(spec(3, "noeviction"));
            user.awaitSettled(START);
            assertThat(user.redisPods()).hasSize(6);

            changesItsSizeUnderLoad(user, 4);
            rollsUnderLoad(user, operator);
            changesItsCertificatesUnderLoad(user);
            surrendersAPrimaryInOrder(user);
            if (kubernetes.mock().isEmpty()) {
                isDrainedOnePodAfterTheOther(kubernetes, user);
            }
            survivesAMachine(kubernetes, user);
            changesItsSizeUnderLoad(user, 3);
            comesBackFromItsVolumes(kubernetes, user);
            neededNoOtherRights(kubernetes);
        }
    }

    private static String spec(int shards, String eviction) {
        return """
                shards: %d
                replicasPerShard: 1
                storage: {size: 1Gi}
                redis: {config: {maxmemory-policy: %s}}
                update: {maxShards: 3}
                coordinators: {count: 3}
                auth: {secretName: %s}
                tls: {secretName: %s}
                failover: {leaseMillis: %d}
                """.formatted(shards, eviction, User.SECRET, User.CERTIFICATES, LEASE_MILLIS);
    }

    private static void changesItsSizeUnderLoad(User user, int shards) {
        try (WriteLoad load = user.load()) {
            load.awaitMore(500, SOON);
            user.scale(shards);
            user.await(CHANGE, "the shards serve", now -> now.shards().size() == shards && now.isSettled());
            load.awaitMore(500, SOON);
            nothingIsLost(user, load.stop());
        }
        assertThat(user.shards().values()).as("slots of the shards").allMatch(slots -> slots >= SLOTS / shards);
        user.await(SOON, "there is no pod too much", now -> now.redisPods().size() == 2 * shards);
    }

    /**
     * The configuration changes, then the password, without an error to clients that have the old one. The operator is killed in the
     * middle.
     */
    private static void rollsUnderLoad(User user, OperatorRun operator) throws InterruptedException {
        try (WriteLoad load = user.load()) {
            load.awaitMore(500, SOON);
            Map<String, String> before = uids(user);
            user.setPasswords(PASSWORD, NEXT_PASSWORD);
            user.apply(spec(4, "allkeys-lru"));
            user.await(CHANGE, "the roll is under way", now -> uids(now).values().stream()
                    .anyMatch(uid -> !before.containsValue(uid)));
            operator.kill9();
            operator.start();
            awaitRolled(user, before);
            Map<String, String> rolled = uids(user);
            user.setPasswords(NEXT_PASSWORD, PASSWORD);
            awaitRolled(user, rolled);
            load.awaitMore(500, SOON);
            nothingIsLost(user, load.stop());
        }
    }

    /** No pod is replaced for it, and no connection breaks; those that are made anew are made with the new certificates. */
    private static void changesItsCertificatesUnderLoad(User user) {
        Map<String, String> before = uids(user);
        try (WriteLoad load = user.load()) {
            load.awaitMore(500, SOON);
            user.changeAuthority();
            load.awaitMore(500, SOON);
            nothingIsLost(user, load.stop());
        }
        user.breakConnections();
        user.awaitSettled(SOON);
        nothingIsLost(user, writes(user, 500));
        assertThat(uids(user)).isEqualTo(before);
    }

    private static void awaitRolled(User user, Map<String, String> before) {
        user.await(
                ROLL,
                "every pod is another one",
                now -> uids(now).size() == before.size()
                        && uids(now).values().stream().noneMatch(before::containsValue));
        user.awaitSettled(SOON);
    }

    private static void surrendersAPrimaryInOrder(User user) {
        String primary = user.primary("s1");
        Pod pod = user.pod(primary);
        try (WriteLoad load = user.load()) {
            load.awaitMore(500, SOON);
            user.delete(pod);
            user.await(SOON, "the pod is replaced", now -> isAnother(now, pod));
            user.awaitSettled(SOON);
            load.awaitMore(500, SOON);
            History history = load.stop();
            nothingIsLost(user, history);
            assertThat(history.blockedMillis().maxMillis())
                    .as("longest wait of a write, ms")
                    .isLessThan(LOST_HOST_MILLIS);
        }
        assertThat(user.primary("s1")).isNotEqualTo(primary);
    }

    /** Only a real API server knows evictions. */
    private static void isDrainedOnePodAfterTheOther(SmallKubernetes kubernetes, User user) {
        String primary = user.primary("s1");
        Pod replica = user.pod(primary.substring(0, primary.length() - 1) + (primary.endsWith("0") ? "1" : "0"));
        Pod former = user.pod(primary);
        History history = writes(user, 500);
        user.await(
                SOON,
                "the replica is evicted",
                now -> kubernetes.client().pods().resource(replica).evict());
        user.await(
                SOON,
                "the primary is evicted",
                now -> kubernetes.client().pods().resource(former).evict());
        assertThat(isAnother(user, replica)).isTrue();
        assertThat(user.pod(replica.getMetadata().getName()).getMetadata().getLabels())
                .containsEntry(ResourceNames.JOINING, "false");
        user.await(SOON, "the primary is replaced", now -> isAnother(now, former));
        user.awaitSettled(SOON);
        nothingIsLost(user, history);
    }

    /** The machine of a primary, without a coordinator: its shard fails over, its pods come back elsewhere with empty volumes. */
    private static void survivesAMachine(SmallKubernetes kubernetes, User user) {
        Set<String> ofCoordinators = kubernetes.pods().stream()
                .filter(pod -> pod.getMetadata().getName().contains("-coordinator-"))
                .map(pod -> pod.getSpec().getNodeName())
                .collect(Collectors.toSet());
        Pod pod = user.cluster().getStatus().shards().stream()
                .map(shard -> user.pod(shard.primary()))
                .filter(primary -> !ofCoordinators.contains(primary.getSpec().getNodeName()))
                .findFirst()
                .orElseThrow();
        kubernetes.loseMachine(pod.getSpec().getNodeName());
        user.await(SOON, "the pod is replaced", now -> isAnother(now, pod));
        user.awaitSettled(SOON);
        nothingIsLost(user, writes(user, 500));
    }

    private static void comesBackFromItsVolumes(SmallKubernetes kubernetes, User user) {
        History history = writes(user, 500);
        List<String> claims = kubernetes.claims();
        user.deleteCluster();
        user.await(SOON, "everything is gone", now -> kubernetes.resources().isEmpty());
        assertThat(kubernetes.claims()).isEqualTo(claims);
        user.apply(spec(3, "allkeys-lru"));
        user.awaitSettled(START);
        nothingIsLost(user, history);
    }

    private static History writes(User user, int count) {
        try (WriteLoad load = user.load()) {
            load.awaitMore(count, SOON);
            return load.stop();
        }
    }

    private static void neededNoOtherRights(SmallKubernetes kubernetes) {
        // A real API server has refused whatever was not allowed.
        kubernetes.mock().ifPresent(api -> assertThat(api.calls(OperatorRun.NAME))
                .as("calls of the operator")
                .anyMatch(
                        call -> call.verb().equals("delete") && call.resource().equals("pods"))
                .allSatisfy(call -> assertThat(OperatorRights.clusterRules())
                        .as(call.toString())
                        .anyMatch(call::isAllowedBy)));
    }

    private static boolean isAnother(User user, Pod pod) {
        Pod now = user.pod(pod.getMetadata().getName());
        return now != null
                && !now.getMetadata().getUid().equals(pod.getMetadata().getUid())
                && now.getStatus() != null
                && now.getStatus().getPodIP() != null;
    }

    private static Map<String, String> uids(User user) {
        return user.redisPods().stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), pod -> pod.getMetadata()
                        .getUid()));
    }

    private static void nothingIsLost(User user, History history) {
        System.out.println(history.acks().size() + " writes, blocked " + history.blockedMillis() + " ms, errors "
                + history.errors());
        assertThat(history.errors()).as("errors besides redirects").isEmpty();
        assertThat(user.checker().check(history).clean())
                .as(() -> user.checker().check(history).toString())
                .isTrue();
    }
}
