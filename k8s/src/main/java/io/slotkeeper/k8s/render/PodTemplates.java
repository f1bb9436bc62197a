package io.slotkeeper.k8s.render;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.slotkeeper.k8s.api.MetadataSpec;
import io.slotkeeper.k8s.render.Rendering.InvalidSpecException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Merges a user's pod template into a rendered one. The user's template only adds: it is refused if it contradicts a rendered value, or
 * sets a field that would break failure detection, fencing or the pod's identity.
 */
final class PodTemplates {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The field that identifies the items of a list. The items of other lists are appended. */
    private static final Map<String, String> LIST_KEYS = Map.of(
            "containers", "name",
            "initContainers", "name",
            "env", "name",
            "volumes", "name",
            "volumeMounts", "mountPath",
            "topologySpreadConstraints", "topologyKey");

    /** The rendered values that are only defaults. */
    private static final Pattern REPLACEABLE = Pattern.compile(
            "spec\\.(serviceAccountName|automountServiceAccountToken|enableServiceLinks"
                    + "|terminationGracePeriodSeconds|topologySpreadConstraints.*|\\w+\\[[a-z]+]\\.(imagePullPolicy|resources.*))");

    private static final String ADDRESS = "each pod needs its own address and DNS name";
    private static final Map<String, String> FORBIDDEN = Map.of(
            "hostNetwork",
            ADDRESS,
            "hostname",
            ADDRESS,
            "subdomain",
            ADDRESS,
            "hostPID",
            "an agent must see no server but its own",
            "nodeName",
            "all pods would run on one machine",
            "securityContext",
            "use spec.podSecurityContext");

    /** What may be added to a rendered container. A probe or another user would keep the agent from deciding about a hung server. */
    private static final Set<String> CONTAINER_FIELDS =
            Set.of("name", "env", "envFrom", "volumeMounts", "ports", "imagePullPolicy");

    /** The containers whose resources have a field in the spec. */
    private static final Set<String> SIZED_IN_SPEC = Set.of("redis", "agent", "coordinator", "exporter");

    /** The keys by which the Kubernetes operator and the StatefulSets find their resources and record their progress. */
    private static final String RESERVED =
            "slotkeeper\\.io/.*|app\\.kubernetes\\.io/(name|instance|component|managed-by)"
                    + "|statefulset\\.kubernetes\\.io/.*|controller-revision-hash";

    private final RenderRequest request;
    private final String field;

    /** Creates the merger for the {@code podTemplate} in a section of the spec. */
    PodTemplates(RenderRequest request, String section) {
        this.request = request;
        this.field = section + ".podTemplate";
    }

    /**
     * Returns the merged template, or the rendered one if {@code additions} is null.
     *
     * @throws InvalidSpecException if the additions are malformed or unsafe
     */
    PodTemplateSpec merge(PodTemplateSpec rendered, JsonNode additions) {
        if (additions == null || additions.isEmpty()) {
            return rendered;
        }
        PodTemplateSpec parsed = parse(additions);
        checkMetadata(parsed);
        if (parsed.getSpec() != null) {
            checkPod(rendered.getSpec(), parsed.getSpec());
        }
        return JSON.convertValue(
                merge("", JSON.valueToTree(rendered), JSON.valueToTree(parsed)), PodTemplateSpec.class);
    }

    private PodTemplateSpec parse(JsonNode additions) {
        try {
            return JSON.treeToValue(additions, PodTemplateSpec.class);
        } catch (JsonProcessingException e) {
            throw new InvalidSpecException(field + " is not a pod template: " + e.getOriginalMessage());
        }
    }

    private void checkMetadata(PodTemplateSpec additions) {
        additions.getAdditionalProperties().keySet().forEach(name -> {
            throw refusal(name, "a pod template has only metadata and spec");
        });
        ObjectMeta metadata = additions.getMetadata();
        if (metadata != null) {
            checkKeys(field + ".metadata", new MetadataSpec(metadata.getLabels(), metadata.getAnnotations()));
        }
    }

