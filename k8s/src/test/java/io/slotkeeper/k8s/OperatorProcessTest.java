package io.slotkeeper.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.OperatorProcess.OperatorOptions;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.install.OperatorRights;
import io.slotkeeper.k8s.mock.ApiServer;
import io.slotkeeper.k8s.mock.Call;
import io.slotkeeper.k8s.mock.PodController;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.ResyncIntervals;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the whole Kubernetes operator, with its watches and leader election, against the mock API server. */
@Tag("full")
class OperatorProcessTest {
    private static final ResyncIntervals FAST = new ResyncIntervals(Duration.ofMillis(200), Duration.ofMillis(200));
    /** An unreleased Lease lasts 15 s, and the machine may be busy. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /**
     * The permissions that this test does not exercise. Rolling update steps need coordinators (see
     * {@code ReconciliationTest}), some kinds of resource are never surplus here, and only other API servers require
     * one of the permissions.
     */
    private static final List<String> NOT_EXERCISED = List.of(
            "update redisclusters/finalizers",
            "update redisgroups/finalizers",
            "update rediscoordinatorsets/finalizers",
            "delete statefulsets",
            "delete services",
            "delete serviceaccounts",
            "delete poddisruptionbudgets",
            "create jobs",
            "delete jobs",
            "get pods",
            "delete pods",
            "patch persistentvolumeclaims",
            "delete persistentvolumeclaims",
            "update leases");

    @Test
    void needsExactlyThePermissionsOfItsManifests() {
        try (ApiServer api = new ApiServer()) {
            prepare(api);
            try (OperatorProcess operator =
                    new OperatorProcess(api.newClient("operator"), options(Optional.of("home")), FAST)) {
                operator.start();
                create(api, """
                        auth: {secretName: pw}
                        monitoring: {serviceMonitor: true, dashboard: true}
                        backup: {schedule: '15 2 * * *', volumeClaim: backups}
                        """);
                await(() -> statefulSets(api) == 4);
                await(() -> api.calls("operator").contains(new Call("operator", "list", "", "events")));
                new PodController(api.client()).run();
                await(() -> zonesKnown(api) == 6);
                change(api, "auth: {secretName: pw}\nnetwork: {policies: false}");
                await(() -> api.client()
                        .network()
                        .networkPolicies()
                        .inNamespace("ns")
                        .list()
                        .getItems()
                        .isEmpty());
                change(api, "auth: {secretName: missing}");
                await(() -> !api.client()
                        .v1()
                        .events()
                        .inNamespace("ns")
                        .list()
                        .getItems()
                        .isEmpty());
                api.client().resource(Clusters.group("demo", "{}")).create();
                await(() -> statefulSets(api) == 6);
                await(() -> api.calls("operator")
                        .contains(new Call("operator", "patch", "slotkeeper.io", "redisgroups/status")));
                api.client()
                        .resource(Serialization.unmarshal(
                                "apiVersion: slotkeeper.io/v1alpha1\nkind: RedisCoordinatorSet\nmetadata: {name: all, namespace: ns}\nspec: {}",
                                RedisCoordinatorSet.class))
                        .create();
                api.client()
                        .resource(Clusters.group("member", "coordinators: {shared: all}"))
                        .create();
                await(() -> api.calls("operator")
                        .containsAll(List.of(
                                new Call("operator", "patch", "slotkeeper.io", "rediscoordinatorsets/status"),
                                new Call("operator", "update", "", "secrets"))));
            }
            Set<Call> calls = api.calls("operator");
            List<PolicyRule> rules = Stream.concat(
                            OperatorRights.clusterRules().stream(), OperatorRights.leaderElectionRules().stream())
                    .toList();
            calls.removeIf(call -> call.resource().equals("selfsubjectrulesreviews"));
            assertThat(calls)
                    .allSatisfy(call -> assertThat(rules)
                            .as(call + " must be permitted by a rule")
                            .anyMatch(call::isAllowedBy));
            assertThat(unused(rules, calls)).containsExactlyElementsOf(NOT_EXERCISED);
        }
    }

    /** Helm installs no CRD during an upgrade. */
    @Test
    void managesClustersWithoutTheCrdOfGroupsAndNoticesItsInstallation() {
        try (ApiServer api = new ApiServer();
                OperatorProcess operator =
                        new OperatorProcess(api.newClient("operator"), options(Optional.empty()), FAST)) {
            prepare(api);
            api.refuse("GET", "/redisgroups", 404, "the server could not find the requested resource");
            operator.start();
            create(api, "{}");
            await(() -> statefulSets(api) == 4);
            assertThat(operator.kindInstalled()).isNotDone();

            api.refuseNothing();
            await(() -> operator.kindInstalled().isDone());
        }
    }

