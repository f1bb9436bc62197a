package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.mock.ApiServer;
import io.slotkeeper.k8s.mock.PodController;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.ResourceNames;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * Base class for tests that act as the user of one cluster and run reconciliations step by step against the mock API
 * server.
 */
@Tag("full")
abstract class ReconcilerFixture {
    static final Images IMAGES = Images.ofRelease("1.2.3");

    final ApiServer api = new ApiServer();
    final PodController pods = new PodController(api.client());
    final FakeServers servers = new FakeServers();
    FakeCoordinators coordinators = new FakeCoordinators("demo", 3, 2);
    Instant now = Instant.parse("2026-11-25T10:00:00Z");

    @BeforeEach
    void createKubernetesNode() {
        api.client()
                .resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("machine")
                        .addToLabels("topology.kubernetes.io/zone", "zone-b")
                        .endMetadata()
                        .build())
                .create();
    }

    @AfterEach
    void stop() {
        api.close();
    }

    void applySpec(String spec) {
        RedisCluster desired = Clusters.of("demo", spec);
        RedisCluster current = cluster();
        if (current == null) {
            api.client().resource(desired).create();
        } else {
            RedisClusterSpec changed = desired.getSpec();
            current.setSpec(changed);
            api.client().resource(current).update();
        }
    }

    void password(String password) {
        passwords(password, "");
    }

    void passwords(String password, String alsoAccepted) {
        startNewServers();
        api.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("pw")
                        .withNamespace("ns")
                        .endMetadata()
                        .addToData("password", base64(password))
                        .addToData("also-accepted", base64(alsoAccepted))
                        .build())
                .createOr(resource -> resource.update());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Gives the servers of new pods the current passwords of the Secret. */
    void startNewServers() {
        new Applier(api.client())
                .resource(Secret.class, "ns", "pw")
                .ifPresent(secret -> servers.started(redisPods(), new PasswordSecret(secret)));
    }

    void reconcileOnce() {
        startNewServers();
        RedisCluster cluster = cluster();
        new Reconciliation(cluster, api.live(cluster), api.client(), settings(coordinators)).run();
        now = now.plusSeconds(1);
    }

    void settle() {
        for (int i = 0; i < 3; i++) {
            reconcileOnce();
            pods.run();
        }
        reconcileOnce();
    }

    RedisCluster cluster() {
        return api.client()
                .resources(RedisCluster.class)
                .inNamespace("ns")
                .withName("demo")
                .get();
    }

    Condition condition(String type) {
        return cluster().getStatus().conditions().stream()
                .filter(each -> each.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }

    String status(String type) {
        return condition(type).getStatus() + " " + condition(type).getReason();
    }

    List<Pod> redisPods() {
        return api.client()
                .pods()
                .inNamespace("ns")
                .withLabel(ResourceNames.COMPONENT, ResourceNames.REDIS)
                .list()
                .getItems();
    }

    /** Returns the UIDs of the Redis pods, by pod name. */
    Map<String, String> uids() {
        Map<String, String> uids = new TreeMap<>();
        redisPods()
                .forEach(pod ->
                        uids.put(pod.getMetadata().getName(), pod.getMetadata().getUid()));
        return uids;
    }

    List<StatefulSet> shardSets() {
        return api.client()
                .apps()
                .statefulSets()
                .inNamespace("ns")
                .withLabel(ResourceNames.COMPONENT, ResourceNames.REDIS)
                .list()
                .getItems();
    }

    /** Returns the version and content of every resource that the Kubernetes operator manages, by kind and name. */
    Map<String, String> versions() {
        Map<String, String> versions = new TreeMap<>();
        LiveResources live = api.live(cluster());
        ClusterReconciler.WATCHED.forEach(type -> live.all(type)
                .forEach(resource -> versions.put(
                        resource.getKind() + "/" + resource.getMetadata().getName(), text(resource))));
        return versions;
    }

    private static String text(HasMetadata resource) {
        return resource.getMetadata().getResourceVersion() + Serialization.asJson(resource);
    }

    /** Creates the volume claim of a pod, as its StatefulSet would. */
    void createClaim(String pod, String size) {
        String component = pod.contains("coordinator") ? ResourceNames.COORDINATOR : ResourceNames.REDIS;
        api.client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("data-" + pod)
                        .withNamespace("ns")
                        .withLabels(new ResourceNames("ns", "demo", ResourceNames.Kind.CLUSTER).selector(component))
                        .endMetadata()
                        .withNewSpec()
                        .withStorageClassName("standard")
                        .withNewResources()
                        .addToRequests("storage", new Quantity(size))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
    }

    /** Returns the size of each volume claim, by pod name. */
    Map<String, String> claimSizes() {
        Map<String, String> sizes = new TreeMap<>();
        api.client()
                .persistentVolumeClaims()
                .inNamespace("ns")
                .list()
                .getItems()
                .forEach(claim -> sizes.put(
                        claim.getMetadata().getName().substring("data-".length()),
                        Claims.size(claim).toString()));
        return sizes;
    }

    /** Makes the first coordinators voters, each with a volume claim. */
    void formGroup(int size) {
        for (String id : new ResourceNames("ns", "demo", ResourceNames.Kind.CLUSTER).coordinatorIds(size)) {
            coordinators.voters().add(id);
            createClaim(id, "1Gi");
        }
    }

    int coordinatorSetSize() {
        return api.client()
                .apps()
                .statefulSets()
                .inNamespace("ns")
                .withName("demo-coordinator")
                .require()
                .getSpec()
                .getReplicas();
    }

    ClusterReconciler.Settings settings(FakeCoordinators fake) {
        return new ClusterReconciler.Settings(
                IMAGES,
                (running, token) -> running.isEmpty() ? Optional.empty() : Optional.of(fake),
                servers,
                Clock.fixed(now, ZoneOffset.UTC),
                ClusterReconciler.ResyncIntervals.DEFAULT);
    }
}
