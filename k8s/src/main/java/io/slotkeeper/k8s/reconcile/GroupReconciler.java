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
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.redis.ClientDisconnector;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.route.PrimaryRouter;
import io.slotkeeper.k8s.route.PrimaryService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reconciles a group as a cluster with one shard, and then updates its Services ({@link GroupServices}). It also shares
 * its watch caches with the {@link PrimaryRouter}, once JOSDK has started them.
 */
@ControllerConfiguration(name = "redisgroups")
public final class GroupReconciler implements Reconciler<RedisGroup>, PrimaryRouter.Caches {
    private final ClusterReconciler clusters;
    private final ClientDisconnector disconnector;
    private volatile InformerEventSource<Service, RedisGroup> services;
    private volatile InformerEventSource<Pod, RedisGroup> pods;

    /** Creates a reconciler that has the images, clients and intervals of the one for clusters. */
    public GroupReconciler(ClusterReconciler clusters, ClientDisconnector disconnector) {
        this.clusters = clusters;
        this.disconnector = disconnector;
    }

    @Override
    public UpdateControl<RedisGroup> reconcile(RedisGroup group, Context<RedisGroup> context) {
        // Read before the coordinators are asked, so that their answer cannot overwrite a newer one.
        Optional<PrimaryService> service = context.getSecondaryResourcesAsStream(Service.class)
                .flatMap(each -> PrimaryService.of(each).stream())
                .findFirst();
        return clusters.reconcileThen(
                group,
                context,
                finished -> service.map(readWrite ->
                                new GroupServices(finished, context.getClient(), disconnector).update(readWrite))
                        .orElse(false));
    }

    @Override
    public List<EventSource<?, RedisGroup>> prepareEventSources(EventSourceContext<RedisGroup> context) {
        services = ClusterReconciler.watch(Service.class, ResourceNames.GROUP, context);
        pods = ClusterReconciler.watch(Pod.class, ResourceNames.GROUP, context);
        List<EventSource<?, RedisGroup>> sources = new ArrayList<>(List.of(services, pods));
        ClusterReconciler.WATCHED.stream()
                .filter(type -> type != Service.class && type != Pod.class)
                .forEach(type -> sources.add(ClusterReconciler.watch(type, ResourceNames.GROUP, context)));
        return sources;
    }

    @Override
    public Stream<Service> services() {
        return services.list();
    }

    @Override
    public Stream<Pod> pods() {
        return pods.list();
    }
}
