package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * A primary that a promotion replaces, or that was replaced before.
 *
 * @param node its node id
 * @param configEpoch the config epoch with which it claims its slots, as last reported, or may claim them
 *     as soon as it is back; 0 when it was never reported, and the highest number for a claim that may be of any epoch
 */
public record FormerPrimary(NodeId node, long configEpoch) {
    public FormerPrimary {
        Objects.requireNonNull(node);
    }
}
