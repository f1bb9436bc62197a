package io.slotkeeper.core.repair;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;

/** A command that a repair wants a node of a shard to run. */
record RepairIntent(Shard shard, Node node, Order command) {
    static RepairIntent onPrimary(Shard shard, Order command) {
        return new RepairIntent(shard, shard.primary(), command);
    }

    /** Whether the command changes who owns slots. Sent by a deposed leader, it could make a former primary win. */
    boolean decidesOwner() {
        return command instanceof Order.Yield
                || command instanceof Order.BumpEpoch
                || command instanceof SlotOrder.TakeSlots
                || command instanceof SlotOrder.DisownSlots;
    }
}
