package io.slotkeeper.k8s.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the checked-in CRD with the Java types. {@code -Dslotkeeper.docs.write=true} regenerates the file. */
class CrdTest {
    private static final Path FILE = Path.of("src/main/resources/io/slotkeeper/k8s/api", CrdManifest.FILE);

    @TempDir
    Path directory;

    @Test
    void theFileMatchesTheTypes() throws IOException {
        String text = Serialization.asYaml(GeneratedCrd.generate(directory));
        if (Boolean.getBoolean("slotkeeper.docs.write")) {
            Files.createDirectories(FILE.getParent());
            Files.writeString(FILE, text);
        }
        assertThat(FILE)
                .as("regenerate with -Dslotkeeper.docs.write=true")
                .usingCharset(UTF_8)
                .hasContent(text);
    }

    @Test
    void hasTheNamesAndSubresourcesThatKubectlUses() {
        CustomResourceDefinition crd = CrdManifest.load();
        var version = crd.getSpec().getVersions().get(0);
        assertThat(crd.getSpec().getNames().getShortNames()).containsExactly("rdc");
        assertThat(version.getName()).isEqualTo("v1alpha1");
        assertThat(version.getSubresources().getStatus()).isNotNull();
        var scale = version.getSubresources().getScale();
        assertThat(scale.getSpecReplicasPath()).isEqualTo(".spec.shards");
        assertThat(scale.getStatusReplicasPath()).isEqualTo(".status.replicas");
        assertThat(version.getAdditionalPrinterColumns())
                .extracting("name")
                .containsExactly("Shards", "Replicas", "Ready", "Reason", "Progress", "Details", "Map", "Age");
    }

    /**
     * The API server fills in the schema's defaults, while tests and older objects get the defaults of the Java types.
     */
    @Test
    void typesAndSchemaHaveTheSameDefaults() throws IOException {
        JsonNode ofTypes = new ObjectMapper()
                .readTree(Serialization.asJson(new RedisClusterSpec(
                        null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null,
                        null, null, null, null, null, null)));
        List<String> differing = new ArrayList<>();
        compare("spec", spec(), ofTypes, differing);
        assertThat(differing).isEmpty();
    }

    private static void compare(String path, JSONSchemaProps schema, JsonNode value, List<String> differing) {
        schema.getProperties().forEach((name, property) -> {
            String at = path + "." + name;
            JsonNode inType = value.path(name);
            JsonNode inSchema = property.getDefault();
            if (inType.isObject() && !property.getProperties().isEmpty()) {
                compare(at, property, inType, differing);
            } else if (inSchema != null && !inSchema.equals(inType)) {
                differing.add(at + ": schema " + inSchema + ", type " + inType);
            } else if (inSchema == null && inType.isValueNode()) {
                differing.add(at + ": no default in the schema, type " + inType);
            }
        });
    }

    /** The descriptions are all that {@code kubectl explain} shows. */
    @Test
    void everyFieldDocumentsItsMeaningAndDefault() {
        List<String> wrong = new ArrayList<>();
        inspect("", root(), wrong);
        assertThat(wrong).isEmpty();
    }

    private static void inspect(String path, JSONSchemaProps schema, List<String> wrong) {
        if (schema.getXKubernetesValidations().stream()
                .anyMatch(rule -> rule.getMessage() == null || rule.getReason() == null)) {
            wrong.add(path + " has a rule without a message or reason");
        }
        if (schema.getXKubernetesValidations().stream().distinct().count()
                != schema.getXKubernetesValidations().size()) {
            wrong.add(path + " has a rule twice");
        }
        schema.getProperties().forEach((name, property) -> {
            String at = path + "." + name;
            String description = Objects.requireNonNullElse(property.getDescription(), "");
            if (!description.endsWith(".")) {
                wrong.add(at + " has no description that ends with a period");
            }
            boolean alwaysPresent =
                    schema.getRequired().contains(name) || at.endsWith("[].name") || !at.startsWith(".spec.");
            boolean documentsDefault = Pattern.compile("Default: |[Ww]ithout (it|any|one)\\b|leave it out")
                    .matcher(description)
                    .find();
            // The fields of a group have their own defaults.
            boolean isGroup =
                    property.getDefault() != null && property.getDefault().isObject();
            if (!alwaysPresent && !isGroup && !documentsDefault) {
                wrong.add(at + " does not document its default");
            }
            inspect(at, property, wrong);
        });
        if (schema.getItems() != null) {
            inspect(path + "[]", schema.getItems().getSchema(), wrong);
        }
    }

    private static JSONSchemaProps spec() {
        return root().getProperties().get("spec");
    }

    private static JSONSchemaProps root() {
        return CrdManifest.load().getSpec().getVersions().get(0).getSchema().getOpenAPIV3Schema();
    }
}
