package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.Set;

/** The published OpenAPI document, with assertions that compare responses and values with its schemas. */
final class OpenApiDocument {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    private final JsonNode document = read();

    JsonNode root() {
        return document;
    }

    private static JsonNode read() {
        try (InputStream in = OpenApiDocument.class.getResourceAsStream("/openapi.yaml")) {
            return new ObjectMapper(new YAMLFactory()).readTree(in);
        } catch (IOException e) {
            throw new AssertionError("openapi.yaml is not YAML", e);
        }
    }

    void check(String method, String path, HttpResponse<String> response, int status) {
        String description = method + " " + path + " → " + response.statusCode() + " " + response.body();
        assertThat(response.statusCode()).as(description).isEqualTo(status);
        JsonNode described = resolved(
                document.path("paths").path(path).path(method).path("responses").path("" + status));
        assertThat(described.isMissingNode())
                .as(description + " is not documented")
                .isFalse();
        if (response.body().isEmpty()) {
            assertThat(described.has("content")).as(description).isFalse();
            return;
        }
        String type = response.headers().firstValue("content-type").orElse("").split(";", 2)[0];
        JsonNode content = described.path("content").path(type);
        assertThat(content.isMissingNode())
                .as(description + " has type " + type)
                .isFalse();
        if (type.endsWith("json")) {
            assertMatchesSchema(description, content.path("schema"), parse(response.body()));
        }
    }

    void assertMatchesSchema(String description, JsonNode schema, JsonNode value) {
        ObjectNode whole = schema.deepCopy();
        whole.set("components", document.path("components"));
        assertThat(SCHEMAS.getSchema(whole.toString()).validate(value.toString(), InputFormat.JSON))
                .as(description)
                .isEmpty();
        assertThat(SCHEMAS.getSchema(closed(whole).toString()).validate(value.toString(), InputFormat.JSON))
                .as("undocumented fields in " + description)
                .isEmpty();
    }

    /** Collects the locations of all schemas below {@code node} that forbid unknown fields, following references. */
    void findClosed(JsonNode node, String location, Set<String> visited, Set<String> closed) {
        if (!node.path("additionalProperties").asBoolean(true)
                || !node.path("unevaluatedProperties").asBoolean(true)) {
            closed.add(location);
        }
        if (node.has("$ref") && visited.add(node.path("$ref").asText())) {
            findClosed(resolved(node), node.path("$ref").asText(), visited, closed);
        }
        node.forEach(child -> findClosed(child, location, visited, closed));
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
    }

    /**
     * Returns a copy in which objects allow only their documented properties. The published response schemas are open so
     * that later releases can add fields, but this release must document every field that it sends.
     */
    private static JsonNode closed(JsonNode schema) {
        JsonNode copy = schema.deepCopy();
        closeInPlace(copy);
        return copy;
    }

    private static void closeInPlace(JsonNode node) {
        node.forEach(OpenApiDocument::closeInPlace);
        if (node instanceof ObjectNode object && object.has("properties") && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }
}
