package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterStatus;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.roll.Roll.ReplacePod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Every call that the operator makes to the API server besides its watches. Changes are server-side applies of the field
 * manager {@link ResourceNames#MANAGER}, so that repeating them changes nothing. Blocks; stateless.
 */
public final class Applier {
    private static final Logger LOG = LoggerFactory.getLogger(Applier.class);
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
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

    /** With a client that nobody closes meanwhile. */
    public Applier(KubernetesClient client) {
        this.client = client;
    }

    /** Applies what is missing or differs. */
    void apply(HasMetadata wanted, LiveResources live) {
        Optional<HasMetadata> there = live.find(wanted);
        if (there.isEmpty() || Drift.differs(wanted, there.get())) {
            LOG.info(
                    "{} {}/{} is {}.",
                    wanted.getKind(),
                    wanted.getMetadata().getNamespace(),
                    wanted.getMetadata().getName(),
                    there.isEmpty() ? "made" : "changed");
            client.resource(wanted).patch(APPLY);
        }
    }

    /** Whether something that the watches do not show has this name, and belongs to somebody else: an apply would take it over. */
    boolean isTaken(HasMetadata wanted, LiveResources live) {
        return live.find(wanted).isEmpty() && isForeign(client.resource(wanted).get(), wanted.getMetadata());
    }

    private static boolean isForeign(HasMetadata there, ObjectMeta wanted) {
        String owner = wanted.getOwnerReferences().get(0).getUid();
        return there != null && !there.hasOwnerReferenceFor(owner);
    }

    /**
     * Applies a ServiceMonitor that is missing or differs; whether it could, since the name may be taken. Its type is known only
     * where the Prometheus operator is installed.
     */
    boolean applyServiceMonitor(GenericKubernetesResource wanted) {
        Resource<GenericKubernetesResource> monitor = client.genericKubernetesResources(SERVICE_MONITORS)
                .inNamespace(wanted.getMetadata().getNamespace())
                .resource(wanted);
        GenericKubernetesResource there = monitor.get();
        if (isForeign(there, wanted.getMetadata())) {
            return false;
        }
        if (there == null || Drift.differs(wanted, there)) {
            monitor.patch(APPLY);
        }
        return true;
    }

    /** Deletes the ServiceMonitor of a cluster; nothing happens when it has none, or the type is not installed. */
    void deleteServiceMonitor(RedisCluster cluster) {
        Resource<GenericKubernetesResource> monitor = client.genericKubernetesResources(SERVICE_MONITORS)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(cluster.getMetadata().getName());
        GenericKubernetesResource there = monitor.get();
        if (there != null && there.hasOwnerReferenceFor(cluster)) {
            monitor.delete();
        }
    }

    /** Whether there are volumes that belong to StatefulSets of a cluster that was deleted: they go with those. */
    boolean hasClaimsThatGo(ResourceNames names) {
        return client
                .persistentVolumeClaims()
                .inNamespace(names.namespace())
                .withLabel(ResourceNames.CLUSTER, names.cluster())
                .list()
                .getItems()
                .stream()
                .anyMatch(claim -> claim.getMetadata().getDeletionTimestamp() != null
                        || !claim.getMetadata().getOwnerReferences().isEmpty());
    }

    /** Asks for larger volumes of Redis pods; one that is larger already stays as it is. */
    void growVolumes(ResourceNames names, String size) {
        Quantity wanted = new Quantity(size);
        client
                .persistentVolumeClaims()
                .inNamespace(names.namespace())
                .withLabels(names.selector(ResourceNames.REDIS))
                .list()
                .getItems()
                .stream()
                .filter(claim -> claim.getSpec()
                                .getResources()
                                .getRequests()
                                .get("storage")
                                .compareTo(wanted)
                        < 0)
                .forEach(claim -> {
                    LOG.info(
                            "Volume {}/{} grows to {}.",
                            names.namespace(),
                            claim.getMetadata().getName(),
                            size);
                    client.resource(claim)
                            .patch(
                                    PatchContext.of(PatchType.JSON_MERGE),
                                    "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"" + size + "\"}}}}");
                });
    }

    /** Changes only the retention policy, so it is safe while the cluster is paused. */
    void retainClaimsWhenScaled(StatefulSet set) {
        LOG.info(
                "StatefulSet {}/{} now keeps its volumes when it is scaled down.",
                set.getMetadata().getNamespace(),
                set.getMetadata().getName());
        String patch = "{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Retain\"}}}";
        unlessItChanged(() -> client.resource(set).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    /** Deletes a volume claim if it exists. Kubernetes keeps it until its pod has stopped. */
    void deleteClaim(String namespace, String name) {
        LOG.info("Deleting the volume claim {}/{} of a removed replica.", namespace, name);
        try {
            client.persistentVolumeClaims()
                    .inNamespace(namespace)
                    .withName(name)
                    .delete();
        } catch (KubernetesClientException e) {
            if (e.getCode() != FORBIDDEN) {
                throw e;
            }
            LOG.warn(
                    "The operator may not delete the volume claim {}/{}. Delete it by hand, and apply the operator's ClusterRole again.",
                    namespace,
                    name);
        }
    }

    /** Deletes something that the spec no longer asks for; nothing happens when it is gone. */
    void delete(HasMetadata resource) {
        LOG.info(
                "{} {}/{} is deleted.",
                resource.getKind(),
                resource.getMetadata().getNamespace(),
                resource.getMetadata().getName());
        client.resource(resource).delete();
    }

    /** Deletes that very pod; whether it is gone, as it may have been before. Else it changed at this moment: look again. */
    boolean replace(ReplacePod pod, String namespace) {
        Pod there = client.pods().inNamespace(namespace).withName(pod.pod()).get();
        return there == null
                || !there.getMetadata().getUid().equals(pod.uid())
                || unlessItChanged(() -> client.resource(there)
                        .lockResourceVersion(there.getMetadata().getResourceVersion())
                        .delete());
    }

    /** Whether it was done; not, when somebody else changed or deleted the pod at the same time, which is no trouble. */
    private static boolean unlessItChanged(Runnable call) {
        try {
            call.run();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != CONFLICT && e.getCode() != NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    /** Tells a pod, and so its agent, the zone of its machine. */
    void annotateZone(Pod pod, String zoneLabel) {
        Node machine = client.nodes().withName(pod.getSpec().getNodeName()).get();
        String zone = Optional.ofNullable(machine)
                .map(node -> node.getMetadata().getLabels().get(zoneLabel))
                .orElse("unknown");
        annotate(pod, Map.of(ResourceNames.ZONE, zone));
    }

    /** For a pod that has its zone, which an apply without it would remove. */
    void annotateAgentRestarts(Pod pod, int restarts) {
        String zone = pod.getMetadata().getAnnotations().get(ResourceNames.ZONE);
        annotate(pod, Map.of(ResourceNames.ZONE, zone, ResourceNames.AGENT_RESTARTS, Integer.toString(restarts)));
    }

    private void annotate(Pod pod, Map<String, String> annotations) {
        Pod annotated = new PodBuilder()
                .withNewMetadata()
                .withName(pod.getMetadata().getName())
                .withNamespace(pod.getMetadata().getNamespace())
                // Of that very pod: an apply would otherwise try to make one that is gone.
                .withUid(pod.getMetadata().getUid())
                .withAnnotations(annotations)
                .endMetadata()
                .build();
        unlessItChanged(() -> client.resource(annotated).patch(APPLY));
    }

    /** No apply, which would remove the annotations, and be undone by theirs. */
    void labelJoined(Pod pod) {
        Map<String, Object> metadata = Map.of(
                "resourceVersion",
                pod.getMetadata().getResourceVersion(),
                "labels",
                Map.of(ResourceNames.JOINING, "false"));
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata));
        unlessItChanged(() -> client.resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
    }

    /** A cluster as it is at this moment; absent when it is gone or going. */
    Optional<RedisCluster> current(RedisCluster cluster) {
        return Optional.ofNullable(client.resource(cluster).get())
                .filter(there -> there.getMetadata().getDeletionTimestamp() == null);
    }

    /** The StatefulSets of a cluster as they are at this moment. */
    List<StatefulSet> statefulSets(ResourceNames names) {
        return client.apps()
                .statefulSets()
                .inNamespace(names.namespace())
                .withLabel(ResourceNames.CLUSTER, names.cluster())
                .list()
                .getItems();
    }

    /** What the newest event says about pods of a StatefulSet that were refused; absent without one, or without the right to read it. */
    Optional<String> whyNoPodIsMade(StatefulSet set) {
        try {
            return client
                    .v1()
                    .events()
                    .inNamespace(set.getMetadata().getNamespace())
                    .withField("involvedObject.uid", set.getMetadata().getUid())
                    .list()
                    .getItems()
                    .stream()
                    .filter(event -> "FailedCreate".equals(event.getReason()))
                    .max(Comparator.comparing(event -> Objects.requireNonNullElse(event.getLastTimestamp(), "")))
                    .map(Event::getMessage);
        } catch (KubernetesClientException e) {
            if (e.getCode() != FORBIDDEN) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The Secret of a name; absent when there is none. */
    Optional<Secret> secret(String namespace, String name) {
        return Optional.ofNullable(
                client.secrets().inNamespace(namespace).withName(name).get());
    }

    /** The ConfigMap of a name; absent when there is none. */
    Optional<ConfigMap> configMap(String namespace, String name) {
        return Optional.ofNullable(
                client.configMaps().inNamespace(namespace).withName(name).get());
    }

    /** Makes a Secret that is missing. */
    void create(Secret secret) {
        client.resource(secret).create();
    }

    /** Logs what a user should know, and leaves it as an event of the cluster; without that right, logs only. */
    void record(RedisCluster cluster, News news, Instant now) {
        String namespace = cluster.getMetadata().getNamespace();
        String name = cluster.getMetadata().getName();
        LOG.info("{}/{}: {}: {}", namespace, name, news.reason(), news.text());
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        Event event = new EventBuilder()
                .withNewMetadata()
                .withGenerateName(name + ".")
                .withNamespace(namespace)
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion(cluster.getApiVersion())
                .withKind(cluster.getKind())
                .withNamespace(namespace)
                .withName(name)
                .withUid(cluster.getMetadata().getUid())
                .endInvolvedObject()
                .withType(news.warning() ? "Warning" : "Normal")
                .withReason(news.reason())
                .withMessage(news.text())
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(1)
                .withNewSource()
                .withComponent(ResourceNames.MANAGER)
                .endSource()
                .build();
        try {
            client.resource(event).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != FORBIDDEN) {
                throw e;
            }
            LOG.warn(
                    "This is no event of {}/{}, since the operator may not make any: apply its rights again.",
                    namespace,
                    name);
        }
    }

    /** Writes the status. */
    void status(RedisCluster cluster, RedisClusterStatus status) {
        RedisCluster patch = new RedisCluster();
        patch.getMetadata().setName(cluster.getMetadata().getName());
        patch.getMetadata().setNamespace(cluster.getMetadata().getNamespace());
        patch.setSpec(null);
        patch.setStatus(status);
        client.resource(patch).subresource("status").patch(APPLY);
    }
}
