package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.annotation;
import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.reconcile.ClusterReconciler.LiveResources;
import io.slotkeeper.k8s.reconcile.Conditions.ClusterEvent;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.RollPlan.ReplacePod;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the Kubernetes operator's calls to the API server, except for the watches and for {@link Claims}.
 *
 * <p>Resources are changed by server-side apply with the field manager {@link ResourceNames#MANAGER}, so repeating a
 * change has no effect. Methods block. The class is stateless.
 */
final class Applier {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);
    private static final PatchContext APPLY = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(ResourceNames.MANAGER)
            .withForce(true)
            .build();

    private static final ResourceDefinitionContext SERVICE_MONITORS = new ResourceDefinitionContext.Builder()
            .withGroup("monitoring.coreos.com")
            .withVersion("v1")
            .withKind("ServiceMonitor")
            .withPlural("servicemonitors")
            .withNamespaced(true)
            .build();

    private final KubernetesClient client;

    /** Creates an applier. The caller must keep the client open while the applier is in use. */
    Applier(KubernetesClient client) {
        this.client = client;
    }

    /** Applies a resource if it is missing or differs from the desired state. */
    void apply(HasMetadata desired, LiveResources live) {
        Optional<? extends HasMetadata> existing = live.find(desired);
        if (existing.isEmpty() || Drift.differs(desired, existing.get())) {
            LOG.info(
                    "{} {}/{} is being {}.",
                    desired.getKind(),
                    desired.getMetadata().getNamespace(),
                    name(desired),
                    existing.isEmpty() ? "created" : "updated");
            client.resource(desired).patch(APPLY);
        }
    }

    /**
     * Returns whether a resource of this name exists outside the watch caches and has another owner. An apply would
     * take it over.
     */
    boolean isNameTaken(HasMetadata desired, LiveResources live) {
        return live.find(desired).isEmpty()
                && hasOtherOwner(client.resource(desired).get(), desired.getMetadata());
    }

    private static boolean hasOtherOwner(HasMetadata existing, ObjectMeta desired) {
        String owner = desired.getOwnerReferences().get(0).getUid();
        return existing != null && !existing.hasOwnerReferenceFor(owner);
    }

    /**
     * Applies a ServiceMonitor if it is missing or differs. The type exists only where the Prometheus operator is
     * installed.
     *
     * @return false if a ServiceMonitor with another owner has the name
     */
    boolean applyServiceMonitor(GenericKubernetesResource desired) {
        Resource<GenericKubernetesResource> monitor = client.genericKubernetesResources(SERVICE_MONITORS)
                .inNamespace(desired.getMetadata().getNamespace())
                .resource(desired);
        GenericKubernetesResource existing = monitor.get();
        if (hasOtherOwner(existing, desired.getMetadata())) {
            return false;
        }
        if (existing == null || Drift.differs(desired, existing)) {
            monitor.patch(APPLY);
        }
        return true;
    }

    /** Deletes the ServiceMonitor of a cluster. Does nothing if the cluster has none or the type is not installed. */
    void deleteServiceMonitor(RedisResource cluster) {
        Resource<GenericKubernetesResource> monitor = client.genericKubernetesResources(SERVICE_MONITORS)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(ResourceNames.of(cluster).prefix());
        GenericKubernetesResource existing = monitor.get();
        if (existing != null && existing.hasOwnerReferenceFor(cluster)) {
            monitor.delete();
        }
    }

    /** Returns the access to the volume claims of a cluster. */
    Claims claims(ResourceNames names) {
        return new Claims(client, names);
    }

    /**
     * Corrects a StatefulSet of a release up to 0.2.0, which has {@code whenScaled: Delete}. No pod restarts for this, so it
     * is safe while the cluster is paused.
     */
    void retainClaimsWhenScaled(StatefulSet set) {
        var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        if (policy == null || !"Delete".equals(policy.getWhenScaled())) {
            return;
        }
        LOG.info(
                "StatefulSet {}/{} now keeps its volumes when it is scaled down.",
                set.getMetadata().getNamespace(),
                name(set));
        tryUnlessChanged(() -> merge(
                set, Map.of("spec", Map.of("persistentVolumeClaimRetentionPolicy", Map.of("whenScaled", "Retain")))));
    }

    /** Deletes a resource that the spec no longer needs. Does nothing if the resource is already gone. */
    void delete(HasMetadata resource) {
        LOG.info(
                "Deleting {} {}/{}.", resource.getKind(), resource.getMetadata().getNamespace(), name(resource));
        client.resource(resource).delete();
    }

    /**
     * Deletes the pod with the given UID, so that its StatefulSet recreates it.
     *
     * @return true if the pod was deleted or was already gone; false if it changed concurrently, so the next
     *     reconciliation must decide again
     */
    boolean deletePod(ReplacePod pod, String namespace) {
        Pod existing = client.pods().inNamespace(namespace).withName(pod.pod()).get();
        return existing == null
                || !existing.getMetadata().getUid().equals(pod.uid())
                || tryUnlessChanged(() -> client.resource(existing)
                        .lockResourceVersion(existing.getMetadata().getResourceVersion())
                        .delete());
    }

    /** Runs an API call. Returns false if the resource was concurrently changed or deleted, which is not an error. */
    static boolean tryUnlessChanged(Runnable call) {
        try {
            call.run();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    /** Runs an API call. Returns empty if the Kubernetes operator lacks the permission for it. */
    static <T> Optional<T> unlessForbidden(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Annotates a pod with the zone of its Kubernetes node. The agent reads the zone from this annotation. */
    void annotateZone(Pod pod, String zoneLabel) {
        annotate(pod, Map.of(ResourceNames.ZONE, machineLabels(pod).getOrDefault(zoneLabel, "unknown")));
    }

    /** An operator with Roles only may not read nodes. Kubernetes 1.35 copies their topology labels to the pods. */
    private Map<String, String> machineLabels(Pod pod) {
        return unlessForbidden(() -> Optional.ofNullable(client.nodes()
                                .withName(pod.getSpec().getNodeName())
                                .get())
                        .map(machine -> machine.getMetadata().getLabels())
                        .orElse(Map.of()))
                .orElse(pod.getMetadata().getLabels());
    }

    /** Sets an annotation of a pod, unless it has that value. A merge patch leaves the applied annotations alone. */
    void annotate(Pod pod, String name, String value) {
        if (!value.equals(annotation(pod, name))) {
            mergeMetadata(pod, Map.of("uid", pod.getMetadata().getUid(), "annotations", Map.of(name, value)));
        }
    }

    /**
     * Records how many agent restarts have been handled. The pod must already have its zone annotation, which is
     * included because an apply would otherwise remove it.
     */
    void annotateAgentRestarts(Pod pod, int restarts) {
        String zone = annotation(pod, ResourceNames.ZONE);
        annotate(pod, Map.of(ResourceNames.ZONE, zone, ResourceNames.AGENT_RESTARTS, Integer.toString(restarts)));
    }

    private void annotate(Pod pod, Map<String, String> annotations) {
        Pod annotated = new PodBuilder()
                .withNewMetadata()
                .withName(name(pod))
                .withNamespace(pod.getMetadata().getNamespace())
                // With the UID, the apply cannot try to recreate a pod that has been deleted.
                .withUid(pod.getMetadata().getUid())
                .withAnnotations(annotations)
                .endMetadata()
                .build();
        tryUnlessChanged(() -> client.resource(annotated).patch(APPLY));
    }

    /**
     * Sets a label of a pod, unless the pod has changed. Uses a merge patch: an apply would remove the annotations, and
     * the next apply of the annotations would remove the label.
     */
    void label(Pod pod, String label, String value) {
        mergeMetadata(
                pod, Map.of("resourceVersion", pod.getMetadata().getResourceVersion(), "labels", Map.of(label, value)));
    }

    /** Changes metadata with a merge patch, unless the resource has changed concurrently. */
    void mergeMetadata(HasMetadata resource, Object metadata) {
        tryUnlessChanged(() -> merge(resource, Map.of("metadata", metadata)));
    }

    void merge(HasMetadata resource, Map<String, ?> fields) {
        client.resource(resource)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(fields));
    }

    /** Reads the StatefulSets of a cluster from the API server, bypassing the cache. */
    List<StatefulSet> statefulSets(ResourceNames names) {
        return client.apps()
                .statefulSets()
                .inNamespace(names.namespace())
                .withLabel(names.ownerLabel(), names.cluster())
                .list()
                .getItems();
    }

    /**
     * Returns the message of the StatefulSet's newest {@code FailedCreate} event. Returns empty if there is no such
     * event or the operator may not read events.
     */
    Optional<String> podCreationFailure(StatefulSet set) {
        return unlessForbidden(client.v1()
                        .events()
                        .inNamespace(set.getMetadata().getNamespace())
                        .withField("involvedObject.uid", set.getMetadata().getUid())::list)
                .stream()
                .flatMap(events -> events.getItems().stream())
                .filter(event -> "FailedCreate".equals(event.getReason()))
                .max(Comparator.comparing(event -> Objects.requireNonNullElse(event.getLastTimestamp(), "")))
                .map(Event::getMessage);
    }

    /** Creates a Job, unless one of that name exists. A Job cannot be changed. */
    void createIfAbsent(Job job) {
        tryUnlessChanged(() -> client.resource(job).create());
    }

    /** Creates a Secret, or replaces the version that it was read with. Returns false if the Secret has changed meanwhile. */
    boolean save(Secret secret) {
        return tryUnlessChanged(
                secret.getMetadata().getResourceVersion() == null
                        ? client.resource(secret)::create
                        : client.resource(secret)::update);
    }

    /** Reads a resource from the API server; empty if it does not exist. */
    <R extends HasMetadata> Optional<R> resource(Class<R> kind, String namespace, String name) {
        return Optional.ofNullable(
                client.resources(kind).inNamespace(namespace).withName(name).get());
    }

    /** Reads the pods of another resource from the API server. */
    List<Pod> pods(ResourceNames names, String component) {
        return client.pods()
                .inNamespace(names.namespace())
                .withLabels(names.selector(component))
                .list()
                .getItems();
    }

    /**
     * Logs a message for the user and records it as a Kubernetes event of the cluster. Only logs if the operator may
     * not create events.
     */
    void recordEvent(RedisResource cluster, ClusterEvent clusterEvent, Instant now) {
        String namespace = cluster.getMetadata().getNamespace();
        String name = name(cluster);
        LOG.info("{}/{}: {}: {}", namespace, name, clusterEvent.reason(), clusterEvent.text());
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        Event event = new EventBuilder()
                .withNewMetadata()
                .withGenerateName(name + ".")
                .withNamespace(namespace)
                .endMetadata()
                .withInvolvedObject(new ObjectReference(
                        cluster.getApiVersion(),
                        null,
                        cluster.getKind(),
                        name,
                        namespace,
                        null,
                        cluster.getMetadata().getUid()))
                .withType(clusterEvent.warning() ? "Warning" : "Normal")
                .withReason(clusterEvent.reason())
                .withMessage(clusterEvent.text())
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(1)
                .withNewSource(ResourceNames.MANAGER, null)
                .build();
        if (unlessForbidden(client.resource(event)::create).isEmpty()) {
            LOG.warn(
                    "Cannot record an event for {}/{}: the Kubernetes operator"
                            + " is not permitted to create events. Reapply its ClusterRole.",
                    namespace,
                    name);
        }
    }

    /** Writes the status that the given object has. */
    void writeStatus(RedisResource cluster) {
        RedisResource patch = client.getKubernetesSerialization().clone(cluster);
        ((CustomResource<?, ?>) patch).setSpec(null);
        patch.setMetadata(new ObjectMetaBuilder()
                .withName(name(cluster))
                .withNamespace(cluster.getMetadata().getNamespace())
                .build());
        client.resource(patch).subresource("status").patch(APPLY);
    }

    /**
     * Maps an error of the API server to a condition reason that users can look up.
     *
     * <pre>
     * status    reason              meaning
     * 401, 403  QuotaExceeded       the message mentions a quota
     *           VolumeCannotGrow    the message says that the storage class does not support resizing
     *           NotPermitted        any other message: the Kubernetes operator lacks a permission
     * 404       TypeNotInstalled    the API server does not know the resource type
     * 422       RefusedByApiServer  the resource is invalid, for example because an immutable field changed
     * other     ApiServerFailed
     * </pre>
     */
    static String reason(KubernetesClientException e) {
        return switch (e.getCode()) {
            case 401, 403 -> ofForbidden(String.valueOf(e.getMessage()));
            case 404 -> "TypeNotInstalled";
            case 422 -> "RefusedByApiServer";
            default -> "ApiServerFailed";
        };
    }

    /** Classifies by message, because admission controllers and RBAC reject requests with the same status code. */
    private static String ofForbidden(String message) {
        if (message.contains("exceeded quota") || message.contains("failed quota")) {
            return "QuotaExceeded";
        }
        return message.contains("must support resize") ? "VolumeCannotGrow" : "NotPermitted";
    }
}
