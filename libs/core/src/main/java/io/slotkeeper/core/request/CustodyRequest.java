package io.slotkeeper.core.request;

import java.util.Objects;

/**
 * A request to change the management mode.
 *
 * @param wish the requested action
 * @param dryRun only report what would be done
 */
public record CustodyRequest(CustodyWish wish, boolean dryRun) implements Request<CustodyResult> {
    public CustodyRequest {
        Objects.requireNonNull(wish);
    }
}
