package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRuleBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.render.ResourceNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates the CRD from the Java types, and adds what the generator cannot express. */
final class GeneratedCrd {
    /**
     * The Kubernetes pattern for a quantity, which the generator omits. A stored quantity that cannot be parsed would
     * stop the whole watch.
     */
    private static final String QUANTITY =
            "^[+-]?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?$";

    /** Descriptions for the fields of Kubernetes types, keyed by {@code parent.field}. */
    private static final Map<String, String> KUBERNETES_FIELD_DESCRIPTIONS = Map.ofEntries(
            Map.entry("imagePullSecrets.name", "Name of the Secret."),
            Map.entry("resources.claims", "Resource claims of the pod that this container uses. Default: none."),
            Map.entry("claims.name", "Name of the resource claim."),
            Map.entry("claims.request", "Name of one request in the claim. Default: all requests."),
            Map.entry("resources.limits", "Resource limits, such as memory: 2Gi. Default: no limits."),
            Map.entry("resources.requests", "Resource requests, such as cpu: 500m. Default: the same as the limits."),
            Map.entry("tolerations.effect", "NoSchedule, PreferNoSchedule or NoExecute. Default: all effects."),
            Map.entry("tolerations.key", "Key of the taint. Default: empty, which with Exists matches every taint."),
            Map.entry(
                    "tolerations.operator",
                    "Equal matches a taint with the given value, and Exists matches any value. Default: Equal."),
            Map.entry(
                    "tolerations.tolerationSeconds",
                    "How long a pod stays on a Kubernetes node that gets a NoExecute taint. Default: forever."),
            Map.entry("tolerations.value", "Value of the taint. Default: empty."),
            Map.entry("conditions.lastTransitionTime", "Time at which the status last changed, in UTC."),
            Map.entry("conditions.message", "Human-readable details."),
            Map.entry("conditions.observedGeneration", "Generation of the spec that this condition describes."),
            Map.entry(
                    "conditions.reason",
                    "Machine-readable reason; docs/kubernetes/troubleshooting.md lists the values."),
            Map.entry("conditions.status", "True or False."),
            Map.entry(
                    "conditions.type",
                    "Ready, Progressing, Degraded, ScalingBlocked, UpdateBlocked, BackupFailed, PodsColocated or Bootstrapped."));

    /** The directives with a reserved prefix that exist in Redis 8 and Valkey 9. The schema cannot reject by prefix. */
    private static final List<String> PREFIXED = DirectiveRules.words("""
            cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down cluster-allow-replica-migration
            cluster-announce-bus-port cluster-announce-client-ipv4 cluster-announce-client-ipv6 cluster-announce-hostname
            cluster-announce-human-nodename cluster-announce-ip cluster-announce-port cluster-announce-tls-port
            cluster-config-file cluster-enabled cluster-link-sendbuf-limit cluster-migration-barrier
            cluster-node-timeout cluster-port cluster-preferred-endpoint-type cluster-replica-no-failover
            cluster-replica-validity-factor cluster-require-full-coverage cluster-slave-no-failover
            cluster-slave-validity-factor
            tls-auth-clients tls-ca-cert-dir tls-ca-cert-file tls-cert-file tls-ciphers tls-ciphersuites
            tls-client-cert-file tls-client-key-file tls-client-key-file-pass tls-cluster tls-dh-params-file tls-key-file
            tls-key-file-pass tls-port tls-prefer-server-ciphers tls-protocols tls-replication tls-session-cache-size
            tls-session-cache-timeout tls-session-caching""");

    private GeneratedCrd() {}

    static CustomResourceDefinition generate(Class<? extends RedisResource> kind, Path directory) throws IOException {
        Files.createDirectories(directory);
        var generated = new CRDGenerator()
                .customResourceClasses(kind)
                .forCRDVersions("v1")
                .inOutputDir(directory.toFile())
                .detailedGenerate();
        String file = generated
                .getCRDInfos(HasMetadata.getFullResourceName(kind))
                .get("v1")
                .getFilePath();
        CustomResourceDefinition crd =
                Serialization.unmarshal(Files.readString(Path.of(file)), CustomResourceDefinition.class);
        CustomResourceDefinitionVersion version = crd.getSpec().getVersions().get(0);
        version.getAdditionalPrinterColumns().sort(Comparator.comparingInt(column -> declaredAt(kind, column)));
        JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
        removeDuplicateRules(root);
        limitQuantities(root);
        limitName(kind, root);
        keyConditions(root.getProperties().get("status").getProperties().get("conditions"));
        Map<String, JSONSchemaProps> spec = root.getProperties().get("spec").getProperties();
        Optional.ofNullable(spec.get("redis"))
                .ifPresent(redis -> openConfig(redis.getProperties().get("config")));
        root.setDescription(
                switch (ResourceNames.Kind.of(kind)) {
                    case CLUSTER -> "A sharded Redis cluster and its Slotkeeper coordinators.";
                    case GROUP ->
                        "A Redis primary with replicas, without cluster mode, and its Slotkeeper coordinators.";
                    case COORDINATOR_SET -> "Slotkeeper coordinators that many RedisGroups share.";
                });
        String subject =
                ResourceNames.Kind.of(kind).name().toLowerCase(Locale.ROOT).replace('_', ' ');
        root.getProperties().get("spec").setDescription("Desired state of the " + subject + ".");
        root.getProperties()
                .get("status")
                .setDescription("Observed state of the " + subject + ", as of the last reconciliation.");
        Stream.of("podSecurityContext", "containerSecurityContext")
                .map(root.getProperties().get("spec").getProperties()::get)
                .forEach(GeneratedCrd::referToKubernetes);
        Stream.of("redis", "coordinators", "backup", "bootstrap")
                .map(spec::get)
                .filter(Objects::nonNull)
                .forEach(part -> part.getProperties().get("podTemplate").setType("object"));
        describe("", root);
        root.setRequired(List.of("spec"));
        return crd;
    }

