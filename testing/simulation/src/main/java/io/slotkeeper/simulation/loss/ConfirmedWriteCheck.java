package io.slotkeeper.simulation.loss;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the primary in the map has every confirmed write of its slots whenever it accepts writes. There is no
 * exemption.
 *
 * <p>Every write counts as confirmed as soon as any client could consider it so: one that waits without a timeout, and
 * that holds the most favorable of the {@link ClientMaps}.
 */
public final class ConfirmedWriteCheck {
    private final CheckedCluster cluster;
    private final FakeRedisCluster redis;
    private final ClientMaps maps = new ClientMaps();
    private final SlotContents contents = new SlotContents();
    private final Map<FakeNode, Deque<ClientWrite>> waiting = new HashMap<>();

    /** The confirmed writes, without those that a later one implies. */
    private final List<ClientWrite> confirmed = new ArrayList<>();

    private final Map<FakeNode, Long> lastConfirmedNanos = new HashMap<>();
    private SlotMap map = SlotMap.empty();
    private long count;

    private record ClientWrite(Write write, SlotSet slots, FakeNode node, String history, long nanos) {}

    public ConfirmedWriteCheck(CheckedCluster cluster, FakeRedisCluster redis) {
        this.cluster = cluster;
        this.redis = redis;
    }

    /** Returns the number of confirmed writes. */
    public long count() {
        return count;
    }

    /** Returns whether a write that the node received after that time has been confirmed. */
    public boolean hasConfirmedSince(FakeNode node, long nanos) {
        return lastConfirmedNanos.getOrDefault(node, Long.MIN_VALUE) >= nanos;
    }

    public void onCommitted(SlotMap committed) {
        map = committed;
        maps.onCommitted(committed, cluster.nanos());
    }

    /** Records a client's write, which is followed by {@code WAIT}. */
    public void onWritten(FakeNode node, Write write) {
        waiting.computeIfAbsent(node, first -> new ArrayDeque<>())
                .add(new ClientWrite(write, routedSlots(node), node, node.replicationId, cluster.nanos()));
        answerWaits(node);
        checkIfServing(node);
    }

    /**
     * Returns the slots for which a client can write to the node. A client starts at the primary in the map and follows
     * redirects. It therefore does not reach slots that the node has claimed by itself while their owner keeps them.
     */
    private SlotSet routedSlots(FakeNode node) {
        SlotSet selfClaimed = node.slots.minus(node.assignedSlots());
        SlotSet routed = node.slots;
        if (!selfClaimed.isEmpty()) {
            for (Shard shard : map.shards()) {
                FakeNode owner = redis.node(shard.primary().id());
                if (!owner.equals(node)) {
                    routed = routed.minus(selfClaimed.intersect(shard.slots()).intersect(owner.slots));
                }
            }
        }
        return routed;
    }

    /** Records a migration's write, which replaces the keys of the slots with those of the source, or adds them. */
    public void onTransfer(Write write, SlotSet slots, Write source, boolean replaces) {
        contents.onTransfer(write, slots, source, replaces);
    }

    /** Confirms the node's writes that enough replicas have acknowledged. A restart or demotion ends every wait. */
    public void answerWaits(FakeNode node) {
        Deque<ClientWrite> writes = waiting.get(node);
        if (writes == null || writes.isEmpty() || !node.up || node.hung || !node.isPrimary()) {
            return;
        }
        int acks = maps.lowestAcks(node.id, cluster.nanos());
        while (!writes.isEmpty()) {
            ClientWrite next = writes.peek();
            if (next.history.equals(node.replicationId)) {
                if (redis.acknowledgments().count(node, next.write) < acks) {
                    return;
                }
                confirm(next);
            }
            writes.remove();
        }
    }

    private void confirm(ClientWrite write) {
        count++;
        confirmed.removeIf(earlier -> earlier.history.equals(write.history)
                && earlier.slots.equals(write.slots)
                && contents.missing(write.write, earlier.write, write.slots).isEmpty());
        confirmed.add(write);
        lastConfirmedNanos.put(write.node, write.nanos);
    }

    /** Answers all waits that can be answered, and checks every primary that accepts writes. */
    public void check() {
        redis.nodes().forEach(this::answerWaits);
        redis.nodes().forEach(this::checkIfServing);
    }

    private void checkIfServing(FakeNode node) {
        Shard shard = map.shardOf(node.id).orElse(null);
        if (shard == null || !shard.primary().id().equals(node.id) || !redis.acceptsWrites(node)) {
            return;
        }
        SlotSet served = node.slots.intersect(shard.slots());
        for (ClientWrite write : confirmed) {
            if (write.node.group().equals(node.group()) && write.slots.intersects(served)) {
                SlotSet missing = contents.missing(node.data, write.write, write.slots.intersect(served));
                require(
                        missing.isEmpty(),
                        () -> "a confirmed write is lost: " + cluster.nameOf(node) + " serves slots " + missing + " of "
                                + shard.id() + " without " + write.write + " of " + cluster.nameOf(write.node));
            }
        }
    }

    /** Forgets the writes to a shard whose loss the operator has accepted with {@code failover --force}. */
    public void onForced(Shard shard) {
        String group = redis.node(shard.primary().id()).group();
        confirmed.replaceAll(write -> write.node.group().equals(group)
                ? new ClientWrite(write.write, write.slots.minus(shard.slots()), write.node, write.history, write.nanos)
                : write);
    }
}
