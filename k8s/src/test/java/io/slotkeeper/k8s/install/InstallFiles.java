package io.slotkeeper.k8s.install;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.api.CrdManifest;
import io.slotkeeper.k8s.render.Images;
import io.slotkeeper.k8s.render.ResourceNames;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates the files in {@code deploy/kubernetes}: plain manifests for kustomize, and a Helm chart. Both come from the
 * same {@link OperatorResources}. A test writes these files and checks that the committed ones are up to date.
 */
public final class InstallFiles {
    /** The namespace of the plain manifests. */
    static final String NAMESPACE = "slotkeeper-system";

    private static final String CHART = "helm/slotkeeper/";
    private static final String PLAIN = "manifests/";

    private static final Pattern QUOTED_PLACEHOLDER =
            Pattern.compile("\"\\{\\{ toJson (?:[^\"\\\\]|\\\\.)*\"", Pattern.DOTALL);

    private InstallFiles() {}

    /** Returns the contents of all files, keyed by path. */
    public static Map<String, String> all() {
        Map<String, String> files = new TreeMap<>();
        addPlain(files);
        addChart(files);
        return files;
    }

    /**
     * Returns the installation that the plain manifests describe. The chart with its default values yields the same one
     * in that namespace.
     */
    static OperatorResources installation() {
        return new OperatorResources(
                NAMESPACE, Images.REPOSITORY + "/operator:" + Images.VERSION, Images.ofRelease(Images.VERSION));
    }

    private static void addPlain(Map<String, String> files) {
        StringBuilder index = new StringBuilder("""
                apiVersion: kustomize.config.k8s.io/v1beta1
                kind: Kustomization
                resources:
                """);
        files.put(PLAIN + "crd.yaml", crds());
        files.put(
                PLAIN + "namespace.yaml",
                yaml(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .endMetadata()
                        .build()));
        index.append("  - crd.yaml\n  - namespace.yaml\n");
        for (HasMetadata resource : installation().resources()) {
            String name = fileName(resource);
            files.put(PLAIN + name, yaml(resource));
            index.append("  - ").append(name).append('\n');
        }
        files.put(PLAIN + "kustomization.yaml", index.toString());
    }

    private static void addChart(Map<String, String> files) {
        OperatorResources withValues = new OperatorResources(
                "{{ .Release.Namespace }}",
                "{{ .Values.images.operator }}",
                new Images("{{ .Values.images.coordinator }}", "{{ .Values.images.agent }}"));
        for (HasMetadata resource : withValues.resources()) {
            if (resource instanceof Deployment deployment) {
                addPlaceholders(deployment.getSpec().getTemplate().getSpec());
            }
            files.put(CHART + "templates/" + fileName(resource), forWatchedNamespaces(resource));
        }
        files.put(
                CHART + "templates/watched-namespaces.yaml",
                withValues.rightsIn("{{ $watched }}").stream()
                        .map(InstallFiles::template)
                        .collect(Collectors.joining(
                                "", "{{- range $watched := .Values.watchNamespaces }}\n", "{{- end }}\n"))
                        .replace("{{ .Release.", "{{ $.Release."));
        // Helm installs the files in crds/ but never upgrades them. See docs/kubernetes.md for upgrades.
        files.put(CHART + "crds/crd.yaml", crds());
        files.put(CHART + "Chart.yaml", """
                apiVersion: v2
                name: slotkeeper
                description: The Kubernetes operator for Slotkeeper, a control plane for sharded Redis and Valkey.
                type: application
                version: %1$s
                appVersion: "%1$s"
                kubeVersion: ">=1.29.0-0"
                """.formatted(Images.VERSION));
        Images images = installation().images();
        files.put(CHART + "values.yaml", """
                # The image of the Kubernetes operator, and the default images for clusters whose spec names none.
                images:
                  operator: %s
                  coordinator: %s
                  agent: %s

                # Namespaces to watch, with Roles only. They must exist. Empty: all namespaces, with a ClusterRole.
                watchNamespaces: []

                # Pull secrets for the operator's image, as [{name: …}]. Each RedisCluster or RedisGroup lists its own.
                imagePullSecrets: []

                # Resources and tolerations of the operator's pods.
                resources:
                  requests: {cpu: %s, memory: %s}
                  limits: {memory: %s}
                tolerations: []

                # Security contexts of the operator's pods and container. The image runs as user 999, and any other ID works too.
                podSecurityContext:
                  runAsNonRoot: true
                  seccompProfile: {type: RuntimeDefault}
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities: {drop: [ALL]}
                  readOnlyRootFilesystem: true
                """.formatted(
                        installation().operatorImage(),
                        images.coordinator(),
                        images.agent(),
                        OperatorResources.CPU,
                        OperatorResources.MEMORY,
                        OperatorResources.MEMORY_LIMIT));
    }

