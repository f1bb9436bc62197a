package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * A primary that a promotion replaces, or that was replaced earlier.
 *
 * @param node the node id
 * @param configEpoch the config epoch with which the node claims its slots, or may claim them when it comes back. It is
 *     the last reported value, 0 if none was reported, or the maximum value if the claim may have any epoch
 */
public record FormerPrimary(NodeId node, long configEpoch) {
    public FormerPrimary {
        Objects.requireNonNull(node);
    }
}
