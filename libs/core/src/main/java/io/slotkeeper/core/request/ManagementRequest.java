package io.slotkeeper.core.request;

import java.util.Objects;

/**
 * A request to change the management mode.
 *
 * @param wish the requested action
 * @param dryRun only report what would be done
 */
public record ManagementRequest(ManagementAction wish, boolean dryRun) implements Request<ManagementResult> {
    public ManagementRequest {
        Objects.requireNonNull(wish);
    }
}
