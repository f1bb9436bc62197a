package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Objects;

/**
 * The {@code redis_exporter} sidecar.
 *
 * @param image an image whose entry point is the exporter
 * @param resources the container's requests and limits; null for the defaults
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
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