    /** Also gives the user's containers the security context of the others, unless they have their own. */
    private void checkPod(PodSpec rendered, PodSpec additions) {
        for (String name : fieldsOf(additions)) {
            if (FORBIDDEN.containsKey(name)) {
                throw refusal("spec." + name, FORBIDDEN.get(name));
            }
        }
        long grace = Objects.requireNonNullElse(rendered.getTerminationGracePeriodSeconds(), 0L);
        if (Objects.requireNonNullElse(additions.getTerminationGracePeriodSeconds(), grace) < grace) {
            throw refusal("spec.terminationGracePeriodSeconds", "an orderly stop needs up to " + grace + " s");
        }
        for (Volume volume : additions.getVolumes()) {
            if (request.names().dataVolume().equals(volume.getName())
                    || rendered.getVolumes().stream()
                            .anyMatch(own -> own.getName().equals(volume.getName()))) {
                throw refusal("spec.volumes[" + volume.getName() + "]", "Slotkeeper has a volume of that name");
            }
        }
        checkContainers("containers", rendered.getContainers(), additions.getContainers());
        checkContainers("initContainers", rendered.getInitContainers(), additions.getInitContainers());
    }

    private void checkContainers(String list, List<Container> rendered, List<Container> additions) {
        for (Container container : additions) {
            String path = "spec." + list + "[" + container.getName() + "]";
            Optional<Container> own = rendered.stream()
                    .filter(each -> each.getName().equals(container.getName()))
                    .findFirst();
            if (own.isPresent()) {
                checkAdditions(path, own.get(), container);
            } else if (container.getImage() == null) {
                throw refusal(
                        path,
                        "it has no image, and is none of Slotkeeper's " + list + " "
                                + rendered.stream().map(Container::getName).toList());
            } else if (container.getSecurityContext() == null) {
                container.setSecurityContext(SecurityContexts.ofContainer(request.spec()));
            }
        }
    }

    private void checkAdditions(String path, Container own, Container additions) {
        for (String name : fieldsOf(additions)) {
            if (name.equals("resources") ? SIZED_IN_SPEC.contains(own.getName()) : !CONTAINER_FIELDS.contains(name)) {
                throw refusal(
                        path + "." + name,
                        "Slotkeeper decides how its containers start, stop and are probed;"
                                + " images, resources and security contexts have their own fields in the spec");
            }
        }
        for (VolumeMount mount : additions.getVolumeMounts()) {
            String directory = mount.getMountPath() + "/";
            if (own.getVolumeMounts().stream().anyMatch(each -> directory.startsWith(each.getMountPath() + "/"))) {
                throw refusal(path + ".volumeMounts[" + mount.getMountPath() + "]", "it would hide Slotkeeper's files");
            }
        }
    }

    private static List<String> fieldsOf(Object value) {
        return JSON.valueToTree(value).properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private JsonNode merge(String path, JsonNode rendered, JsonNode addition) {
        if (rendered instanceof ObjectNode object && addition.isObject()) {
            addition.properties()
                    .forEach(each -> object.set(
                            each.getKey(),
                            merge(
                                    (path.isEmpty() ? "" : path + ".") + each.getKey(),
                                    object.path(each.getKey()),
                                    each.getValue())));
            return object;
        }
        if (rendered instanceof ArrayNode list && addition.isArray()) {
            addition.forEach(item -> mergeItem(path, list, item));
            return list;
        }
        if (rendered.isMissingNode()
                || rendered.equals(addition)
                || REPLACEABLE.matcher(path).matches()) {
            return addition;
        }
        throw refusal(path, "Slotkeeper sets it");
    }

    private void mergeItem(String path, ArrayNode list, JsonNode item) {
        String key = LIST_KEYS.get(path.substring(path.lastIndexOf('.') + 1));
        for (int i = 0; key != null && i < list.size(); i++) {
            if (list.get(i).path(key).equals(item.path(key))) {
                String itemPath = path + "[" + item.path(key).asText() + "]";
                if (path.endsWith(".env")) {
                    throw refusal(itemPath, "Slotkeeper sets it");
                }
                list.set(i, merge(itemPath, list.get(i), item));
                return;
            }
        }
        list.add(item);
    }

    private InvalidSpecException refusal(String path, String reason) {
        return new InvalidSpecException(field + ": remove " + path + ": " + reason);
    }

    /**
     * Checks labels and annotations that users add. Returns them, or none for null.
     *
     * @throws InvalidSpecException if a key is reserved
     */
    static MetadataSpec checkKeys(String field, MetadataSpec metadata) {
        MetadataSpec present = Objects.requireNonNullElse(metadata, MetadataSpec.NONE);
        Stream.concat(present.labels().keySet().stream(), present.annotations().keySet().stream())
                .filter(key -> key.matches(RESERVED))
                .forEach(key -> {
                    throw new InvalidSpecException(field + ": remove " + key + ": Slotkeeper sets it");
                });
        return present;
    }
}
