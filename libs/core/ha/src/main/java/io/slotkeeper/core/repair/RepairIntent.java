package io.slotkeeper.core.repair;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.OutboundCommand;

/** A repair command, with the node and the shard that it is for. */
record RepairIntent(Shard shard, Node node, OutboundCommand command) {
    static RepairIntent onPrimary(Shard shard, OutboundCommand command) {
        return new RepairIntent(shard, shard.primary(), command);
    }

    /**
     * Returns whether the command affects slot ownership. If a deposed leader sent it, a former primary could win the
     * slots.
     */
    boolean decidesOwner() {
        return switch (command.type()) {
            case YIELD, REPLICATE, BUMP_EPOCH, TAKE_SLOTS, DISOWN_SLOTS -> true;
            default -> false;
        };
    }
}
