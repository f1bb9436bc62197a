package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceSubresourceScale;

/** Implements the scale subresource as the CRD describes it. Immutable. */
final class Scales {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final CustomResourceSubresourceScale paths =
            ApiServer.CRD.getSpec().getVersions().get(0).getSubresources().getScale();

    /** Returns the response to {@code GET …/scale}. */
    String of(JsonNode resource) {
        ObjectNode scale = JSON.createObjectNode().put("kind", "Scale").put("apiVersion", "autoscaling/v1");
        scale.set("metadata", resource.path("metadata"));
        scale.putObject("spec").set("replicas", resource.at(pointer(paths.getSpecReplicasPath())));
        scale.putObject("status")
                .put(
                        "replicas",
                        resource.at(pointer(paths.getStatusReplicasPath())).asInt())
                .put(
                        "selector",
                        resource.at(pointer(paths.getLabelSelectorPath())).asText());
        return scale.toString();
    }

    /** Translates a patch of the scale subresource into a merge patch of the resource. */
    String patch(JsonNode scalePatch) {
        JsonNode value = scalePatch.at("/spec/replicas");
        String[] names = paths.getSpecReplicasPath().substring(1).split("\\.", -1);
        for (int i = names.length - 1; i >= 0; i--) {
            value = JSON.createObjectNode().set(names[i], value);
        }
        return value.toString();
    }

    private static String pointer(String path) {
        return path.replace('.', '/');
    }
}
