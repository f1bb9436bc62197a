package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionNames;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Serves the discovery documents that kubectl requests: API groups, resources with their short names, and the OpenAPI
 * schema. Immutable.
 */
final class Discovery {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** The documents by path. GROUP, VERSION and similar placeholders are filled in from the CRD. */
    private static final Map<String, String> DOCUMENTS = Map.of(
            "/api",
            "{kind: APIVersions, versions: [v1]}",
            "/apis",
            """
            {kind: APIGroupList, apiVersion: v1, groups: [{name: GROUP,
              versions: [{groupVersion: GROUP/VERSION, version: VERSION}],
              preferredVersion: {groupVersion: GROUP/VERSION, version: VERSION}}]}""",
            "/api/v1",
            """
            {kind: APIResourceList, groupVersion: v1, resources: [
              {name: pods, singularName: pod, kind: Pod, namespaced: true, verbs: VERBS},
              {name: events, singularName: event, kind: Event, namespaced: true, verbs: VERBS}]}""",
            "/apis/GROUP/VERSION",
            """
            {kind: APIResourceList, apiVersion: v1, groupVersion: GROUP/VERSION, resources: [
              {name: PLURAL, singularName: SINGULAR, shortNames: SHORT, kind: KIND, namespaced: true, verbs: VERBS},
              {name: PLURAL/status, kind: KIND, namespaced: true, verbs: [get, patch, update]},
              {name: PLURAL/scale, kind: Scale, group: autoscaling, version: v1, namespaced: true,
                verbs: [get, patch, update]}]}""",
            "/openapi/v3",
            "{paths: {apis/GROUP/VERSION: {serverRelativeURL: /openapi/v3/apis/GROUP/VERSION}}}",
            "/openapi/v3/apis/GROUP/VERSION",
            """
            {openapi: 3.0.0, info: {title: Kubernetes, version: v1.29.0},
              paths: {'/apis/GROUP/VERSION/namespaces/{namespace}/PLURAL/{name}': {patch: {responses: {},
                x-kubernetes-group-version-kind: {group: GROUP, version: VERSION, kind: KIND},
                parameters: [{name: fieldValidation, in: query}]}}},
              components: {schemas: {KIND: {
                x-kubernetes-group-version-kind: [{group: GROUP, version: VERSION, kind: KIND}]}}}}""");

    private final Map<String, JsonNode> answers = new TreeMap<>();

    Discovery() {
        CustomResourceDefinition crd = ApiServer.CRD;
        DOCUMENTS.forEach((path, yaml) ->
                answers.put(filled(path, crd), Serialization.unmarshal("--- " + filled(yaml, crd), JsonNode.class)));
        JsonNode schema =
                JSON.valueToTree(crd.getSpec().getVersions().get(0).getSchema().getOpenAPIV3Schema());
        answers.values().stream()
                .map(document -> document.path("components").path("schemas"))
                .flatMap(schemas -> schemas.properties().stream())
                .forEach(kind -> ((ObjectNode) kind.getValue()).setAll((ObjectNode) schema));
    }

    private static String filled(String text, CustomResourceDefinition crd) {
        CustomResourceDefinitionNames names = crd.getSpec().getNames();
        return text.replace("GROUP", crd.getSpec().getGroup())
                .replace("VERSION", crd.getSpec().getVersions().get(0).getName())
                .replace("PLURAL", names.getPlural())
                .replace("SINGULAR", names.getSingular())
                .replace("SHORT", names.getShortNames().toString())
                .replace("KIND", names.getKind())
                .replace("VERBS", "[create, delete, get, list, patch, update, watch]");
    }

    /** Returns the document at a path without a query, or empty if there is none. */
    Optional<String> get(String path) {
        return Optional.ofNullable(answers.get(path)).map(JsonNode::toString);
    }
}
