package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.api.CrdManifest;
import io.slotkeeper.k8s.api.RedisResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Processes a custom resource as an API server does before storing it. Fills in the defaults of the CRD's schema,
 * and then rejects violations of the schema or its rules. Unknown fields are rejected too, as kubectl requests.
 * Thread-safe.
 */
public final class CustomResources {
    private final JsonNode schema;
    private final Schema checks;
    private final CelRules rules = new CelRules();

    /** Loads the CRD of a kind. */
    public CustomResources(Class<? extends RedisResource> kind) {
        JsonNode crd = json(kind);
        schema = crd;
        JsonNode closed = crd.deepCopy();
        closeObjects(closed.path("properties").path("spec"));
        closeObjects(closed.path("properties").path("status"));
        checks = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(closed.toString());
    }

    private static JsonNode json(Class<? extends RedisResource> kind) {
        try {
            return new ObjectMapper()
                    .readTree(Serialization.asJson(CrdManifest.load(kind)
                            .getSpec()
                            .getVersions()
                            .get(0)
                            .getSchema()
                            .getOpenAPIV3Schema()));
        } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void closeObjects(JsonNode schema) {
        if (schema.has("properties")) {
            boolean open = schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
            ((ObjectNode) schema).put("additionalProperties", open);
            schema.path("properties").forEach(CustomResources::closeObjects);
        }
        if (schema.has("items")) {
            closeObjects(schema.path("items"));
        }
    }

    /** Adds the defaults for the fields that a resource omits. */
    public void addDefaults(JsonNode resource) {
        addDefaults(schema, resource);
    }

    private static void addDefaults(JsonNode schema, JsonNode value) {
        if (value instanceof ObjectNode object) {
            schema.path("properties").properties().forEach(property -> {
                JsonNode defaultValue = property.getValue().path("default");
                if (!object.has(property.getKey()) && !defaultValue.isMissingNode()) {
                    object.set(property.getKey(), defaultValue.deepCopy());
                }
                addDefaults(property.getValue(), object.path(property.getKey()));
            });
        }
        value.forEach(item -> {
            if (value.isArray()) {
                addDefaults(schema.path("items"), item);
            }
        });
    }

    /**
     * Returns the violations of a resource that already has its defaults, as {@code path: message}. The list is empty
     * if the resource may be stored.
     */
    public List<String> problems(Optional<JsonNode> before, JsonNode resource) {
        List<String> problems = new ArrayList<>();
        checks.validate(resource.toString(), InputFormat.JSON)
                .forEach(error -> problems.add("$"
                        + error.getInstanceLocation()
                                .toString()
                                .replaceAll("/([0-9]+)", "[$1]")
                                .replace('/', '.') + ": " + error.getMessage()));
        if (problems.isEmpty()) {
            rules.check("$", schema, before, resource, problems);
        }
        return problems;
    }
}
