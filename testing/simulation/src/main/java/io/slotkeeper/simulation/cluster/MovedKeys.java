package io.slotkeeper.simulation.cluster;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tracks which nodes have received the keys of migrated slots. The source may delete its keys only if the new owner is
 * one of these nodes. {@link DataInvariants} checks what a node loses later through a restart.
 */
final class MovedKeys {
    private final FakeCluster cluster;
    private final Map<SlotSet, Set<NodeId>> holders = new HashMap<>();

    private final Map<SlotSet, Copy> copies = new HashMap<>();

    /** The latest copy of some slots, with the target's eviction counter at its first and its last key. */
    private record Copy(FakeNode target, long evictedAtBegin, OptionalLong evictedAtEnd) {}

    MovedKeys(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Records that a copy step has sent its keys. A final step may reply much later, after waiting for replicas. */
    void onSent(SlotCommand.CopySlots step) {
        FakeNode target = cluster.redis().node(step.target().id());
        if (step.step() == CopyStep.BEGIN) {
            copies.put(step.slots(), new Copy(target, target.evictedKeys, OptionalLong.empty()));
        }
        if (target.memoryFull) {
            target.evictedKeys++;
        }
        if (step.step() == CopyStep.FINISH) {
            copies.computeIfPresent(
                    step.slots(),
                    (slots, copy) ->
                            new Copy(copy.target, copy.evictedAtBegin, OptionalLong.of(copy.target.evictedKeys)));
        }
    }

    /**
     * Checks the leader's command to give slots to the target. Whatever the agent has reported, the target must not have
     * evicted a key between the first and the last key of the copy.
     */
    void checkCutOver(SlotCommand.CutOverSlots command) {
        Copy copy = copies.get(command.slots());
        FakeNode target = cluster.redis().node(command.target().id());
        require(
                copy == null
                        || !copy.target.id.equals(target.id)
                        || copy.evictedAtEnd.orElse(target.evictedKeys) == copy.evictedAtBegin,
                () -> "a move evicts keys: " + cluster.nameOf(target) + " was out of memory during the copy of slots "
                        + command.slots());
    }

    /** Records that an agent has executed a command. */
    void onExecuted(AgentCommand command) {
        boolean withoutFlaw = !cluster.has(Flaw.MOVED_KEYS_ASSUMED);
        if (command instanceof SlotCommand.CopySlots copy && copy.step() == CopyStep.FINISH) {
            holders.put(copy.slots(), new HashSet<>());
            recordArrival(copy.slots(), copy.target().id(), withoutFlaw && copy.replicas() > 0);
        } else if (command instanceof SlotCommand.RestoreKeys restore && withoutFlaw) {
            recordArrival(restore.slots(), restore.owner().id(), false);
        }
    }

    private void recordArrival(SlotSet slots, NodeId target, boolean confirmed) {
        Set<NodeId> reached = holders.computeIfAbsent(slots, unknown -> new HashSet<>());
        reached.add(target);
        FakeRedisCluster redis = cluster.redis();
        Runnable replicate =
                () -> redis.reachableReplicas(redis.node(target)).forEach(replica -> reached.add(replica.id));
        if (confirmed) {
            replicate.run();
        } else {
            cluster.time().after(redis.lagMicros(), replicate);
        }
    }

    /** Checks the leader's command to delete leftover keys on a shard's primary. */
    void checkPurge(String shard, SlotCommand.PurgeSlots purge) {
        boolean isCutOver = cluster.consensus()
                .state()
                .operations()
                .batches()
                .anyMatch(batch -> batch.state() == SlotBatch.State.SWITCHED
                        && batch.move().from().equals(shard)
                        && batch.move().slots().equals(purge.slots()));
        require(
                !isCutOver || holders.getOrDefault(purge.slots(), Set.of()).contains(purge.owner()),
                () -> "the last copies of moved keys are deleted: "
                        + cluster.nameOf(cluster.redis().node(purge.owner())) + " never received the keys of slots "
                        + purge.slots());
    }

    /**
     * Checks that the source of a migration does not win its slots back from the target. Redis deletes the keys of a
     * slot that a node loses.
     */
    void checkNotWonBack(FakeNode loser, FakeNode winner) {
        cluster.consensus().state().operations().batches().forEach(batch -> checkNotWonBack(batch, loser, winner));
    }

    private void checkNotWonBack(SlotBatch batch, FakeNode loser, FakeNode winner) {
        SlotMap map = cluster.map();
        SlotSet lost = batch.move().slots().intersect(loser.slots).intersect(winner.slots);
        boolean back = !batch.isOpen()
                && map.shard(batch.move().to())
                        .filter(to -> to.primary().id().equals(loser.id))
                        .isPresent()
                && map.shard(batch.move().from())
                        .flatMap(from -> from.node(winner.id))
                        .isPresent();
        require(
                !back || lost.isEmpty(),
                () -> cluster.nameOf(winner) + " wins slots " + lost + " back from " + cluster.nameOf(loser)
                        + ", which already holds their keys");
    }
}
