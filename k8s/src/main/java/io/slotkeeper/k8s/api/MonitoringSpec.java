package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The optional resources for Prometheus and Grafana.
 *
 * @param serviceMonitor whether to create a ServiceMonitor; requires the CRDs of the Prometheus operator
 * @param serviceMonitorLabels the labels by which Prometheus selects the ServiceMonitor, for example {@code release:
 *     prometheus}
 * @param dashboard whether to create a ConfigMap that Grafana's sidecar loads as a dashboard
 * @param exporter the sidecar for the servers' own metrics; null for none
 */
public record MonitoringSpec(
        @JsonPropertyDescription("Whether to create a ServiceMonitor. Requires the CRDs of the Prometheus operator.")
        @Default("false")
        Boolean serviceMonitor,

        @JsonPropertyDescription("Additional labels by which Prometheus selects the ServiceMonitor, such as"
                + " release: prometheus. Default: only the standard labels of the cluster.")
        @Size(max = 16)
        Map<String, String> serviceMonitorLabels,

        @JsonPropertyDescription("Whether to create a ConfigMap with a Grafana dashboard, labelled grafana_dashboard.")
        @Default("false")
        Boolean dashboard,

        @JsonPropertyDescription("Adds redis_exporter to every Redis pod; {} is enough. Default: no exporter.")
        ExporterSpec exporter) {
    public MonitoringSpec {
        serviceMonitor = Objects.requireNonNullElse(serviceMonitor, false);
        serviceMonitorLabels = serviceMonitorLabels == null
                ? Map.of()
                : Collections.unmodifiableMap(new TreeMap<>(serviceMonitorLabels));
        dashboard = Objects.requireNonNullElse(dashboard, false);
    }

    /**
     * The {@code redis_exporter} sidecar.
     *
     * @param image an image whose entry point is the exporter
     * @param resources the container's requests and limits; null for the defaults
     */
    public record ExporterSpec(
            @JsonPropertyDescription("Container image of redis_exporter.")
            @Default(ExporterSpec.IMAGE)
            @Size(min = 1, max = 512)
            String image,

            @JsonPropertyDescription("Resource requests and limits of the exporter container."
                    + " Default: requests of 10m CPU and 32Mi memory, and a memory limit of 128Mi.")
            ResourceRequirements resources) {

        static final String IMAGE = "oliver006/redis_exporter:v1.89.0";

        public ExporterSpec {
            image = Objects.requireNonNullElse(image, IMAGE);
        }
    }
}
