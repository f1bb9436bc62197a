package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;

/**
 * Moves keys between the nodes' data sets, so that the {@link ConfirmedWriteCheck} can follow them. Each transfer is
 * one write in the receiver's replication stream. Without that check, keys are not modeled and every transfer succeeds.
 */
record FakeKeyTransfers(FakeCluster cluster) {
    boolean areModeled() {
        return cluster.dataInvariants().confirmedWrites().isPresent();
    }

    /** Replaces the target's keys in the slots with the source's, and returns whether the target accepts them. */
    boolean copy(FakeNode source, FakeNode target, SlotSet slots) {
        return cluster.hostsConnect(source, target) && write(target, slots, source.data, true);
    }

    /** Applies a command that restores or deletes leftover keys, and returns false if that fails. */
    boolean apply(AgentCommand command, FakeNode node) {
        if (areModeled() && command instanceof SlotCommand.RestoreKeys restore) {
            FakeNode owner = cluster.redis().node(restore.owner().id());
            return cluster.hostsConnect(node, owner) && write(owner, restore.slots(), node.data, false);
        }
        if (areModeled() && command instanceof SlotCommand.PurgeSlots purge) {
            return !node.slots.intersects(purge.slots()) && write(node, purge.slots(), null, true);
        }
        return true;
    }

    private boolean write(FakeNode node, SlotSet slots, Write source, boolean replaces) {
        if (!node.up || node.hung || !node.isPrimary() || node.fenced) {
            return false;
        }
        node.data = new Write(node.data);
        cluster.dataInvariants().confirmedWrites().orElseThrow().onTransfer(node.data, slots, source, replaces);
        cluster.redis().replicateAgentWrite(node, FakeRedisCluster.BYTES_PER_KEY);
        return true;
    }
}
