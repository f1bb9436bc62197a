package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An agent's state for the slots that migrate away from its node. The copy takes no simulated time, but the write pause
 * does.
 */
final class FakeSlotCopy {
    private final FakeCluster cluster;
    private final FakeAgent agent;
    private final FakeRedisCluster redis;
    private final FakeExecutor executor;
    private final VirtualTime time;
    private SlotSet copied = SlotSet.empty();
    /** The slots of the latest copy, even if it has failed. */
    private SlotSet watched = SlotSet.empty();
    /** The target's eviction counter when that copy began. */
    private long evictedAtBegin;
    /** The slots whose cutover the paused writes are waiting for. */
    private SlotSet pausedSlots = SlotSet.empty();

    /** The copy that waits for the target's replicas, or did so last. Only runs with confirmed writes have one. */
    private Optional<SentCopy> sent = Optional.empty();

    /** A copy whose last keys have reached the target. */
    private record SentCopy(SlotCommand.CopySlots command, Write write, String history, long offset, long untilNanos) {}

    FakeSlotCopy(FakeCluster cluster, FakeAgent agent, FakeExecutor executor) {
        this.cluster = cluster;
        this.agent = agent;
        this.redis = cluster.redis();
        this.executor = executor;
        this.time = cluster.time();
    }

    /** Returns whether the target has no room for more keys, or has evicted keys since the copy began. */
    boolean isTargetOutOfMemory(SlotCommand.CopySlots command) {
        FakeNode target = redis.node(command.target().id());
        boolean evicted = command.step() != CopyStep.BEGIN
                && command.slots().equals(watched)
                && target.evictedKeys > evictedAtBegin;
        return command.step() != CopyStep.STOP && (target.memoryFull || evicted);
    }

    /** Pauses writes and sends the keys for a final step, if keys are modeled. The command then waits for replicas. */
    void beginFinish(SlotCommand.CopySlots command) {
        FakeNode target = redis.node(command.target().id());
        sent = Optional.empty();
        if (executeStep(command) == Result.DONE
                && new FakeKeyTransfers(cluster).copy(agent.node(), target, command.slots())) {
            long untilNanos = time.nanos() + command.limits().maxMillis() * 1_000_000;
            sent = Optional.of(new SentCopy(command, target.data, target.replicationId, target.offset, untilNanos));
        }
    }

    /** Returns whether the command is a final step for which keys are modeled. */
    boolean isModeledFinish(AgentCommand command) {
        return command instanceof SlotCommand.CopySlots copy
                && copy.step() == CopyStep.FINISH
                && new FakeKeyTransfers(cluster).areModeled();
    }

    boolean awaitsReplicas(AgentCommand command) {
        return sentBy(command)
                .filter(copy -> !isAcknowledged(copy) && time.nanos() < copy.untilNanos)
                .isPresent();
    }

    private Optional<SentCopy> sentBy(AgentCommand command) {
        return sent.filter(copy -> copy.command.equals(command));
    }

    private boolean isAcknowledged(SentCopy copy) {
        FakeNode target = redis.node(copy.command.target().id());
        return cluster.has(Flaw.MOVED_KEYS_ASSUMED)
                || (target.up
                        && !target.hung
                        && target.isPrimary()
                        && target.replicationId.equals(copy.history)
                        && redis.acknowledgments().count(target, copy.write) >= copy.command.replicas());
    }

    /** Returns the stats of the reply to a command that was just executed. */
    Map<String, Long> stats(AgentCommand command) {
        Optional<SentCopy> complete = sentBy(command).filter(this::isAcknowledged);
        long remaining = isModeledFinish(command) && complete.isEmpty() ? 1 : 0;
        Map<String, Long> stats = new HashMap<>(new MoveStats(0, 0, remaining, 0).toMap());
        complete.ifPresent(copy ->
                stats.putAll(ReplicationPosition.of(copy.history, copy.offset).toMap()));
        return stats;
    }

    Result execute(SlotCommand.CopySlots command) {
        if (!isModeledFinish(command)) {
            return executeStep(command);
        }
        if (sentBy(command).filter(this::isAcknowledged).isEmpty() && pausedSlots.equals(command.slots())) {
            resume();
        }
        return sentBy(command).isPresent() ? Result.DONE : Result.FAILED;
    }

    private Result executeStep(SlotCommand.CopySlots command) {
        FakeNode node = agent.node();
        if (isTargetOutOfMemory(command) && !cluster.has(Flaw.MEMORY_NOT_WATCHED)) {
            copied = SlotSet.empty();
            if (pausedSlots.equals(command.slots())) {
                resume();
            }
            return Result.FAILED;
        }
        if (command.step() == CopyStep.BEGIN) {
            copied = command.slots();
            watched = copied;
            evictedAtBegin = redis.node(command.target().id()).evictedKeys;
        } else if (command.step() != CopyStep.STOP && !copied.equals(command.slots())) {
            return Result.FAILED;
        }
        if (command.step() != CopyStep.STOP) {
            cluster.invariants().movedKeys().onSent(command);
        }
        if (command.step() != CopyStep.FINISH) {
            if (pausedSlots.equals(command.slots())) {
                resume();
            }
            return Result.DONE;
        }
        if (!node.slots.containsAll(command.slots())) {
            return Result.FAILED;
        }
        pausedSlots = command.slots();
        long millis = command.limits().maxMillis() + SlotCommand.CopySlots.PAUSE_MILLIS;
        return executor.pause(millis, false);
    }

    Result execute(SlotCommand.CutOverSlots command) {
        FakeNode node = agent.node();
        FakeNode target = redis.node(command.target().id());
        cluster.invariants().movedKeys().checkCutOver(command);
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
            resume();
        }
        return Result.DONE;
    }

    private void resume() {
        pausedSlots = SlotSet.empty();
        executor.unpause();
    }
}
