package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.slotkeeper.k8s.api.RedisResource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders all resources of a cluster, in the order in which they are applied. Performs no I/O.
 *
 * <pre>
 * kind                 name                   purpose
 * ServiceAccount       pods                   has no token and no permissions
 * ConfigMap            nodes                  redis.conf and the container scripts
 * ConfigMap            coordinator            the members of the group, and the initial cluster size
 * Service              CLUSTER                entry point for Redis clients; a group has rw, ro and sentinel instead
 * Service              stream                 REST and the slot map stream
 * Service              nodes, coordinator     headless, for discovery between pods
 * Service              POD-outside, outside   if network.podServices is set
 * NetworkPolicy        nodes, coordinator     unless network.policies is false
 * PodDisruptionBudget  nodes                  forbids the eviction of joining pods
 * PodDisruptionBudget  one per StatefulSet    allows one eviction at a time
 * StatefulSet          coordinator, shard-N
 * CronJob              backup                 if the spec has backups
 * Job                  bootstrap              if the spec has one; it is applied only until it has succeeded
 * ServiceMonitor       CLUSTER                if monitoring.serviceMonitor is true
 * ConfigMap            dashboard              if monitoring.dashboard is true
 * </pre>
 */
public final class Rendering {
    private Rendering() {}

    /**
     * Returns the resources. Each has the cluster as its owner, so Kubernetes deletes it together with the cluster.
     *
     * @throws InvalidSpecException if a pod template or metadata of the spec is refused
     */
    public static List<HasMetadata> of(RenderRequest request) {
        PodTemplates.checkKeys("volumeClaimMetadata", request.spec().volumeClaimMetadata());
        List<HasMetadata> all = new ArrayList<>();
        Protection protection = new Protection(request, request.names());
        CoordinatorPods coordinators = new CoordinatorPods(request);
        RedisPods redis = new RedisPods(request);
        all.add(protection.account());
        if (request.names().hasNodes()) {
            all.add(redis.configuration());
            all.add(protection.joiningBudget());
        }
        all.addAll(new Services(request, request.names()).render());
        if (request.spec().network().policies()) {
            all.addAll(protection.policies());
        }
        if (request.hasOwnCoordinators()) {
            all.add(coordinators.configuration());
            all.add(protection.coordinatorBudget());
            all.add(coordinators.render());
        }
        request.podsBySet().forEach((number, pods) -> {
            all.add(protection.shardBudget(number));
            all.add(redis.render(number, pods));
        });
        if (request.spec().backup() != null) {
            all.add(new JobPods(request).backup());
        }
        if (request.spec().bootstrap() != null) {
            all.add(new JobPods(request).bootstrap());
        }
        Monitoring monitoring = new Monitoring(request);
        if (request.spec().monitoring().serviceMonitor()) {
            all.add(monitoring.serviceMonitor());
        }
        if (request.spec().monitoring().dashboard()) {
            all.add(monitoring.dashboard());
        }
        all.forEach(resource -> finish(resource, request.cluster()));
        return all;
    }

    /**
     * Adds the owner reference and a hash of the whole resource. A live resource with a different hash is applied
     * again.
     */
    private static void finish(HasMetadata resource, RedisResource cluster) {
        resource.getMetadata().setOwnerReferences(List.of(owner(cluster)));
        String digest = Digest.of(resource);
        resource.getMetadata().getAnnotations().put(ResourceNames.RENDERED, digest);
    }

    static OwnerReference owner(RedisResource cluster) {
        return new OwnerReferenceBuilder()
                .withApiVersion(cluster.getApiVersion())
                .withKind(cluster.getKind())
                .withName(cluster.getMetadata().getName())
                .withUid(cluster.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }

    /** A spec that cannot be rendered. The message names the field and the reason. */
    public static final class InvalidSpecException extends RuntimeException {
        InvalidSpecException(String message) {
            super(message);
        }
    }

    static String resource(String name) {
        try (InputStream in = Rendering.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
