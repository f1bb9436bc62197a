package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.slotkeeper.k8s.api.MonitoringSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Renders the optional ServiceMonitor for Prometheus and the dashboard ConfigMap for Grafana. */
record Monitoring(RenderRequest request) {
    /** The API version of the Prometheus operator's resources. */
    static final String API = "monitoring.coreos.com/v1";

    GenericKubernetesResource serviceMonitor() {
        ResourceNames names = request.names();
        MonitoringSpec monitoring = request.spec().monitoring();
        List<String> ports = monitoring.exporter() == null
                ? List.of("http", "agent-http")
                : List.of("http", "agent-http", RedisPods.EXPORTER_PORT_NAME);
        Map<String, Object> labels =
                new TreeMap<>(Map.of(names.ownerLabel(), names.cluster(), "slotkeeper.io/metrics", "true"));
        Map<String, Object> spec = new TreeMap<>(Map.of(
                "selector",
                Map.of("matchLabels", labels),
                "endpoints",
                ports.stream().map(this::endpoint).toList()));
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(API)
                .withKind("ServiceMonitor")
                .withNewMetadata()
                .withName(names.prefix())
                .withNamespace(names.namespace())
                .withLabels(monitoring.serviceMonitorLabels())
                .addToLabels(names.labels())
                .endMetadata()
                .addToAdditionalProperties("spec", spec)
                .build();
    }

    /**
     * Returns an endpoint whose targets get the label {@code cluster}. The alerts and the dashboard tell clusters apart
     * by that label and by {@code namespace}, which the Prometheus operator adds.
     */
    private Map<String, Object> endpoint(String port) {
        ResourceNames names = request.names();
        Map<String, String> clusterLabel =
                new TreeMap<>(Map.of("action", "replace", "targetLabel", "cluster", "replacement", names.prefix()));
        Map<String, Object> endpoint = new TreeMap<>(
                Map.of("port", port, "path", "/metrics", "interval", "15s", "relabelings", List.of(clusterLabel)));
        if (request.hasApiTls() && request.hasOwnCoordinators() && port.equals("http")) {
            Map<String, String> authority =
                    new TreeMap<>(Map.of("name", names.coordinatorCertificate(), "key", Pods.CA_FILE));
            endpoint.put("scheme", "https");
            endpoint.put(
                    "tlsConfig",
                    new TreeMap<>(Map.of("ca", Map.of("secret", authority), "serverName", names.coordinatorsHost())));
        }
        return endpoint;
    }

    ConfigMap dashboard() {
        ResourceNames names = request.names();
        Map<String, String> labels = names.labels();
        labels.put("grafana_dashboard", "1");
        return new ConfigMapBuilder()
                .withMetadata(names.metadata(names.prefix() + "-dashboard", labels))
                .addToData("slotkeeper-" + names.prefix() + ".json", Rendering.resource("dashboard.json"))
                .build();
    }
}
