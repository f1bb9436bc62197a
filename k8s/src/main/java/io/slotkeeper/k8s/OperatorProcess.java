package io.slotkeeper.k8s;

import io.fabric8.kubernetes.client.KubernetesClient;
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
import io.slotkeeper.k8s.coordinators.PodAddresses;
import io.slotkeeper.k8s.reconcile.ClusterReconciler;
import io.slotkeeper.k8s.reconcile.CoordinatorSetReconciler;
import io.slotkeeper.k8s.reconcile.GroupReconciler;
import io.slotkeeper.k8s.redis.RespClientDisconnector;
import io.slotkeeper.k8s.redis.RespPasswordProbe;
import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryRouter;
import io.slotkeeper.k8s.route.StreamPrimaryFeed;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
    private final OperatorMetrics metrics = new OperatorMetrics(this::leads, this::areWatchesHealthy);
    private final OperatorOptions options;
    private final Duration availabilityInterval;
    private final GroupReconciler groups;
    private final CoordinatorSetReconciler coordinatorSets;
    private final PrimaryRouter router;
    private final Optional<OperatorHealth> health;
    private final CompletableFuture<Void> kindInstalled = new CompletableFuture<>();
    private final CompletableFuture<Void> leadershipLost = new CompletableFuture<>();
    private volatile boolean elected;

    /** Creates the operator without starting it. The operator takes ownership of the client and closes it. */
    public OperatorProcess(KubernetesClient client, OperatorOptions options) {
        this(client, options, ClusterReconciler.ResyncIntervals.DEFAULT);
    }

    OperatorProcess(KubernetesClient client, OperatorOptions options, ClusterReconciler.ResyncIntervals intervals) {
        this.operator = new Operator(overrider -> configure(overrider, client, options));
        ClusterReconciler reconciler = new ClusterReconciler(
                options.images(),
                (pods, access) -> PodAddresses.coordinators(pods, Ports.HTTP, access),
                new RespPasswordProbe(),
                Clock.systemUTC(),
                intervals);
        operator.register(reconciler, settings -> configureNamespaces(settings, options));
        this.options = options;
        this.availabilityInterval = intervals.idle();
        this.groups = new GroupReconciler(reconciler, new RespClientDisconnector());
        this.coordinatorSets = new CoordinatorSetReconciler(reconciler);
        this.router =
                new PrimaryRouter(client, coordinatorSets.addedTo(groups), StreamPrimaryFeed::new, Clock.systemUTC());
        this.health = options.httpPort() == 0
                ? Optional.empty()
                : Optional.of(new OperatorHealth(options.httpPort(), this::areWatchesHealthy, metrics::scrape));
    }

    private boolean leads() {
        return options.leaseNamespace().isEmpty() || (elected && !leadershipLost.isDone());
    }

    private boolean areWatchesHealthy() {
        RuntimeInfo info = operator.getRuntimeInfo();
        return info.isStarted() && info.allEventSourcesAreHealthy();
    }

    private void configure(ConfigurationServiceOverrider overrider, KubernetesClient client, OperatorOptions options) {
        overrider
                .withKubernetesClient(client)
                .withMetrics(metrics)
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

    private static void configureNamespaces(ControllerConfigurationOverrider<?> settings, OperatorOptions options) {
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
        health.ifPresent(OperatorHealth::start);
        boolean managesGroups = registerIfAvailable(RedisGroup.class, groups);
        registerIfAvailable(RedisCoordinatorSet.class, coordinatorSets);
        operator.start();
        if (managesGroups) {
            router.start();
        }
    }

    private <R extends RedisResource> boolean registerIfAvailable(Class<R> kind, Reconciler<R> reconciler) {
        KindAvailability availability =
                new KindAvailability(kind, operator.getKubernetesClient(), options.namespaces());
        if (availability.check()) {
            operator.register(reconciler, settings -> configureNamespaces(settings, options));
            return true;
        }
        LOG.warn(
                "{} resources are not managed, because their CRD or the permission to list them is"
                        + " missing. Apply crd.yaml and clusterrole.yaml from deploy/kubernetes/manifests.",
                kind.getSimpleName());
        availability.completeWhenAvailable(kindInstalled, availabilityInterval);
        return false;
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
        health.ifPresent(OperatorHealth::close);
    }

    /** Returns the message of the root cause of a failure. */
    public static String rootCauseMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }
}
