package io.slotkeeper.k8s.mock;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import io.slotkeeper.k8s.api.CrdManifest;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An in-process API server: fabric8's mock with server-side apply, kubectl support, and the CRD installed. */
public final class ApiServer implements AutoCloseable {
    /** Shared by the parts of the mock, which only read it. */
    static final CustomResourceDefinition CRD = CrdManifest.load(RedisCluster.class);

    /** Shared, because each instance would scan the Kubernetes types again. */
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    /**
     * A strong reference, without which the logger would lose its level. {@link #calls()} has the information that it
     * would print.
     */
    private static final Logger REQUEST_LOG = Logger.getLogger(MockWebServer.class.getName());

    private static final CustomResourceDefinitionContext CLUSTERS = CustomResourceDefinitionContext.fromCrd(CRD);

    private static final CustomResourceDefinitionContext GROUPS =
            CustomResourceDefinitionContext.fromCrd(CrdManifest.load(RedisGroup.class));

    private final ApplyDispatcher dispatcher = new KubectlDispatcher();
    private final KubernetesMockServer server =
            new KubernetesMockServer(new Context(), new MockWebServer(), new HashMap<>(), dispatcher, false);
    private final KubernetesClient client;

    /** Starts the server. */
    public ApiServer() {
        dispatcher.expectCustomResource(CLUSTERS);
        dispatcher.expectCustomResource(GROUPS);
        dispatcher.expectCustomResource(
                CustomResourceDefinitionContext.fromCrd(CrdManifest.load(RedisCoordinatorSet.class)));
        dispatcher.expectCustomResource(new CustomResourceDefinitionContext.Builder()
                .withGroup("monitoring.coreos.com")
                .withVersion("v1")
                .withKind("ServiceMonitor")
                .withPlural("servicemonitors")
                .withScope("Namespaced")
                .build());
        REQUEST_LOG.setLevel(Level.WARNING);
        server.init();
        client = server.createClient(
                (KubernetesClientBuilder builder) -> builder.withKubernetesSerialization(SERIALIZATION));
    }

    /** Returns the shared client, which callers must not close. */
    public KubernetesClient client() {
        return client;
    }

    /** Returns a new client that the caller closes. The name identifies its calls. */
    public KubernetesClient newClient(String name) {
        Config config =
                new ConfigBuilder(client.getConfiguration()).withUserAgent(name).build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    /** Returns all calls so far. */
    public List<Call> calls() {
        return dispatcher.calls();
    }

    /** Returns the calls of the named client. */
    public Set<Call> calls(String name) {
        return dispatcher.calls().stream()
                .filter(call -> call.caller().equals(name))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Makes every call with this method fail if its path contains the given part. */
    public void refuse(String method, String pathPart, int status, String message) {
        dispatcher.refuse(new ApplyDispatcher.Refusal(method, pathPart, status, message));
    }

    /**
     * Makes every call fail from the n-th write on, counted from 1, as if the caller had been killed; 0 disables this.
     * Returns the number of writes since the last call of this method.
     */
    public int failFromWrite(int n) {
        return dispatcher.failFromWrite(n);
    }

    /** Removes all failures that {@link #refuse} has set up. */
    public void refuseNothing() {
        dispatcher.refuseNothing();
    }

    /** Returns the live resources of a cluster. Each type is read from the server once. */
    public LiveResources live(RedisResource cluster) {
        Map<Class<?>, List<? extends HasMetadata>> read = new HashMap<>();
        return new LiveResources() {
            @Override
            public <T extends HasMetadata> Stream<T> all(Class<T> type) {
                return read
                        .computeIfAbsent(
                                type,
                                any -> client.resources(type)
                                        .inNamespace(cluster.getMetadata().getNamespace())
                                        .withLabel(
                                                ResourceNames.of(cluster).ownerLabel(),
                                                cluster.getMetadata().getName())
                                        .list()
                                        .getItems())
                        .stream()
                        .map(type::cast);
            }
        };
    }

    @Override
    public void close() {
        client.close();
        server.destroy();
    }
}
