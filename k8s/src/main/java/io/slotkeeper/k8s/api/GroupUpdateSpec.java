package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/**
 * The settings for rolling updates of a group. An omitted field is null, and gets the default of {@link UpdateSpec}.
 *
 * @param stepTimeoutSeconds how long a replaced pod may take to get back in sync, 10 to 86400
 * @param allowDowntime whether to restart a primary that has no replica
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GroupUpdateSpec(
        @JsonPropertyDescription("How long a replaced pod may take to get back in"
                + " sync before the rolling update stops, in seconds.")
        @Min(10)
        @Max(86_400)
        @Default("600")
        Integer stepTimeoutSeconds,

        @JsonPropertyDescription(
                "Whether to restart a primary that has no replica." + " The group is unavailable during the restart.")
        @Default("false")
        Boolean allowDowntime) {}
