package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryRouter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reconciles shared coordinators as a cluster without shards, and shares its pods with the {@code PrimaryRouter}. */
@ControllerConfiguration(name = "rediscoordinatorsets")
public final class CoordinatorSetReconciler implements Reconciler<RedisCoordinatorSet> {
    private final ClusterReconciler clusters;
    private volatile Optional<InformerEventSource<Pod, RedisCoordinatorSet>> pods = Optional.empty();

    /** Creates a reconciler that has the images, clients and intervals of the one for clusters. */
    public CoordinatorSetReconciler(ClusterReconciler clusters) {
        this.clusters = clusters;
    }

    @Override
    public UpdateControl<RedisCoordinatorSet> reconcile(RedisCoordinatorSet set, Context<RedisCoordinatorSet> context) {
        return clusters.reconcileThen(set, context, finished -> false);
    }

    @Override
    public List<EventSource<?, RedisCoordinatorSet>> prepareEventSources(
            EventSourceContext<RedisCoordinatorSet> context) {
        pods = Optional.of(ClusterReconciler.watch(Pod.class, ResourceNames.COORDINATOR_SET, context));
        List<EventSource<?, RedisCoordinatorSet>> sources = new ArrayList<>(List.of(pods.orElseThrow()));
        ClusterReconciler.WATCHED.stream()
                .filter(type -> type != Pod.class)
                .forEach(type -> sources.add(ClusterReconciler.watch(type, ResourceNames.COORDINATOR_SET, context)));
        return sources;
    }

    /** Returns the caches of the groups, with the pods of all shared coordinators. */
    public PrimaryRouter.Caches addedTo(PrimaryRouter.Caches groups) {
        return new PrimaryRouter.Caches() {
            @Override
            public Stream<Service> services() {
                return groups.services();
            }

            @Override
            public Stream<Pod> pods() {
                return Stream.concat(groups.pods(), pods.stream().flatMap(InformerEventSource::list));
            }
        };
    }
}
