package io.slotkeeper.core.repair;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;

/** A repair command, with the node and the shard that it is for. */
record RepairIntent(Shard shard, Node node, AgentCommand command) {
    static RepairIntent onPrimary(Shard shard, AgentCommand command) {
        return new RepairIntent(shard, shard.primary(), command);
    }

    /**
     * Returns whether the command affects slot ownership. If a deposed leader sent it, a former primary could win the
     * slots.
     */
    boolean decidesOwner() {
        return command instanceof AgentCommand.Yield
                || command instanceof AgentCommand.Replicate
                || command instanceof AgentCommand.BumpEpoch
                || command instanceof SlotCommand.TakeSlots
                || command instanceof SlotCommand.DisownSlots;
    }
}
