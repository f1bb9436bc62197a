package io.slotkeeper.core.request;

import java.util.Objects;
import java.util.Optional;

/**
 * A request to change the management mode.
 *
 * @param action the requested action
 * @param dryRun only report what would be done
 * @param group the group to adopt or release; empty for a cluster, or if only one group qualifies
 */
public record ManagementRequest(ManagementAction action, boolean dryRun, Optional<String> group)
        implements Request<ManagementResult> {
    public ManagementRequest {
        Objects.requireNonNull(action);
        Objects.requireNonNull(group);
    }
}
