package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Labels and annotations that the user adds to resources. */
public record MetadataSpec(
        @JsonPropertyDescription("Additional labels. Default: none.") @Size(max = 64)
        Map<String, String> labels,

        @JsonPropertyDescription("Additional annotations. Default: none.") @Size(max = 64)
        Map<String, String> annotations) {

    public static final MetadataSpec NONE = new MetadataSpec(null, null);

    /** Sorts the entries, so that their order in the spec changes nothing. */
    public MetadataSpec {
        labels = new TreeMap<>(Objects.requireNonNullElse(labels, Map.of()));
        annotations = new TreeMap<>(Objects.requireNonNullElse(annotations, Map.of()));
    }
}
