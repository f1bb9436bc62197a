package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeOrders;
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
    private SlotSet awaited = SlotSet.empty();

    FakeSlotCopy(FakeCluster cluster, FakeAgent agent, FakeGuard guard) {
        this.cluster = cluster;
        this.agent = agent;
        this.redis = cluster.redis();
        this.guard = guard;
        this.time = cluster.time();
    }

    /** Returns whether the command would send keys to a node that could store them only by evicting other keys. */
    boolean lacksRoom(SlotOrder.CopySlots order) {
        return order.step() != CopyStep.STOP && redis.node(order.target().id()).memoryFull;
    }

    Result carryOut(SlotOrder.CopySlots order) {
        FakeNode node = agent.node();
        if (lacksRoom(order) && !cluster.has(Flaw.MEMORY_NOT_WATCHED)) {
            copied = SlotSet.empty();
            if (awaited.equals(order.slots())) {
                resume(node);
            }
            return Result.FAILED;
        }
        if (order.step() == CopyStep.BEGIN) {
            copied = order.slots();
        } else if (order.step() != CopyStep.STOP && !copied.equals(order.slots())) {
            return Result.FAILED;
        }
        if (order.step() != CopyStep.FINISH) {
            if (awaited.equals(order.slots())) {
                resume(node);
            }
            return Result.DONE;
        }
        if (!node.slots.containsAll(order.slots())) {
            return Result.FAILED;
        }
        awaited = order.slots();
        long millis = order.limits().maxMillis() + SlotOrder.CopySlots.PAUSE_MILLIS;
        guard.writesPaused(millis);
        return FakeOrders.pause(new Order.PauseWrites(millis), node, time);
    }

    Result carryOut(SlotOrder.SwitchSlots order) {
        FakeNode node = agent.node();
        FakeNode target = redis.node(order.target().id());
        if (order.alone()) {
            node.own(node.slots.minus(order.slots()));
        } else if (!redis.commands().outranks(target, node)
                || !redis.commands().giveSlots(node, target, order.slots())) {
            return Result.FAILED;
        } else {
            // The target's own agent is not informed of this.
            target.pausedUntilNanos = Long.MIN_VALUE;
        }
        if (awaited.isEmpty() || awaited.equals(order.slots())) {
            resume(node);
        }
        return Result.DONE;
    }

    private void resume(FakeNode node) {
        awaited = SlotSet.empty();
        guard.writesResumed();
        node.pausedUntilNanos = Long.MIN_VALUE;
    }
}