    /** Returns the template of a resource. With {@code watchNamespaces}, the chart has nothing that is cluster-wide. */
    private static String forWatchedNamespaces(HasMetadata resource) {
        String template = template(resource);
        if (resource.getMetadata().getNamespace() == null) {
            return "{{- if not .Values.watchNamespaces }}\n" + template + "{{- end }}\n";
        }
        return template.replaceFirst(
                "( *- )\"--http-port=.*\n",
                "$0{{- with .Values.watchNamespaces }}\n$1\"--namespaces={{ join `,` . }}\"\n{{- end }}\n");
    }

    /**
     * Inserts template placeholders for the values that are not strings. The plain manifests have the defaults of
     * values.yaml there.
     */
    private static void addPlaceholders(PodSpec pod) {
        pod.setAdditionalProperty("imagePullSecrets", placeholder("imagePullSecrets"));
        pod.setAdditionalProperty("tolerations", placeholder("tolerations"));
        Container operator = pod.getContainers().get(0);
        pod.setAdditionalProperty("securityContext", placeholder("podSecurityContext", pod.getSecurityContext()));
        pod.setSecurityContext(null);
        operator.setAdditionalProperty(
                "securityContext", placeholder("securityContext", operator.getSecurityContext()));
        operator.setSecurityContext(null);
        operator.setResources(null);
        operator.setAdditionalProperty("resources", placeholder("resources"));
    }

    private static String placeholder(String value) {
        return "{{ toJson .Values." + value + " }}";
    }

    /** Returns a placeholder with a fallback, because {@code helm upgrade --reuse-values} ignores values that a chart adds. */
    private static String placeholder(String value, Object fallback) {
        return "{{ toJson (.Values." + value + " | default (fromJson `" + Serialization.asJson(fallback) + "`)) }}";
    }

    /**
     * Removes the quoting of {@code toJson} placeholders, so that their output is parsed as YAML and not as a string. The
     * YAML writer may have folded a long placeholder into several lines.
     */
    private static String template(HasMetadata resource) {
        return QUOTED_PLACEHOLDER
                .matcher(yaml(resource))
                .replaceAll(
                        quoted -> Matcher.quoteReplacement(Serialization.unmarshal("text: " + quoted.group(), Map.class)
                                .get("text")
                                .toString()));
    }

    /** Returns all CRDs as one file, so that one command upgrades them. */
    private static String crds() {
        return CrdManifest.KINDS.stream()
                .map(kind -> yaml(CrdManifest.load(kind)))
                .collect(Collectors.joining());
    }

    private static String fileName(HasMetadata resource) {
        String name = resource.getMetadata().getName();
        String suffix = name.equals(ResourceNames.MANAGER) ? "" : "-" + name.substring(name.lastIndexOf('-') + 1);
        return resource.getKind().toLowerCase(Locale.ROOT) + suffix + ".yaml";
    }

    private static String yaml(HasMetadata resource) {
        return Serialization.asYaml(resource);
    }

    /** Returns the names of the sample files, which are not generated. */
    static List<String> samples() {
        return List.of(
                "minimal.yaml",
                "shared.yaml",
                "cert-manager.yaml",
                "production.yaml",
                "cache.yaml",
                "s3-backup.yaml",
                "autoscaling.yaml",
                "group.yaml",
                "platform.yaml",
                "modules.yaml",
                "external-clients.yaml",
                "bootstrap.yaml");
    }
}
