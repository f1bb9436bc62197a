package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/**
 * The password of the Redis servers.
 *
 * @param secretName a Secret in the same namespace with the key {@code password} and, during a password rotation, the
 *     key {@code also-accepted}
 */
public record AuthSpec(
        @JsonPropertyDescription("Name of a Secret whose key password holds the Redis password. During a password"
                + " rotation, the optional key also-accepted holds a second valid password.")
        @Required
        @Size(min = 1, max = 253)
        String secretName) {}
