package io.slotkeeper.agent.node;

import java.util.Objects;
import java.util.Optional;

/**
 * The credentials with which the agent logs in to its node.
 *
 * @param user the ACL user; empty for the default user
 * @param password the user's password
 */
public record Credentials(Optional<String> user, Secret password) {
    public Credentials {
        Objects.requireNonNull(user);
        Objects.requireNonNull(password);
    }
}