    private static List<String> unused(List<PolicyRule> rules, Set<Call> calls) {
        List<String> unused = new ArrayList<>();
        for (PolicyRule rule : rules) {
            for (String resource : rule.getResources()) {
                for (String verb : rule.getVerbs()) {
                    Call call = new Call("operator", verb, rule.getApiGroups().get(0), resource);
                    if (!calls.contains(call)) {
                        unused.add(verb + " " + resource);
                    }
                }
            }
        }
        return unused;
    }

    @Test
    void theStandbyOperatorTakesOverWhenTheLeaderStops() {
        try (ApiServer api = new ApiServer()) {
            prepare(api);
            OperatorProcess first = new OperatorProcess(api.newClient("first"), options(Optional.of("home")), FAST);
            first.start();
            create(api, "{}");
            await(() -> statefulSets(api) == 4);
            try (OperatorProcess second =
                    new OperatorProcess(api.newClient("second"), options(Optional.of("home")), FAST)) {
                Thread waiting = new Thread(second::start);
                waiting.start();
                first.close();
                // The mock API server does not replay the events between a list and the following watch.
                // Clusters and groups each have a watch of their own.
                await(() -> Collections.frequency(api.calls(), new Call("second", "watch", "", "services")) >= 2);
                api.client()
                        .services()
                        .inNamespace("ns")
                        .withName("demo-stream")
                        .delete();
                await(() -> api.client()
                                .services()
                                .inNamespace("ns")
                                .withName("demo-stream")
                                .get()
                        != null);
            }
        }
    }

    /** Otherwise a Deployment could not replace its pods, because the new pod waits for the Lease of the old one. */
    @Test
    void anOperatorThatWaitsToBeElectedIsReady() throws IOException, InterruptedException {
        int port = FreePorts.reserve();
        OperatorOptions standby = new OperatorOptions(Set.of(), Images.ofRelease("1"), Optional.of("home"), port);
        try (ApiServer api = new ApiServer();
                OperatorProcess first =
                        new OperatorProcess(api.newClient("first"), options(Optional.of("home")), FAST);
                OperatorProcess second = new OperatorProcess(api.newClient("second"), standby, FAST)) {
            prepare(api);
            first.start();
            create(api, "{}");
            await(() -> statefulSets(api) == 4);
            assertThat(api.client()
                            .leases()
                            .inNamespace("home")
                            .withName(ResourceNames.MANAGER)
                            .get()
                            .getSpec()
                            .getHolderIdentity())
                    .as("the pod that leads")
                    .startsWith(OperatorProcess.hostName() + "_");
            second.start();
            HttpRequest ready = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/health/ready"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(ready, HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private static OperatorOptions options(Optional<String> leaseNamespace) {
        return new OperatorOptions(Set.of(), Images.ofRelease("1"), leaseNamespace, 0);
    }

    private static void prepare(ApiServer api) {
        KubernetesClient user = api.client();
        user.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("machine")
                        .endMetadata()
                        .build())
                .create();
        user.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("pw")
                        .withNamespace("ns")
                        .endMetadata()
                        .addToData("password", "cHc=")
                        .build())
                .create();
    }

    private static void create(ApiServer api, String spec) {
        api.client().resource(Clusters.of("demo", spec)).create();
    }

    /** Changes the spec. Retries on a conflict, because the Kubernetes operator writes to the same object. */
    private static void change(ApiServer api, String spec) {
        boolean changed = false;
        while (!changed) {
            RedisCluster current = api.client()
                    .resources(RedisCluster.class)
                    .inNamespace("ns")
                    .withName("demo")
                    .get();
            current.setSpec(Clusters.of("demo", spec).getSpec());
            try {
                api.client().resource(current).update();
                changed = true;
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).as(e.getMessage()).isEqualTo(409);
            }
        }
    }

    private static int statefulSets(ApiServer api) {
        return api.client()
                .apps()
                .statefulSets()
                .inNamespace("ns")
                .list()
                .getItems()
                .size();
    }

    private static long zonesKnown(ApiServer api) {
        return api.client().pods().inNamespace("ns").list().getItems().stream()
                .filter(pod ->
                        "unknown".equals(pod.getMetadata().getAnnotations().get("slotkeeper.io/zone")))
                .count();
    }

    private static void await(BooleanSupplier condition) {
        org.awaitility.Awaitility.await().atMost(TIMEOUT).until(condition::getAsBoolean);
    }
}
