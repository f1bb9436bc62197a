package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.util.Objects;

/**
 * The settings for rolling updates.
 *
 * @param maxShards the number of shards that are updated in parallel, one pod in each, 1 to 50
 * @param stepTimeoutSeconds how long a replaced pod may take to get back in sync, 10 to 86400
 * @param allowDowntime whether to restart a primary that has no replica
 */
public record UpdateSpec(
        @JsonPropertyDescription("Maximum number of shards that are updated in parallel, one pod in each.")
        @Min(1)
        @Max(50)
        @Default("1")
        Integer maxShards,

        @JsonPropertyDescription("How long a replaced pod may take to get back in"
                + " sync before the rolling update stops, in seconds.")
        @Min(10)
        @Max(86_400)
        @Default("600")
        Integer stepTimeoutSeconds,

        @JsonPropertyDescription(
                "Whether to restart a primary that has no replica." + " Its shard is unavailable during the restart.")
        @Default("false")
        Boolean allowDowntime) {
    public UpdateSpec {
        maxShards = Objects.requireNonNullElse(maxShards, 1);
        stepTimeoutSeconds = Objects.requireNonNullElse(stepTimeoutSeconds, 600);
        allowDowntime = Objects.requireNonNullElse(allowDowntime, false);
    }
}
