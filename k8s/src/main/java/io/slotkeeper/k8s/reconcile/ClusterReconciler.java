package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.coordinators.ApiAccess;
import io.slotkeeper.k8s.coordinators.CoordinatorApi;
import io.slotkeeper.k8s.coordinators.PodAddresses;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryService;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Reconciles a resource whenever its spec or one of its resources changes. Also reconciles periodically, because the
 * coordinators do not notify the Kubernetes operator of changes. A group is reconciled as a cluster with one shard, and
 * shared coordinators as a cluster without shards.
 *
 * <p>JOSDK never calls the reconciler concurrently for the same resource. It needs a subclass for each kind.
 */
public abstract class ClusterReconciler<R extends RedisResource> implements Reconciler<R> {
    /**
     * The resource types to watch: everything with the operator's label, whether the operator created it directly or
     * through a controller.
     */
    public static final Set<Class<? extends HasMetadata>> WATCHED = Set.of(
            StatefulSet.class,
            Pod.class,
            Service.class,
            ConfigMap.class,
            ServiceAccount.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class,
            CronJob.class,
            Job.class);

    private static final String LABELS = "app.kubernetes.io/managed-by=" + ResourceNames.MANAGER;

    private final Settings settings;
    private final Map<Class<?>, InformerEventSource<?, R>> watches = new ConcurrentHashMap<>();

    /**
     * The intervals at which a cluster is reconciled when no event arrives.
     *
     * @param busy the interval while a change is in progress or the cluster is not ready
     * @param idle the interval at all other times
     */
    public record ResyncIntervals(Duration busy, Duration idle) {
        /** The intervals that are used in production. */
        public static final ResyncIntervals DEFAULT =
                new ResyncIntervals(Duration.ofSeconds(2), Duration.ofSeconds(15));
    }

    /** What the reconcilers of all kinds share. Tests replace the clients and the clock. */
    public record Settings(
            Images images,
            BiFunction<List<Pod>, ApiAccess, Optional<CoordinatorApi>> coordinators,
            RedisServers servers,
            Clock clock,
            ResyncIntervals intervals) {
        /** Returns the settings for real coordinators and servers. */
        public static Settings of(Images images, ResyncIntervals intervals) {
            return new Settings(
                    images,
                    (pods, access) -> PodAddresses.coordinators(pods, Ports.HTTP, access),
                    new RedisServers(),
                    Clock.systemUTC(),
                    intervals);
        }
    }

    @ControllerConfiguration(name = "redisclusters")
    public static final class ForClusters extends ClusterReconciler<RedisCluster> {
        public ForClusters(Settings settings) {
            super(settings);
        }
    }

    @ControllerConfiguration(name = "redisgroups")
    public static final class ForGroups extends ClusterReconciler<RedisGroup> {
        public ForGroups(Settings settings) {
            super(settings);
        }
    }

    @ControllerConfiguration(name = "rediscoordinatorsets")
    public static final class ForCoordinatorSets extends ClusterReconciler<RedisCoordinatorSet> {
        public ForCoordinatorSets(Settings settings) {
            super(settings);
        }
    }

    private ClusterReconciler(Settings settings) {
        this.settings = settings;
    }

    @Override
    public UpdateControl<R> reconcile(R cluster, Context<R> context) {
        LiveResources live = context::getSecondaryResourcesAsStream;
        // Read before the coordinators are asked, so that their answer cannot overwrite a newer one.
        Optional<PrimaryService> service = live.all(Service.class)
                .flatMap(each -> PrimaryService.of(each).stream())
                .findFirst();
        // JOSDK's cached copy may lack the status that the last reconciliation wrote, including the steps of a rolling
        // update.
        R current = context.getClient().resource(cluster).get();
        if (current == null || current.isMarkedForDeletion()) {
            return UpdateControl.noUpdate();
        }
        Reconciliation reconciliation = new Reconciliation(current, live, context.getClient(), settings);
        boolean busy = reconciliation.run();
        if (cluster instanceof RedisGroup && service.isPresent()) {
            busy |= new GroupServices(reconciliation, context.getClient(), settings.servers()).update(service.get());
        }
        // The reconciliation has already written the status by server-side apply.
        ResyncIntervals intervals = settings.intervals();
        return UpdateControl.<R>noUpdate().rescheduleAfter(busy ? intervals.busy() : intervals.idle());
    }

    @Override
    public List<EventSource<?, R>> prepareEventSources(EventSourceContext<R> context) {
        WATCHED.forEach(type -> watches.put(type, watch(type, context)));
        return List.copyOf(watches.values());
    }

    /** Returns the watched resources of all owners; none if the kind is not registered. JOSDK must have started. */
    public <T> Stream<T> cached(Class<T> type) {
        return Stream.ofNullable(watches.get(type))
                .flatMap(watch -> watch.list())
                .map(type::cast);
    }

    /** Returns a watch of the resources whose label names their owner. */
    private <T extends HasMetadata> InformerEventSource<T, R> watch(Class<T> type, EventSourceContext<R> context) {
        String ownerLabel =
                ResourceNames.Kind.of(context.getPrimaryResourceClass()).ownerLabel();
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(type, context.getPrimaryResourceClass())
                        .withName(type.getSimpleName())
                        .withLabelSelector(LABELS + "," + ownerLabel)
                        .withSecondaryToPrimaryMapper(resource -> ownerOf(resource, ownerLabel))
                        .build(),
                context);
    }

    private static Set<ResourceID> ownerOf(HasMetadata resource, String ownerLabel) {
        String owner = resource.getMetadata().getLabels().get(ownerLabel);
        return owner == null
                ? Set.of()
                : Set.of(new ResourceID(owner, resource.getMetadata().getNamespace()));
    }

    /** The cached resources of one cluster. The cache may lag slightly behind the API server. */
    public interface LiveResources {
        /** Returns all resources of a type that have the cluster's label. */
        <T extends HasMetadata> Stream<T> all(Class<T> type);

        /** Returns the resources of all watched types except pods. */
        default Stream<HasMetadata> allButPods() {
            return ClusterReconciler.WATCHED.stream()
                    .filter(type -> type != Pod.class)
                    .flatMap(this::all);
        }

        /** Returns the resource with the same type and name, which must be a watched type. */
        default Optional<? extends HasMetadata> find(HasMetadata like) {
            String name = name(like);
            return all(like.getClass()).filter(live -> name(live).equals(name)).findFirst();
        }
    }
}
