package io.slotkeeper.k8s;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RuntimeInfo;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.ControllerConfigurationOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.reconcile.ClusterReconciler;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryRouter;
import io.slotkeeper.k8s.route.StreamPrimaryFeed;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running Kubernetes operator: the Java Operator SDK (JOSDK) with a reconciler for each kind, leader election, the
 * {@link PrimaryRouter} and the health endpoints.
 *
 * <p>{@link #start} and {@link #close} block, and may be called from any thread.
 */
public final class OperatorProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorProcess.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final Operator operator;
    private final OperatorEndpoints endpoints;
    private final OperatorOptions options;
    private final Duration availabilityInterval;
    private final ClusterReconciler<RedisGroup> groups;
    private final ClusterReconciler<RedisCoordinatorSet> coordinatorSets;
    private final PrimaryRouter router;
    private final CompletableFuture<Void> kindInstalled = new CompletableFuture<>();
    private final CompletableFuture<Void> leadershipLost = new CompletableFuture<>();
    private volatile boolean elected;

    /** Creates the operator without starting it. The operator takes ownership of the client and closes it. */
    public OperatorProcess(KubernetesClient client, OperatorOptions options) {
        this(client, options, ClusterReconciler.ResyncIntervals.DEFAULT);
    }

    OperatorProcess(KubernetesClient client, OperatorOptions options, ClusterReconciler.ResyncIntervals intervals) {
        this.options = options;
        this.availabilityInterval = intervals.idle();
        this.endpoints = new OperatorEndpoints(options.httpPort(), this::leads, this::areWatchesHealthy);
        this.operator = new Operator(overrider -> configure(overrider, client));
        ClusterReconciler.Settings settings = ClusterReconciler.Settings.of(options.images(), intervals);
        operator.register(new ClusterReconciler.ForClusters(settings), this::configureNamespaces);
        this.groups = new ClusterReconciler.ForGroups(settings);
        this.coordinatorSets = new ClusterReconciler.ForCoordinatorSets(settings);
        PrimaryRouter.Caches caches = new PrimaryRouter.Caches() {
            @Override
            public Stream<Service> services() {
                return groups.cached(Service.class);
            }

            @Override
            public Stream<Pod> pods() {
                return Stream.concat(groups.cached(Pod.class), coordinatorSets.cached(Pod.class));
            }
        };
        this.router = new PrimaryRouter(client, caches, StreamPrimaryFeed::new, Clock.systemUTC());
    }

    private boolean leads() {
        return options.leaseNamespace().isEmpty() || (elected && !leadershipLost.isDone());
    }

    private boolean areWatchesHealthy() {
        RuntimeInfo info = operator.getRuntimeInfo();
        return info.isStarted() && info.allEventSourcesAreHealthy();
    }

    private void configure(ConfigurationServiceOverrider overrider, KubernetesClient client) {
        overrider
                .withKubernetesClient(client)
                .withMetrics(endpoints)
                .withCloseClientOnStop(true)
                .withStopOnInformerErrorDuringStartup(true)
                .withReconciliationTerminationTimeout(STOP_TIMEOUT);
        options.leaseNamespace()
                .ifPresent(namespace -> overrider.withLeaderElectionConfiguration(
                        LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(ResourceNames.MANAGER)
                                .withLeaseNamespace(namespace)
                                .withIdentity(hostName() + "_" + UUID.randomUUID())
                                .withLeaderCallbacks(new LeaderCallbacks(
                                        () -> elected = true, () -> leadershipLost.complete(null), leader -> {}))
                                .build()));
    }

    /** Returns the host name. In a pod, this is the name of the pod. */
    static String hostName() {
        String fromEnvironment = System.getenv("HOSTNAME");
        if (fromEnvironment != null && !fromEnvironment.isBlank()) {
            return fromEnvironment;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return ResourceNames.MANAGER;
        }
    }

    private void configureNamespaces(ControllerConfigurationOverrider<?> settings) {
        settings.withFieldManager(ResourceNames.MANAGER);
        if (options.namespaces().isEmpty()) {
            settings.watchingAllNamespaces();
        } else {
            settings.settingNamespaces(options.namespaces());
        }
    }

    /**
     * Starts the operator and returns when its watches are running. With leader election, reconciliation begins only
     * after this instance has been elected.
     *
     * @throws RuntimeException if the API server is unreachable, the CRD of {@code RedisCluster} is not installed, or
     *     RBAC permissions are missing
     */
    public void start() {
        endpoints.start();
        boolean managesGroups = registerIfAvailable(RedisGroup.class, groups);
        registerIfAvailable(RedisCoordinatorSet.class, coordinatorSets);
        operator.start();
        if (managesGroups) {
            router.start();
        }
    }

    private <R extends RedisResource> boolean registerIfAvailable(Class<R> kind, Reconciler<R> reconciler) {
        if (isAvailable(kind)) {
            operator.register(reconciler, this::configureNamespaces);
            return true;
        }
        LOG.warn(
                "{} resources are not managed, because their CRD or the permission to list them is"
                        + " missing. Apply crd.yaml and clusterrole.yaml from deploy/kubernetes/manifests.",
                kind.getSimpleName());
        Thread.startVirtualThread(() -> awaitAvailability(kind));
        return false;
    }

    /**
     * Returns whether the CRD of a kind is installed and its resources may be listed. After an upgrade that may not be so,
     * because Helm installs no new CRD, and users may maintain the RBAC rules themselves.
     *
     * @throws KubernetesClientException if the API server gives no clear answer
     */
    private boolean isAvailable(Class<? extends RedisResource> kind) {
        ListOptions one = new ListOptionsBuilder().withLimit(1L).build();
        var resources = operator.getKubernetesClient().resources(kind);
        try {
            if (options.namespaces().isEmpty()) {
                resources.inAnyNamespace().list(one);
            }
            options.namespaces()
                    .forEach(namespace -> resources.inNamespace(namespace).list(one));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND && e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    private void awaitAvailability(Class<? extends RedisResource> kind) {
        while (!kindInstalled.isDone()) {
            LockSupport.parkNanos(availabilityInterval.toNanos());
            try {
                if (!kindInstalled.isDone() && isAvailable(kind)) {
                    kindInstalled.complete(null);
                }
            } catch (KubernetesClientException e) {
                LOG.debug("Cannot check whether {} is installed: {}", kind.getSimpleName(), e.getMessage());
            }
        }
    }

    /**
     * Returns a future that completes when a CRD is installed after this instance has started without it.
     * The process must then be restarted, because JOSDK cannot add a reconciler while it runs.
     */
    public CompletableFuture<Void> kindInstalled() {
        return kindInstalled;
    }

    /**
     * Returns a future that completes when this instance loses the leadership. The process must then exit, because
     * another instance may already be the leader.
     */
    public CompletableFuture<Void> leadershipLost() {
        return leadershipLost;
    }

    /** Stops reconciling, releases the Lease and closes the client. */
    @Override
    public void close() {
        kindInstalled.cancel(false);
        router.close();
        operator.stop();
        endpoints.close();
    }

    /**
     * The settings of the Kubernetes operator.
     *
     * @param namespaces the namespaces to watch; empty for all
     * @param images the default images, for clusters whose spec names none
     * @param leaseNamespace the namespace of the Lease for leader election; empty to run without an election
     * @param httpPort the port of the health endpoints; 0 to disable them
     */
    public record OperatorOptions(
            Set<String> namespaces, Images images, Optional<String> leaseNamespace, int httpPort) {
        public OperatorOptions {
            namespaces = Set.copyOf(namespaces);
        }
    }
}