    /** Describes the fields of a type that Kubernetes documents itself. */
    private static void referToKubernetes(JSONSchemaProps schema) {
        schema.getProperties().values().forEach(field -> {
            field.setDescription("As in a pod. Default: see the enclosing field.");
            referToKubernetes(
                    field.getItems() == null ? field : field.getItems().getSchema());
        });
    }

    /** Returns the position of a column's annotation. The generator sorts the columns by path instead. */
    private static int declaredAt(Class<?> kind, CustomResourceColumnDefinition column) {
        return Arrays.stream(kind.getAnnotationsByType(AdditionalPrinterColumn.class))
                .map(AdditionalPrinterColumn::name)
                .toList()
                .indexOf(column.getName());
    }

    /**
     * Removes duplicate rules. The generator finds an annotation of a record component on both the field and the
     * accessor.
     */
    private static void removeDuplicateRules(JSONSchemaProps schema) {
        schema.setXKubernetesValidations(List.copyOf(new LinkedHashSet<>(schema.getXKubernetesValidations())));
        schema.getProperties().values().forEach(GeneratedCrd::removeDuplicateRules);
    }

    private static void limitQuantities(JSONSchemaProps schema) {
        if (Boolean.TRUE.equals(schema.getXKubernetesIntOrString())) {
            schema.setPattern(QUANTITY);
        }
        if (schema.getAdditionalProperties() != null) {
            limitQuantities(schema.getAdditionalProperties().getSchema());
        }
        schema.getProperties().values().forEach(GeneratedCrd::limitQuantities);
    }

    /**
     * Restricts the name, because Services and pods are named after it. A resource with a status may predate this rule
     * and must stay writable.
     */
    private static void limitName(Class<?> kind, JSONSchemaProps root) {
        int maxLength = ResourceNames.Kind.of(kind).maxNameLength();
        root.setXKubernetesValidations(List.of(new ValidationRuleBuilder()
                .withRule("has(self.status) || self.metadata.name.matches('^[a-z]([-a-z0-9]{0," + (maxLength - 2)
                        + "}[a-z0-9])?$')")
                .withMessage("the name of a " + kind.getSimpleName() + " must have at most " + maxLength
                        + " lower-case letters, digits and dashes, beginning with a letter, so that Services and pods can"
                        + " have its name: choose another name")
                .withReason("FieldValueInvalid")
                .build()));
    }

    /**
     * Allows values of any type in {@code redis.config}, because YAML reads an unquoted {@code yes} as a boolean. CEL
     * rules cannot see untyped fields. Each reserved directive is therefore an enum whose only value is an explanation,
     * which the API server prints as the list of supported values.
     */
    private static void openConfig(JSONSchemaProps config) {
        config.setAdditionalProperties(null);
        config.setXKubernetesPreserveUnknownFields(true);
        for (String name : Stream.concat(DirectiveRules.OTHERS.stream(), PREFIXED.stream())
                .sorted()
                .toList()) {
            config.getProperties()
                    .put(
                            name,
                            new JSONSchemaPropsBuilder()
                                    .withDescription("Set by Slotkeeper: leave it out.")
                                    .withXKubernetesPreserveUnknownFields(true)
                                    .withEnum(new TextNode(
                                            name.equals("loadmodule")
                                                    ? "no value; list modules in redis.modules instead"
                                                    : "no value, because Slotkeeper sets it; remove it"))
                                    .build());
        }
    }

    /**
     * Adds the descriptions that Kubernetes types lack. Also appends the default, which {@code kubectl explain} does
     * not show.
     */
    private static void describe(String name, JSONSchemaProps schema) {
        JsonNode defaultValue = schema.getDefault();
        if (defaultValue != null && defaultValue.isValueNode()) {
            schema.setDescription(schema.getDescription() + " Default: " + defaultValue.asText() + ".");
        }
        Map<String, JSONSchemaProps> fields = schema.getItems() == null
                ? schema.getProperties()
                : schema.getItems().getSchema().getProperties();
        fields.forEach((field, inner) -> {
            if (inner.getDescription() == null) {
                inner.setDescription(KUBERNETES_FIELD_DESCRIPTIONS.get(name + "." + field));
            }
            describe(field, inner);
        });
    }

    /** Keys the conditions by type, so that each type occurs once, also with server-side apply. */
    private static void keyConditions(JSONSchemaProps conditions) {
        conditions.setXKubernetesListType("map");
        conditions.setXKubernetesListMapKeys(List.of("type"));
        conditions.getItems().getSchema().setRequired(List.of("type", "status"));
    }
}
