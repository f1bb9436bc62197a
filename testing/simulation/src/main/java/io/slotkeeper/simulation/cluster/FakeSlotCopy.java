package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeAgentCommands;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;

/**
 * An agent's state for the slots that migrate away from its node. The copy takes no simulated time, but the write pause
 * does.
 */
final class FakeSlotCopy {
    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final FakeRedisCluster redis;
    private final FakeGuard guard;
    private final VirtualTime time;
    private SlotSet copied = SlotSet.empty();
    /** The slots whose cutover the paused writes are waiting for. */
    private SlotSet pausedSlots = SlotSet.empty();

    FakeSlotCopy(FakeCluster cluster, FakeAgent agent, FakeGuard guard) {
        this.cluster = cluster;
        this.agent = agent;
        this.redis = cluster.redis();
        this.guard = guard;
        this.time = cluster.time();
    }

    /** Returns whether the command would send keys to a node that could store them only by evicting other keys. */
    boolean isTargetOutOfMemory(SlotCommand.CopySlots command) {
        return command.step() != CopyStep.STOP && redis.node(command.target().id()).memoryFull;
    }

    Result execute(SlotCommand.CopySlots command) {
        FakeNode node = agent.node();
        if (isTargetOutOfMemory(command) && !cluster.has(Flaw.MEMORY_NOT_WATCHED)) {
            copied = SlotSet.empty();
            if (pausedSlots.equals(command.slots())) {
                resume(node);
            }
            return Result.FAILED;
        }
        if (command.step() == CopyStep.BEGIN) {
            copied = command.slots();
        } else if (command.step() != CopyStep.STOP && !copied.equals(command.slots())) {
            return Result.FAILED;
        }
        if (command.step() != CopyStep.FINISH) {
            if (pausedSlots.equals(command.slots())) {
                resume(node);
            }
            return Result.DONE;
        }
        if (!node.slots.containsAll(command.slots())) {
            return Result.FAILED;
        }
        pausedSlots = command.slots();
        long millis = command.limits().maxMillis() + SlotCommand.CopySlots.PAUSE_MILLIS;
        guard.onWritesPaused(millis);
        return FakeAgentCommands.pause(new AgentCommand.PauseWrites(millis), node, time);
    }

    Result execute(SlotCommand.CutOverSlots command) {
        FakeNode node = agent.node();
        FakeNode target = redis.node(command.target().id());
        if (command.sourceOnly()) {
            node.own(node.slots.minus(command.slots()));
        } else if (!redis.commands().tryRaiseEpochAbove(target, node)
                || !redis.commands().giveSlots(node, target, command.slots())) {
            return Result.FAILED;
        } else {
            // The target's own agent is not informed of this.
            target.pausedUntilNanos = Long.MIN_VALUE;
        }
        if (pausedSlots.isEmpty() || pausedSlots.equals(command.slots())) {
            resume(node);
        }
        return Result.DONE;
    }

    private void resume(FakeNode node) {
        pausedSlots = SlotSet.empty();
        guard.onWritesResumed();
        node.pausedUntilNanos = Long.MIN_VALUE;
    }
}
