package io.slotkeeper.k8s.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.mock.CustomResources;
import io.slotkeeper.k8s.render.Images;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the checked-in manifests and Helm chart with the code. {@code -Dslotkeeper.docs.write=true} regenerates
 * them.
 */
class InstallFilesTest {
    private static final Path ROOT = Path.of("../deploy/kubernetes");
    private static final CustomResources API = new CustomResources(RedisCluster.class);
    private static final CustomResources GROUP_API = new CustomResources(RedisGroup.class);
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ (toJson )?\\.([A-Za-z.]+) }}");

    @Test
    void theFilesMatchTheCode() throws IOException {
        for (Map.Entry<String, String> file : InstallFiles.all().entrySet()) {
            Path path = ROOT.resolve(file.getKey());
            if (Boolean.getBoolean("slotkeeper.docs.write")) {
                Files.createDirectories(path.getParent());
                Files.writeString(path, file.getValue());
            }
            assertThat(path)
                    .as("regenerate with -Dslotkeeper.docs.write=true")
                    .usingCharset(UTF_8)
                    .hasContent(file.getValue());
        }
        try (Stream<Path> there = Files.walk(ROOT)) {
            assertThat(there.filter(Files::isRegularFile)
                            .map(path -> ROOT.relativize(path).toString())
                            .filter(path -> !path.startsWith("samples/")))
                    .as("every file is generated")
                    .containsExactlyInAnyOrderElementsOf(InstallFiles.all().keySet());
        }
    }

    /** Emulates the few steps that Helm and kustomize perform on these files, so that neither has to be installed. */
    @Test
    void theChartAndTheManifestsAreTheSame() throws IOException {
        Map<String, JsonNode> plain = new TreeMap<>();
        for (JsonNode name : YAML.readTree(file("manifests/kustomization.yaml")).path("resources")) {
            add(plain, file("manifests/" + name.asText()));
        }
        JsonNode namespace = plain.remove("Namespace/" + InstallFiles.NAMESPACE);
        assertThat(namespace)
                .as("only the manifests have a Namespace; Helm uses --create-namespace")
                .isNotNull();
        JsonNode values = YAML.readTree(file("helm/slotkeeper/values.yaml"));
        Map<String, JsonNode> chart = new TreeMap<>();
        for (String path : InstallFiles.all().keySet()) {
            if (path.startsWith("helm/slotkeeper/crds/")) {
                add(chart, file(path));
            } else if (path.startsWith("helm/slotkeeper/templates/")) {
                add(chart, helm(file(path), values));
            }
        }
        assertThat(chart).isEqualTo(plain);
    }

    @Test
    void theViewAndEditRolesIncludeRedisClusters() throws IOException {
        JsonNode view = YAML.readTree(file("manifests/clusterrole-view.yaml"));
        JsonNode edit = YAML.readTree(file("manifests/clusterrole-edit.yaml"));
        assertThat(view.path("metadata")
                        .path("labels")
                        .path("rbac.authorization.k8s.io/aggregate-to-view")
                        .asText())
                .isEqualTo("true");
        assertThat(view.at("/rules/0/verbs")).extracting(JsonNode::asText).containsExactly("get", "list", "watch");
        assertThat(edit.path("metadata")
                        .path("labels")
                        .path("rbac.authorization.k8s.io/aggregate-to-edit")
                        .asText())
                .isEqualTo("true");
        assertThat(edit.at("/rules/0/verbs")).extracting(JsonNode::asText).contains("create", "delete");
    }

    /**
     * An image that is always pulled cannot be preloaded on the Kubernetes nodes, and an image that changes under its
     * tag is never rolled out.
     */
    @Test
    void imagesAreThoseOfThisVersion() throws IOException {
        assertThat(Files.readString(Path.of("../pom.xml"))).contains("<version>" + Images.VERSION + "</version>");
        JsonNode operator = YAML.readTree(file("manifests/deployment.yaml")).at("/spec/template/spec/containers/0");
        assertThat(operator.path("image").asText()).isEqualTo("ghcr.io/slotkeeper/operator:" + Images.VERSION);
        assertThat(operator.path("imagePullPolicy").asText()).isEqualTo("IfNotPresent");
        assertThat(operator.path("args"))
                .as("docs/kubernetes.md patches the first two")
                .extracting(JsonNode::asText)
                .startsWith(
                        "--coordinator-image=ghcr.io/slotkeeper/coordinator:" + Images.VERSION,
                        "--agent-image=ghcr.io/slotkeeper/agent:" + Images.VERSION);
    }

    private static String helm(String template, JsonNode values) {
        // The values are all set, so no fallback applies, and watchNamespaces is empty.
        Matcher placeholders = PLACEHOLDER.matcher(template.replaceAll("(?s)\\{\\{- (range|with) .*?end }}\n", "")
                .replaceAll("\\{\\{- (if not|end).*\n", "")
                .replaceAll("\\((\\.Values\\.\\w+) \\| default .*\\)\\)", "$1"));
        return placeholders.replaceAll(placeholder -> {
            if (placeholder.group(2).equals("Release.Namespace")) {
                return InstallFiles.NAMESPACE;
            }
            JsonNode value = values.at(
                    "/" + placeholder.group(2).substring("Values.".length()).replace('.', '/'));
            return Matcher.quoteReplacement(placeholder.group(1) == null ? value.asText() : value.toString());
        });
    }

    private static void add(Map<String, JsonNode> resources, String yaml) throws IOException {
        // The chart has lists that are empty unless the user sets values.
        for (JsonNode resource : documents(yaml.replaceAll(" *[A-Za-z]+: \\[]\n", ""))) {
            resources.put(
                    resource.path("kind").asText() + "/"
                            + resource.at("/metadata/name").asText(),
                    resource);
        }
    }

    private static List<JsonNode> documents(String yaml) throws IOException {
        return YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml).readAll();
    }

    /** A field that the Kubernetes types lack would be lost in the round trip through them. */
    @Test
    void everyManifestHasOnlyFieldsThatKubernetesKnows() throws IOException {
        for (String path : InstallFiles.all().keySet()) {
            if (path.startsWith("manifests/") && !path.endsWith("kustomization.yaml")) {
                for (JsonNode document : documents(file(path))) {
                    HasMetadata typed =
                            (HasMetadata) Serialization.unmarshal(document.toString(), KubernetesResource.class);
                    assertThat(YAML.readTree(Serialization.asYaml(typed)))
                            .as(path)
                            .isEqualTo(document);
                    assertThat(typed.getClass().getSimpleName())
                            .as("a known kind")
                            .isEqualTo(typed.getKind());
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("sampleFiles")
    void samplesAreValid(String name) throws IOException {
        List<JsonNode> clusters = new ArrayList<>();
        for (JsonNode document : documents(file("samples/" + name))) {
            if (document.path("apiVersion").asText().startsWith("slotkeeper.io/")) {
                clusters.add(document);
            }
        }
        assertThat(clusters)
                .isNotEmpty()
                .allSatisfy(resource ->
                        assertThat(problems(Optional.empty(), resource)).isEmpty());
    }

    static List<String> sampleFiles() {
        return InstallFiles.samples();
    }

    @ParameterizedTest
    @MethodSource("badSpecs")
    void theSchemaRefuses(String spec, String where) throws IOException {
        assertThat(problems(Optional.empty(), cluster(spec)))
                .singleElement()
                .satisfies(problem -> assertThat(problem).startsWith(where + ": "));
    }

    static Stream<org.junit.jupiter.params.provider.Arguments> badSpecs() {
        return Stream.of(
                refused("{shards: 0}", "$.spec.shards"),
                refused("{shards: 501}", "$.spec.shards"),
                refused("{shards: many}", "$.spec.shards"),
                refused("{replicasPerShard: 6}", "$.spec.replicasPerShard"),
                refused("{replicasPerShard: -1}", "$.spec.replicasPerShard"),
                refused("{storage: {size: 10GB}}", "$.spec.storage.size"),
                refused("{storage: {storageClassName: fast}}", "$.spec.storage"),
                refused("{auth: {}}", "$.spec.auth"),
                refused("{whenDeleted: Keep}", "$.spec.whenDeleted"),
                refused("{failover: {leaseMillis: 40}}", "$.spec.failover.leaseMillis"),
                refused("{maintenanceWindows: [{start: '24:00', minutes: 5}]}", "$.spec.maintenanceWindows[0].start"),
                refused("{shardz: 3}", "$.spec"),
                refused("{migration: {keysPerSecond: 3000000000}}", "$.spec.migration.keysPerSecond"),
                refused("{redis: {resources: {limits: {memory: ''}}}}", "$.spec.redis.resources.limits.memory"),
                refused("{agent: {resources: {requests: {cpu: half}}}}", "$.spec.agent.resources.requests.cpu"),
                refused("{coordinators: {count: 2}}", "$.spec.coordinators.count"),
                refused("{coordinators: {bridgePort: 8080}}", "$.spec.coordinators.bridgePort"),
                refused("{tls: {}}", "$.spec.tls"),
                refused("{backup: {volumeClaim: b}}", "$.spec.backup"),
                refused("{backup: {schedule: '15 2 * * *'}}", "$.spec.backup"),
                refused(
                        "{backup: {schedule: '@daily', volumeClaim: b, s3: {bucket: abc, secretName: s}}}",
                        "$.spec.backup"),
                refused("{backup: {schedule: '@daily', s3: {bucket: abc}}}", "$.spec.backup.s3"),
                refused(
                        "{backup: {schedule: '@daily', s3: {bucket: 's3://abc', secretName: s}}}",
                        "$.spec.backup.s3.bucket"),
                refused(
                        "{backup: {schedule: '@daily', s3: {bucket: abc, prefix: a/../b, secretName: s}}}",
                        "$.spec.backup.s3.prefix"),
                refused(
                        "{backup: {schedule: '@daily', s3: {bucket: abc, endpoint: 'https://k:s@h', secretName: s}}}",
                        "$.spec.backup.s3.endpoint"),
                refused("{backup: {schedule: every night, volumeClaim: b}}", "$.spec.backup.schedule"),
                refused("{backup: {schedule: '15 2 * * *', volumeClaim: b, keep: 0}}", "$.spec.backup.keep"),
                refused("{redis: {config: {cluster-enabled: 'no'}}}", "$.spec.redis.config.cluster-enabled"),
                refused("{redis: {config: {cluster-enabled: false}}}", "$.spec.redis.config.cluster-enabled"),
                refused("{redis: {config: {port: 6380}}}", "$.spec.redis.config.port"),
                refused("{redis: {config: {requirepass: secret}}}", "$.spec.redis.config.requirepass"));
    }

    @ParameterizedTest
    @CsvSource({"demo,true", "a,true", "demo-2,true", "2demo,false", "my.demo,false", "demo-,false"})
    void onlyValidServiceNamesAreAccepted(String name, boolean good) throws IOException {
        JsonNode cluster = cluster("{}");
        ((ObjectNode) cluster.path("metadata")).put("name", name);
        assertThat(problems(Optional.empty(), cluster).toString())
                .contains(good ? "[]" : "beginning with a letter, so that Services and pods can have its name");
        ((ObjectNode) cluster).putObject("status");
        assertThat(problems(Optional.empty(), cluster))
                .as("an existing cluster can still be changed")
                .isEmpty();
    }

    /**
     * A stored object that cannot be parsed would stop the Kubernetes operator's watch, and with it the reconciliation
     * of all clusters.
     */
    @ParameterizedTest
    @MethodSource("oddValues")
    void everyValueThatTheSchemaAcceptsCanBeParsed(String pointer, JsonNode value) throws IOException {
        JsonNode cluster = withDefaults(
                cluster("{storage: {size: 1Gi}, maintenanceWindows: [{start: '00:00', minutes: 1}], redis: {resources:"
                        + " {limits: {memory: 1Gi}}}, placement: {tolerations: [{tolerationSeconds: 1}]}}"));
        int slash = pointer.lastIndexOf('/');
        ((ObjectNode) cluster.at(pointer.substring(0, slash))).set(pointer.substring(slash + 1), value);
        if (API.problems(Optional.empty(), cluster).isEmpty()) {
            RedisCluster read = Serialization.unmarshal(cluster.toString(), RedisCluster.class);
            read.getSpec()
                    .redis()
                    .resources()
                    .getLimits()
                    .values()
                    .forEach(quantity ->
                            assertThat(quantity.getNumericalAmount()).isNotNull());
        }
    }

    static Stream<org.junit.jupiter.params.provider.Arguments> oddValues() throws IOException {
        List<String> numbers = List.of(
                "/spec/shards",
                "/spec/replicasPerShard",
                "/spec/coordinators/count",
                "/spec/coordinators/bridgePort",
                "/spec/failover/leaseMillis",
                "/spec/failover/minIntervalMillis",
                "/spec/maintenanceWindows/0/minutes",
                "/spec/migration/keysPerSecond",
                "/spec/migration/bigKeyBytes",
                "/spec/placement/tolerations/0/tolerationSeconds",
                "/spec/update/maxShards",
                "/spec/update/stepTimeoutSeconds");
        JsonNode texts = YAML.readTree(
                "['', ' ', '1 Gi', x, '1e3', '1E3', '1E', '.5', '1.', '+1', '-1', '1e', '1Gib', 1e1.5, 5]");
        return Stream.concat(
                numbers.stream()
                        .map(pointer ->
                                org.junit.jupiter.params.provider.Arguments.of(pointer, new LongNode(3_000_000_000L))),
                StreamSupport.stream(texts.spliterator(), false)
                        .map(text -> org.junit.jupiter.params.provider.Arguments.of(
                                "/spec/redis/resources/limits/memory", text)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{storage: {size: 10Gi}} | {storage: {size: 9Gi}}      | $.spec.storage.size",
                "{storage: {size: 10Gi}} | {storage: {size: 10240Mi}}  |",
                "{storage: {size: 10Gi}} | {storage: {size: 1Ti}}      |",
                "{storage: {size: 10Gi}} | {}                          | $.spec.storage",
                "{}                      | {storage: {size: 10Gi}}     | $.spec.storage",
                "{storage: {size: 1Gi}}  | {storage: {size: 1Gi, storageClassName: fast}} | $.spec.storage.storageClassName",
                "{}                      | {auth: {secretName: pw}}    | $.spec.auth",
                "{auth: {secretName: a}} | {auth: {secretName: b}}     |",
                "{}                      | {coordinators: {count: 5}}  |",
                "{}                      | {coordinators: {storageClassName: fast}} | $.spec.coordinators.storageClassName",
                "{shards: 3}             | {shards: 500}               |"
            })
    void theRulesRefuseChangesToImmutableFields(String before, String after, String where) throws IOException {
        List<String> problems = problems(Optional.of(withDefaults(cluster(before))), cluster(after));
        if (where == null) {
            assertThat(problems).isEmpty();
        } else {
            assertThat(problems)
                    .singleElement()
                    .satisfies(problem -> assertThat(problem).startsWith(where + ": "));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{replicas: 5}            |",
                "{replicas: 6}            | $.spec.replicas",
                "{shards: 1}              | $.spec",
                "{update: {maxShards: 2}} | $.spec.update",
                "{masterName: 'my master'} | $.spec.masterName",
                "{masterName: other}      | $.spec.masterName",
                "{auth: {secretName: pw}} | $.spec.auth"
            })
    void theSchemaChecksChangesOfAGroup(String after, String where) throws IOException {
        List<String> problems = problems(Optional.of(withDefaults(group("{}"))), group(after));
        assertThat(problems)
                .extracting(problem -> problem.substring(0, problem.indexOf(':')))
                .isEqualTo(Stream.ofNullable(where).toList());
    }

    private static JsonNode group(String spec) throws IOException {
        return ((ObjectNode) cluster(spec)).put("kind", "RedisGroup");
    }

    private static JsonNode cluster(String spec) throws IOException {
        return YAML.readTree("{kind: RedisCluster, metadata: {name: demo}, spec: " + spec + "}");
    }

    private static List<String> problems(Optional<JsonNode> before, JsonNode cluster) {
        return api(cluster).problems(before, withDefaults(cluster));
    }

    private static JsonNode withDefaults(JsonNode cluster) {
        api(cluster).addDefaults(cluster);
        return cluster;
    }

    private static CustomResources api(JsonNode resource) {
        return switch (resource.path("kind").asText()) {
            case "RedisGroup" -> GROUP_API;
            case "RedisCoordinatorSet" -> new CustomResources(RedisCoordinatorSet.class);
            default -> API;
        };
    }

    private static org.junit.jupiter.params.provider.Arguments refused(String spec, String where) {
        return org.junit.jupiter.params.provider.Arguments.of(spec, where);
    }

    private static String file(String path) throws IOException {
        return Files.readString(ROOT.resolve(path));
    }
}
