package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;

/** The claims of one shard, see {@link SlotClaim}. */
public record Rivals(ShardView shard) {
    public boolean mayRunAndClaim(NodeSight node) {
        return SlotClaim.mayBeLive(shard, node);
    }
}
