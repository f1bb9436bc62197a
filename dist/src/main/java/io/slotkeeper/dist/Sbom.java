package io.slotkeeper.dist;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns the CycloneDX plugin's SBOM, which describes Maven's dependencies, into one that describes a package. */
final class Sbom {
    private static final String REF = "bom-ref";

    private Sbom() {}

    /** Returns the SBOM with only the shipped libraries, and with the libraries that are shaded into them. */
    static String describe(String mavenBom, List<Library> shipped) throws IOException {
        ObjectNode bom = (ObjectNode) new ObjectMapper().readTree(mavenBom);
        ArrayNode components = bom.withArrayProperty("components");
        ArrayNode dependencies = bom.withArrayProperty("dependencies");
        Map<String, Library> byName = new HashMap<>();
        shipped.forEach(library -> byName.put(library.group() + ":" + library.artifact(), library));
        Set<String> absent = new HashSet<>();
        for (JsonNode component : components.valueStream().toList()) {
            String ref = component.path(REF).asText();
            Library library = byName.get(component.path("group").asText() + ":"
                    + component.path("name").asText());
            if (library == null) {
                absent.add(ref);
                continue;
            }
            if (library.isTrimmed()) {
                // The hashes are those of the published jar.
                ((ObjectNode) component).put("modified", true).remove("hashes");
            }
            for (String coordinates : library.shaded()) {
                addShaded(components, dependencies, coordinates, ref, library.file());
            }
        }
        components.removeIf(component -> absent.contains(component.path(REF).asText()));
        dependencies.removeIf(
                dependency -> absent.contains(dependency.path("ref").asText()));
        for (JsonNode dependency : dependencies) {
            dependency.withArrayProperty("dependsOn").removeIf(ref -> absent.contains(ref.asText()));
        }
        return bom.toPrettyString() + "\n";
    }

    /** Adds a top-level component, so that scanners need not support nested ones. */
    private static void addShaded(
            ArrayNode components, ArrayNode dependencies, String coordinates, String parentRef, String jar) {
        String[] parts = coordinates.split(":", -1);
        String purl = "pkg:maven/" + parts[0] + "/" + parts[1] + "@" + parts[2] + "?type=jar";
        String ref = jar + "!" + purl;
        components
                .addObject()
                .put("type", "library")
                .put(REF, ref)
                .put("group", parts[0])
                .put("name", parts[1])
                .put("version", parts[2])
                .put("purl", purl)
                .putArray("properties")
                .addObject()
                .put("name", "slotkeeper:shaded-into")
                .put("value", jar);
        for (JsonNode dependency : dependencies) {
            if (dependency.path("ref").asText().equals(parentRef)) {
                dependency.withArrayProperty("dependsOn").add(ref);
            }
        }
    }
}
