package io.slotkeeper.core.repair;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;

/** A repair command, with the node and the shard that it is for. */
record RepairIntent(Shard shard, Node node, Order command) {
    static RepairIntent onPrimary(Shard shard, Order command) {
        return new RepairIntent(shard, shard.primary(), command);
    }

    /**
     * Returns whether the command affects slot ownership. If a deposed leader sent it, a former primary could win the
     * slots.
     */
    boolean decidesOwner() {
        return command instanceof Order.Yield
                || command instanceof Order.BumpEpoch
                || command instanceof SlotOrder.TakeSlots
                || command instanceof SlotOrder.DisownSlots;
    }
}
