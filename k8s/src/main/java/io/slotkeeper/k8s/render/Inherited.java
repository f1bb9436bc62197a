package io.slotkeeper.k8s.render;

import java.util.Optional;

/**
 * What the running pods decide, so that a new release of the Kubernetes operator does not change them by itself.
 *
 * @param nodeDomain the domain under which the Redis pods announce their names; empty if they announce IP addresses
 */
public record Inherited(Encryption encryption, Optional<String> nodeDomain) {
    /** Nothing is encrypted or announced. */
    public static final Inherited NOTHING = new Inherited(Encryption.OFF, Optional.empty());

    /** The variable of the Redis container that holds the {@link #nodeDomain}. */
    public static final String NODE_DOMAIN = "NODE_DOMAIN";
}
