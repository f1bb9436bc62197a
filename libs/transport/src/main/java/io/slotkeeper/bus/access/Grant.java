package io.slotkeeper.bus.access;

import java.util.Optional;

/**
 * What an API token allows, and to whom.
 *
 * @param name the holder's name for the history; empty if the token has none
 * @param group the only group that the token may change; empty if it may change everything
 */
public record Grant(Role role, Optional<String> name, Optional<String> group) {
    /** The grant of every caller while no tokens are configured. */
    public static final Grant ALL = new Grant(Role.ADMIN, Optional.empty(), Optional.empty());

    /** The grant of a caller without a valid token, if it may read. */
    public static final Grant ANONYMOUS = new Grant(Role.READ, Optional.empty(), Optional.empty());
}
