package io.slotkeeper.core.request;

import java.util.Objects;

/**
 * A wish about who acts on the nodes.
 *
 * @param wish what is wanted
 * @param dryRun only tell what would be done
 */
public record CustodyRequest(CustodyWish wish, boolean dryRun) implements Request<CustodyResult> {
    public CustodyRequest {
        Objects.requireNonNull(wish);
    }
}
