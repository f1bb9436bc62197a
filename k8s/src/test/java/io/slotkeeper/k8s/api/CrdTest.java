package io.slotkeeper.k8s.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the checked-in CRD with the Java types. {@code -Dslotkeeper.docs.write=true} regenerates the file. */
class CrdTest {
    private static final Path RESOURCES = Path.of("src/main/resources/io/slotkeeper/k8s/api");

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(classes = {RedisCluster.class, RedisGroup.class, RedisCoordinatorSet.class})
    void theFileMatchesTheTypes(Class<? extends RedisResource> kind) throws IOException {
        Path file = RESOURCES.resolve(CrdManifest.file(kind));
        String text = Serialization.asYaml(GeneratedCrd.generate(kind, directory));
        if (Boolean.getBoolean("slotkeeper.docs.write")) {
            Files.createDirectories(RESOURCES);
            Files.writeString(file, text);
        }
        assertThat(file)
                .as("regenerate with -Dslotkeeper.docs.write=true")
                .usingCharset(UTF_8)
                .hasContent(text);
    }

    @Test
    void hasTheNamesAndSubresourcesThatKubectlUses() {
        CustomResourceDefinition crd = CrdManifest.load(RedisCluster.class);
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
                        null, null, null, null, null, null, null, null, null)));
        List<String> differing = new ArrayList<>();
        compare("spec", spec(RedisCluster.class), ofTypes, differing);
        JsonNode ofGroup = new ObjectMapper()
                .readTree(Serialization.asJson(Clusters.group("demo", "{}").clusterSpec()));
        ((ObjectNode) ofGroup).put("replicas", 1).put("masterName", "mymaster");
        compare("group", spec(RedisGroup.class), ofGroup, differing);
        assertThat(differing).isEmpty();
    }

    /** Fails if a field is added to one kind only, or is not passed on by {@link RedisGroupSpec#asCluster}. */
    @Test
    void aGroupHasEveryFieldOfAClusterThatIsNotAboutShards() {
        assertThat(spec(RedisGroup.class).getProperties().keySet())
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                spec(RedisCluster.class).getProperties().keySet().stream()
                                        .filter(name -> !name.matches("shards|replicasPerShard|migration")),
                                Stream.of("replicas", "masterName"))
                        .toList());
        String shared = """
                redis: {image: valkey}
                storage: {size: 1Gi}
                placement: {hosts: Required}
                imagePullSecrets: [{name: registry}]
                podSecurityContext: {runAsUser: 1}
                containerSecurityContext: {runAsUser: 2}
                auth: {secretName: pw}
                users: [{name: app, rules: '+get', secretName: app}]
                coordinators: {count: 5}
                agent: {image: agent}
                failover: {leaseMillis: 3000}
                backup: {schedule: '@daily', volumeClaim: backups}
                tls: {secretName: tls}
                update: {stepTimeoutSeconds: 20, allowDowntime: true}
                maintenanceWindows: [{start: '01:00', minutes: 5}]
                monitoring: {dashboard: true}
                network: {policies: false}
                whenDeleted: Delete
                paused: true
                volumeClaimMetadata: {labels: {team: shop}}
                bootstrap: {restore: {path: demo, volumeClaim: backups}}
                """;
        assertThat(Clusters.group("demo", shared + "replicas: 4").clusterSpec())
                .isEqualTo(Clusters.of("demo", shared + "shards: 1\nreplicasPerShard: 4")
                        .getSpec());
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
        CrdManifest.KINDS.forEach(kind -> inspect("", root(kind), wrong));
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

    private static JSONSchemaProps spec(Class<? extends RedisResource> kind) {
        return root(kind).getProperties().get("spec");
    }

    private static JSONSchemaProps root(Class<? extends RedisResource> kind) {
        return CrdManifest.load(kind).getSpec().getVersions().get(0).getSchema().getOpenAPIV3Schema();
    }
}
