package io.slotkeeper.k8s.route;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.slotkeeper.k8s.render.ResourceNames;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The read-write Service of a group, as it was read at one time. Its selector names one pod, so it never has two
 * endpoints, and Kubernetes tracks the pod's IP address. Until a primary is known, it has no selector and no endpoint.
 *
 * <p>Every change requires that the Service has not changed since it was read, so concurrent writers are safe. Methods
 * that take a client block.
 */
public record PrimaryService(ResourceNames names, Service service) {
    private static final Logger LOG = LoggerFactory.getLogger(PrimaryService.class);

    /** The label that a StatefulSet gives each of its pods. */
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    private static final String MAP_VERSION = "slotkeeper.io/map-version";
    private static final String MOVED_AT = "slotkeeper.io/moved-at";
    private static final String FORMER_PRIMARIES = "slotkeeper.io/former-primaries";

    /** Returns empty unless the Service is the read-write Service of a group. */
    public static Optional<PrimaryService> of(Service service) {
        return Optional.ofNullable(service.getMetadata().getLabels().get(ResourceNames.GROUP))
                .map(group -> new ResourceNames(service.getMetadata().getNamespace(), group, ResourceNames.Kind.GROUP))
                .filter(names -> names.readWrite().equals(service.getMetadata().getName()))
                .map(names -> new PrimaryService(names, service));
    }

    /** Returns the names of the resource that has the group's coordinators. */
    ResourceNames coordinators() {
        return Optional.ofNullable(service.getMetadata().getLabels().get(ResourceNames.MEMBER_OF))
                .map(set -> new ResourceNames(names.namespace(), set, ResourceNames.Kind.COORDINATOR_SET))
                .orElse(names);
    }

    /** Returns the pod that the Service selects. */
    public Optional<String> pod() {
        return Optional.ofNullable(service.getSpec().getSelector().get(POD_NAME));
    }

    /** Returns the version of the map from which the pod was taken; -1 if there is none. */
    public long mapVersion() {
        return annotation(MAP_VERSION).map(Long::parseLong).orElse(-1L);
    }

    /** Returns when the pod was selected. */
    public Instant movedAt() {
        return annotation(MOVED_AT).map(Instant::parse).orElse(Instant.EPOCH);
    }

    /** Returns the pods that were selected before, and that may still have clients of this Service. */
    public List<String> formerPrimaries() {
        return annotation(FORMER_PRIMARIES)
                .map(pods -> Stream.of(pods.split(",", -1))
                        .filter(pod -> !pod.isEmpty())
                        .toList())
                .orElse(List.of());
    }

    /** Selects the pod that is the primary in the given version of the map. */
    public void select(KubernetesClient client, String primary, long version, Instant now) {
        Set<String> former = new TreeSet<>(formerPrimaries());
        pod().ifPresent(former::add);
        former.remove(primary);
        Map<String, String> selector = new HashMap<>(names.selector(ResourceNames.REDIS));
        selector.put(POD_NAME, primary);
        Map<String, String> annotations = Map.of(
                MAP_VERSION,
                Long.toString(version),
                MOVED_AT,
                now.toString(),
                FORMER_PRIMARIES,
                String.join(",", former));
        if (patch(client, annotations, Map.of("selector", selector))) {
            LOG.info(
                    "Service {}/{} now selects {}, the primary in map version {}.",
                    names.namespace(),
                    names.readWrite(),
                    primary,
                    version);
        }
    }

    /** Records that no former primary has clients of this Service. */
    public void forgetFormerPrimaries(KubernetesClient client) {
        patch(client, Map.of(FORMER_PRIMARIES, ""), Map.of());
    }

    /** Returns false if the Service has changed or is gone. Its watch then delivers the new state. */
    private boolean patch(KubernetesClient client, Map<String, String> annotations, Map<String, ?> spec) {
        Map<String, Object> metadata =
                Map.of("resourceVersion", service.getMetadata().getResourceVersion(), "annotations", annotations);
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata, "spec", spec));
        try {
            client.resource(service).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    private Optional<String> annotation(String name) {
        return Optional.ofNullable(service.getMetadata().getAnnotations().get(name));
    }
}
