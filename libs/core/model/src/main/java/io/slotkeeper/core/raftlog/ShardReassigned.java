package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.isActive;
import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Assigns the slots of a lost shard to other shards, without their keys. The shard keeps its nodes, and stays lost
 * until one of them comes back.
 *
 * @param shard the lost shard
 * @param epoch the shard epoch that the decision was based on
 * @param targets the slots that each shard receives; together they are all slots of the lost shard
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ShardReassigned(String shard, long epoch, SortedMap<String, SlotSet> targets, long atMillis)
        implements SlotMapRecord {
    public ShardReassigned {
        targets = Collections.unmodifiableSortedMap(new TreeMap<>(targets));
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        Shard lost = require(
                state.map().shard(shard).filter(_ -> targets.keySet().stream().allMatch(id -> isActive(state, id))),
                RejectReason.UNKNOWN_SHARD,
                "shard " + shard + " no longer exists, or one of " + targets.keySet() + " is not active");
        SlotSet given = targets.values().stream().reduce(SlotSet.empty(), SlotSet::union);
        require(
                lost.epoch() == epoch && given.equals(lost.slots()),
                RejectReason.STALE_EPOCH,
                "shard " + shard + " has changed since the decision");
        require(
                lost.state() == ShardState.ACTIVE && !targets.containsKey(shard),
                RejectReason.WRONG_STATE,
                "shard " + shard + " is " + lost.state().label());

        List<Shard> changed = new ArrayList<>();
        changed.add(lost.withSlots(SlotSet.empty()).withState(ShardState.LOST));
        ClusterState next = state;
        for (Map.Entry<String, SlotSet> target : targets.entrySet()) {
            Shard before = state.map().shard(target.getKey()).orElseThrow();
            changed.add(before.withSlots(before.slots().union(target.getValue())));
            next = next.withUnclaimedSlots(
                    target.getKey(), next.unclaimedSlots(target.getKey()).union(target.getValue()));
        }
        next = next.withUnclaimedSlots(shard, SlotSet.empty())
                .withWriteRules(state.writeRules().withNoReplicasRequired(shard));

        String text =
                "All nodes of shard " + shard + " are down. Its " + lost.slots().size() + " slots were reassigned to "
                        + String.join(", ", targets.keySet()) + " without their keys.";
        return ApplyOutcome.published(next, "SHARD_LOST", changed)
                .withHistory(atMillis, shard, type(), "SHARD_LOST", text, Map.of("slots", (long)
                        lost.slots().size()));
    }
}
