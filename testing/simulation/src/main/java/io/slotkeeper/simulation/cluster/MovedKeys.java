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
import java.util.Set;

/**
 * Tracks which nodes have received the keys of migrated slots. The source may delete its keys only if the new owner is
 * one of these nodes. {@link DataInvariants} checks what a node loses later through a restart.
 */
final class MovedKeys {
    private final FakeCluster cluster;
    private final Map<SlotSet, Set<NodeId>> holders = new HashMap<>();

    MovedKeys(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Checks a copy step when it sends its keys. A final step may reply much later, after waiting for replicas. */
    void checkSending(SlotCommand.CopySlots copy) {
        FakeNode target = cluster.redis().node(copy.target().id());
        require(
                copy.step() == CopyStep.STOP || !target.memoryFull,
                () -> "a move evicts keys: " + cluster.nameOf(target) + " is out of memory");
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
