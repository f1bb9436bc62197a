package io.slotkeeper.k8s.reconcile;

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
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.redis.PasswordProbe;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.ResourceNames;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reconciles a cluster whenever its spec or one of its resources changes. Also reconciles periodically, because the
 * coordinators do not notify the Kubernetes operator of changes.
 *
 * <p>JOSDK never calls the reconciler concurrently for the same cluster.
 */
@ControllerConfiguration(name = "redisclusters")
public final class ClusterReconciler implements Reconciler<RedisCluster> {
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

    private final Images images;
    private final CoordinatorsFactory coordinators;
    private final PasswordProbe passwordProbe;
    private final Clock clock;
    private final ResyncIntervals intervals;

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

    /** Creates a reconciler with the dependencies that tests replace. */
    public ClusterReconciler(
            Images images,
            CoordinatorsFactory coordinators,
            PasswordProbe passwordProbe,
            Clock clock,
            ResyncIntervals intervals) {
        this.images = images;
        this.coordinators = coordinators;
        this.passwordProbe = passwordProbe;
        this.clock = clock;
        this.intervals = intervals;
    }

    @Override
    public UpdateControl<RedisCluster> reconcile(RedisCluster cluster, Context<RedisCluster> context) {
        return reconcileThen(cluster, context, finished -> false);
    }

    /**
     * Reconciles a resource of either kind.
     *
     * @param lastStep runs after the reconciliation, and returns whether it has to run again soon
     */
    <R extends RedisResource> UpdateControl<R> reconcileThen(
            R cluster, Context<R> context, Predicate<Reconciliation> lastStep) {
        Applier applier = new Applier(context.getClient());
        // JOSDK's cached copy may lack the status that the last reconciliation wrote, including the steps of a rolling
        // update.
        Optional<R> current = applier.current(cluster);
        if (current.isEmpty()) {
            return UpdateControl.noUpdate();
        }
        Reconciliation reconciliation = new Reconciliation(
                current.get(), new CachedResources(context), applier, passwordProbe, clock.instant());
        boolean inProgress = reconciliation.run(images, coordinators);
        boolean busy = lastStep.test(reconciliation) || inProgress;
        // The reconciliation has already written the status by server-side apply.
        return UpdateControl.<R>noUpdate().rescheduleAfter(busy ? intervals.busy() : intervals.idle());
    }

    @Override
    public List<EventSource<?, RedisCluster>> prepareEventSources(EventSourceContext<RedisCluster> context) {
        return WATCHED.stream()
                .<EventSource<?, RedisCluster>>map(type -> watch(type, ResourceNames.CLUSTER, context))
                .toList();
    }

    /** Returns a watch of the resources whose label {@code ownerLabel} names their cluster or group. */
    static <T extends HasMetadata, R extends RedisResource> InformerEventSource<T, R> watch(
            Class<T> type, String ownerLabel, EventSourceContext<R> context) {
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

    /** The resources in the watch caches. */
    private record CachedResources(Context<?> context) implements LiveResources {
        @Override
        public <T extends HasMetadata> Stream<T> all(Class<T> type) {
            return context.getSecondaryResourcesAsStream(type);
        }

        @Override
        public Set<Class<? extends HasMetadata>> types() {
            return WATCHED;
        }
    }
}
