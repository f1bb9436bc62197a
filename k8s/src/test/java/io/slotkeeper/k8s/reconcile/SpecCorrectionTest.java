package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateStatefulSetStrategy;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the correction of a wrong spec. Pods that cannot start are replaced immediately, and running pods wait for a
 * maintenance window.
 */
class SpecCorrectionTest extends ReconcilerFixture {
    private static final String AT_NIGHT = "maintenanceWindows: [{start: '02:00', minutes: 60}]\n";

    @Test
    void aNewClusterBecomesReadyAfterItsImagesAreCorrected() {
        List<String> all = Stream.concat(
                        IntStream.range(0, 3).mapToObj(i -> "demo-coordinator-" + i),
                        IntStream.range(0, 6).mapToObj(i -> "demo-shard-" + i / 2 + "-" + i % 2))
                .toList();
        all.forEach(pods::breakPod);
        coordinators.reachable(false);
        coordinators.formed(false);
        applySpec(AT_NIGHT + "coordinators: {image: 'wrong:1'}\nredis: {image: 'wrong:1'}");
        reconcileOnce();
        pods.run();
        reconcileOnce();
        assertThat(condition("Progressing").getMessage()).contains("ImagePullBackOff");

        all.forEach(pods::repairPod);
        applySpec(AT_NIGHT + "coordinators: {image: 'right:1'}\nredis: {image: 'right:1'}");
        for (int i = 0; i < 3; i++) {
            reconcileOnce();
            pods.run();
        }
        assertThat(partition()).contains(0);
        assertThat(api.client().pods().inNamespace("ns").list().getItems())
                .hasSize(9)
                .allSatisfy(pod -> {
                    assertThat(Readiness.isPodReady(pod))
                            .as(pod.getMetadata().getName())
                            .isTrue();
                    assertThat(pod.getSpec().getContainers().get(0).getImage()).isEqualTo("right:1");
                });
        coordinators.reachable(true);
        coordinators.formed(true);
        settle();
        assertThat(status("Ready")).isEqualTo("True AllShardsServe");
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
    }

    /**
     * Redis starts with this setting, but the agents cannot connect. The pods run, and none is ready before the cluster
     * is formed.
     */
    @Test
    void thePodsOfANewClusterAreReplacedAfterItsSettingsAreCorrected() {
        List<String> all = IntStream.range(0, 6)
                .mapToObj(i -> "demo-shard-" + i / 2 + "-" + i % 2)
                .toList();
        all.forEach(pods::makeNeverReady);
        coordinators.formed(false);
        applySpec(AT_NIGHT + "redis: {config: {maxclients: 1}}");
        settle();
        Map<String, String> before = uids();

        applySpec(AT_NIGHT + "redis: {config: {maxclients: 100}}");
        for (int i = 0; i < 3; i++) {
            reconcileOnce();
            pods.run();
        }
        assertThat(uids().values()).hasSize(6).doesNotContainAnyElementsOf(before.values());
        Map<String, String> changed = uids();
        settle();
        assertThat(uids()).as("pods that are still starting are not replaced").isEqualTo(changed);
    }

    /** Ready pods form the cluster with the settings that they read at startup. */
    @Test
    void aSettingThatIsCorrectedJustBeforeTheClusterFormsReachesThePodsThatRun() {
        pods.makeNeverReady("demo-shard-0-1");
        coordinators.formed(false);
        applySpec(AT_NIGHT + "redis: {config: {maxclients: 1}}");
        settle();
        Map<String, String> before = uids();

        pods.repairPod("demo-shard-0-1");
        applySpec(AT_NIGHT);
        settle();
        assertThat(coordinators.settingRequests()).isEmpty();
        coordinators.formed(true);
        settle();
        assertThat(coordinators.settingRequests()).containsExactly("maxclients=10000", "maxclients reset");
        assertThat(status("UpdateBlocked")).isEqualTo("False AsExpected");
        assertThat(status("Progressing")).startsWith("False");
        assertThat(uids()).doesNotContainValue(before.remove("demo-shard-0-1")).containsAllEntriesOf(before);
    }

    @Test
    void coordinatorsThatRunAreRestartedInMaintenanceWindowsOnly() {
        applySpec(AT_NIGHT);
        settle();
        Map<String, String> before = coordinatorPods();
        applySpec(AT_NIGHT + "coordinators: {image: 'coordinator:2'}");
        settle();
        assertThat(partition()).contains(3);
        assertThat(coordinatorPods()).isEqualTo(before);
        assertThat(status("UpdateBlocked")).isEqualTo("True OutsideMaintenanceWindow");

        // The last coordinator pod is lost, and is recreated with an image that cannot be pulled.
        pods.breakPod("demo-coordinator-2");
        api.client().pods().inNamespace("ns").withName("demo-coordinator-2").delete();
        pods.run();
        applySpec(AT_NIGHT + "coordinators: {image: 'coordinator:3'}");
        pods.repairPod("demo-coordinator-2");
        settle();
        assertThat(partition()).contains(2);
        Map<String, String> later = coordinatorPods();
        assertThat(later).containsEntry("demo-coordinator-2", "coordinator:3");
        later.remove("demo-coordinator-2");
        assertThat(before).containsAllEntriesOf(later);

        now = Instant.parse("2026-11-26T02:30:00Z");
        reconcileOnce();
        assertThat(partition()).isEmpty();
    }

    /** Returns the image of each coordinator pod, by pod name. */
    private Map<String, String> coordinatorPods() {
        return api
                .client()
                .pods()
                .inNamespace("ns")
                .withLabel(ResourceNames.COMPONENT, ResourceNames.COORDINATOR)
                .list()
                .getItems()
                .stream()
                .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), SpecCorrectionTest::image));
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().get(0).getImage();
    }

    /** Returns the partition of the rolling update. Pods with a lower ordinal are not updated. */
    private Optional<Integer> partition() {
        return Optional.ofNullable(api.client()
                        .apps()
                        .statefulSets()
                        .inNamespace("ns")
                        .withName("demo-coordinator")
                        .get()
                        .getSpec()
                        .getUpdateStrategy()
                        .getRollingUpdate())
                .map(RollingUpdateStatefulSetStrategy::getPartition);
    }
}
