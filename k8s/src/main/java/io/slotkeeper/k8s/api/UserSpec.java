package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/**
 * A Redis ACL user that is managed on all nodes.
 *
 * @param name the user name; must not be {@code default}, which the agents use
 * @param rules the rules in {@code ACL SETUSER} syntax, without passwords
 * @param secretName a Secret in the same namespace with the key {@code password} and, during a password rotation, the
 *     key {@code also-accepted}
 */
public record UserSpec(
        @JsonPropertyDescription("User name. Must not be default, because the agents authenticate as that user.")
        @Required
        @Size(min = 1, max = 64)
        @Pattern("^[A-Za-z0-9_.@:-]+$")
        String name,

        @JsonPropertyDescription("Rules in ACL SETUSER syntax, without passwords, for example ~app:* +@all -@admin.")
        @Required
        @Size(min = 1, max = 7000)
        String rules,

        @JsonPropertyDescription("Name of a Secret whose key password holds the user's password. During a password"
                + " rotation, the optional key also-accepted holds a second valid password.")
        @Required
        @Size(min = 1, max = 253)
        String secretName) {}
