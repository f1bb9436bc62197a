package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills in the printer columns of the CRD, as an API server does for {@code kubectl get}. Immutable. */
final class Tables {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** Matches {@code .list[?(@.key=="value")].field}, the only filter that the columns use. */
    private static final Pattern FILTER = Pattern.compile("(.+)\\[\\?\\(@\\.(\\w+)==\"(.+)\"\\)]\\.(\\w+)");

    private final List<CustomResourceColumnDefinition> columns =
            ApiServer.CRD.getSpec().getVersions().get(0).getAdditionalPrinterColumns();

    /** Returns the table for one resource, or for the items of a list. */
    String of(JsonNode found) {
        ObjectNode table = JSON.createObjectNode().put("kind", "Table").put("apiVersion", "meta.k8s.io/v1");
        ArrayNode definitions = table.putArray("columnDefinitions");
        definitions.addObject().put("name", "Name").put("type", "string").put("format", "name");
        columns.forEach(column -> definitions
                .addObject()
                .put("name", column.getName())
                .put("type", column.getType())
                .put("priority", column.getPriority() == null ? 0 : column.getPriority()));
        ArrayNode rows = table.putArray("rows");
        Iterable<JsonNode> items = found.has("items") ? found.path("items") : List.of(found);
        items.forEach(item -> {
            ObjectNode row = rows.addObject();
            ArrayNode cells = row.putArray("cells").add(item.at("/metadata/name"));
            columns.forEach(column -> cells.add(cell(item, column)));
            row.putObject("object")
                    .put("kind", "PartialObjectMetadata")
                    .put("apiVersion", "meta.k8s.io/v1")
                    .set("metadata", item.path("metadata"));
        });
        return table.toString();
    }

    private static JsonNode cell(JsonNode item, CustomResourceColumnDefinition column) {
        JsonNode value = value(item, column.getJsonPath());
        if (column.getType().equals("date")) {
            return JSON.getNodeFactory()
                    .textNode(Duration.between(Instant.parse(value.asText()), Instant.now())
                                    .toSeconds() + "s");
        }
        return value.isMissingNode() ? JSON.nullNode() : value;
    }

    private static JsonNode value(JsonNode item, String path) {
        Matcher filter = FILTER.matcher(path);
        if (!filter.matches()) {
            return item.at(path.replace('.', '/'));
        }
        for (JsonNode each : item.at(filter.group(1).replace('.', '/'))) {
            if (each.path(filter.group(2)).asText().equals(filter.group(3))) {
                return each.path(filter.group(4));
            }
        }
        return JSON.missingNode();
    }
}
