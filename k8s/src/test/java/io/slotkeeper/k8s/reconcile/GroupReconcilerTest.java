package io.slotkeeper.k8s.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.slotkeeper.k8s.Clusters;
import io.slotkeeper.k8s.FakeCoordinators;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupReconcilerTest extends ReconcilerFixture {
    private static final ResourceNames NAMES = new ResourceNames("ns", "demo", ResourceNames.Kind.GROUP);

    private final FakeCoordinators ofGroup = FakeCoordinators.ofGroup("demo", 3);
    private final List<String> disconnected = servers.disconnected;

    @Test
    void theServicesFollowTheRolesAndAFormerPrimaryLosesItsClients() {
        applyGroup("replicas: 2");
        settleGroup(4);
        assertThat(group().getStatus().primary()).isEqualTo("demo-group-0");
        assertThat(group().getStatus().replicas()).isEqualTo(2);
        assertThat(endpoints("demo-rw")).containsExactly("demo-group-0");
        assertThat(endpoints("demo-ro")).containsExactly("demo-group-1", "demo-group-2");
        assertThat(endpoints("demo-sentinel")).containsExactlyElementsOf(NAMES.coordinatorIds(3));
        String version = group().getMetadata().getResourceVersion();
        settleGroup(1);
        assertThat(group().getMetadata().getResourceVersion()).isEqualTo(version);

        applyGroup("{replicas: 2, paused: true}");
        ofGroup.switchover("mymaster");
        settleGroup(2);
        assertThat(endpoints("demo-rw")).containsExactly("demo-group-1");
        assertThat(endpoints("demo-ro")).containsExactly("demo-group-2");

        now = now.plusSeconds(5);
        ofGroup.silence("demo-group-2");
        settleGroup(3);
        assertThat(endpoints("demo-ro")).containsExactly("demo-group-0");
        String former = api.client()
                .pods()
                .inNamespace("ns")
                .withName("demo-group-0")
                .require()
                .getStatus()
                .getPodIP();
        assertThat(disconnected).containsExactly(former, former);
    }

    @Test
    void upgradesAGroupOfRelease04() throws IOException {
        GoldenResources golden = GoldenResources.create(api.client(), "group.yaml", RedisGroup.class);
        pods.run();

        settleGroup(30);

        assertThat(degraded()).startsWith("AsExpected");
        assertThat(endpoints("demo-rw")).containsExactly(group().getStatus().primary());
        assertThat(redisPods())
                .hasSize(3)
                .allSatisfy(pod -> assertThat(pod.getSpec().getInitContainers())
                        .anyMatch(container -> container.getImage().equals(IMAGES.agent())));
        golden.assertKept();
    }

    @Test
    void onlyTheLeaderOverrulesAHigherMapVersion() {
        applyGroup("replicas: 2");
        settleGroup(2);
        PrimaryService.of(service("demo-rw")).orElseThrow().select(api.client(), "demo-group-2", 1000, now);
        ofGroup.hasLeader(false);
        settleGroup(1);
        assertThat(endpoints("demo-rw")).containsExactly("demo-group-2");

        ofGroup.hasLeader(true);
        settleGroup(1);
        assertThat(endpoints("demo-rw")).containsExactly("demo-group-0");
        assertThat(PrimaryService.of(service("demo-rw")).orElseThrow().mapVersion())
                .isEqualTo(7);
    }

    @Test
    void aSurplusPrimarySwitchesOverAndLeavesBeforeItsPodIsRemoved() {
        applyGroup("replicas: 2");
        ofGroup.switchover("mymaster", "demo-group-2");
        settleGroup(2);
        applyGroup("replicas: 1");
        settleGroup(3);
        assertThat(endpoints("demo-rw")).containsExactly("demo-group-0");
        assertThat(ofGroup.startedOperations()).containsExactly("remove-replica [demo-group-2]");
        assertThat(endpoints("demo-group-nodes")).hasSize(3);

        ofGroup.finishAll(Optional.of(now));
        settleGroup(1);
        assertThat(endpoints("demo-group-nodes")).hasSize(2);
    }

    @Test
    void aClusterWithTheSameNameIsNotTouched() {
        applySpec("{}");
        settle();
        Map<String, String> before = versions();
        applyGroup("replicas: 2");
        settleGroup(3);
        reconcileOnce();

        assertThat(versions()).isEqualTo(before);
        assertThat(status("Degraded")).startsWith("False");
        assertThat(degraded()).startsWith("AsExpected");
        assertThat(endpoints("demo")).hasSize(6).allMatch(pod -> pod.startsWith("demo-shard-"));
    }

    @Test
    void theTokensOfAClusterAreNotAdopted() {
        var cluster = api.client().resource(Clusters.named("demo-group")).create();
        new Reconciliation(cluster, api.live(cluster), api.client(), settings(coordinators)).run();
        applyGroup("{}");
        settleGroup(1);
        assertThat(degraded())
                .startsWith("NameTaken: the Secret demo-group-api")
                .contains("RedisGroup");
    }

    @Test
    void keptVolumesRefuseAnotherMasterName() {
        ofGroup.voters().add(NAMES.coordinatorId(0));
        api.client()
                .resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("store-" + NAMES.coordinatorId(0))
                        .withNamespace("ns")
                        .withLabels(NAMES.selector(ResourceNames.COORDINATOR))
                        .endMetadata()
                        .withNewSpec()
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
        applyGroup("{replicas: 2, coordinators: {count: 1}}");
        settleGroup(2);
        LiveResources live = api.live(group());
        api.client().resource(group()).delete();
        ClusterReconciler.WATCHED.forEach(type ->
                live.all(type).forEach(each -> api.client().resource(each).delete()));

        applyGroup("masterName: other");
        settleGroup(1);
        assertThat(degraded()).startsWith("KeptVolumesDiffer").contains("mymaster", "slotkeeper.io/group=demo");
        assertThat(shardSets()).isEmpty();
    }

    @Test
    void writableReplicasAreRefusedOnlyInAGroup() {
        String spec = "redis: {config: {replica-read-only: no}}";
        assertThat(SpecChecks.problem(Clusters.group("demo", spec)))
                .get()
                .asString()
                .contains("former primary");
        assertThat(SpecChecks.problem(Clusters.of("demo", spec))).isEmpty();
    }

    private void applyGroup(String spec) {
        RedisGroup desired = Clusters.group("demo", spec);
        RedisGroup current = group();
        if (current == null) {
            api.client().resource(desired).create();
        } else {
            current.setSpec(desired.getSpec());
            api.client().resource(current).update();
        }
    }

    private RedisGroup group() {
        return api.client()
                .resources(RedisGroup.class)
                .inNamespace("ns")
                .withName("demo")
                .get();
    }

    private String degraded() {
        return group().getStatus().conditions().stream()
                .filter(each -> each.getType().equals("Degraded"))
                .map(each -> each.getReason() + ": " + each.getMessage())
                .findFirst()
                .orElseThrow();
    }

    private void settleGroup(int rounds) {
        for (int i = 0; i < rounds; i++) {
            startNewServers();
            new ClusterReconciler.ForGroups(settings(ofGroup)).reconcile(group(), context(api.live(group())));
            pods.run();
            now = now.plusSeconds(1);
        }
    }

    private Service service(String name) {
        return api.client().services().inNamespace("ns").withName(name).require();
    }

    private Stream<String> endpoints(String service) {
        Map<String, String> selector = service(service).getSpec().getSelector();
        List<Pod> selected = selector.isEmpty()
                ? List.of()
                : api.client()
                        .pods()
                        .inNamespace("ns")
                        .withLabels(selector)
                        .list()
                        .getItems();
        return selected.stream().map(pod -> pod.getMetadata().getName()).sorted();
    }

    /** Returns a stub with the parts of JOSDK's context that the reconciler uses. */
    @SuppressWarnings("unchecked") // The proxy of a generic interface has no type argument.
    private Context<RedisGroup> context(LiveResources live) {
        return (Context<RedisGroup>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Context.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getClient" -> api.client();
                    case "getSecondaryResourcesAsStream" -> live.all((Class<? extends HasMetadata>) arguments[0]);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
