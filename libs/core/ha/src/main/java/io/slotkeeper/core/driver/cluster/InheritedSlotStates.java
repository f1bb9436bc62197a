package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.OpenSlots;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes the IMPORTING and MIGRATING states that a shard's next primary inherits from manual slot migrations.
 *
 * <p>These states are the only record that the target holds keys, and a promotion can erase them on both sides. A Redis
 * replica has no such state, and the other side drops its state when it forgets the old primary. Valkey even deletes
 * the keys of slots that it is not importing. The new primary therefore receives every state that either side has
 * reported.
 */
final class InheritedSlotStates {
    private InheritedSlotStates() {}

    /**
     * Returns the states to inherit. Slots that an operation is migrating from or to the shard are left out, because
     * the Raft log determines their state.
     */
    static List<SlotStateChange> of(ClusterModel context, Shard shard) {
        Side own = new Side(context, shard);
        SlotSet ofOperations = OpenSlots.underMigrationOf(context.state(), shard.id());
        boolean isMigrating = showsMigration(context, shard);
        List<SlotStateChange> inherited = new ArrayList<>();
        for (Shard other : context.state().map().shards()) {
            if (other.state() == ShardState.ACTIVE
                    && !other.id().equals(shard.id())
                    && (isMigrating || showsMigration(context, other))) {
                Side theirs = new Side(context, other);
                NodeId peer = other.primary().id();
                inherited.add(new SlotStateChange(
                        SlotStateChange.Kind.IMPORTING, inTransit(theirs, own).minus(ofOperations), peer));
                inherited.add(new SlotStateChange(
                        SlotStateChange.Kind.MIGRATING, inTransit(own, theirs).minus(ofOperations), peer));
            }
        }
        inherited.removeIf(stateChange -> stateChange.slots().isEmpty());
        return inherited;
    }

    private static boolean showsMigration(ClusterModel context, Shard shard) {
        return !context.manualMigrationsTo(shard.id()).isEmpty()
                || context.reportedState(shard.primary())
                        .filter(nodeState -> !nodeState.anomalies().openSlots().isEmpty())
                        .isPresent();
    }

    private static SlotSet inTransit(Side source, Side target) {
        return source.slotsInState(Direction.MIGRATING, target)
                .union(target.importingFrom(source))
                .union(target.manualMigrations)
                .intersect(source.shard.slots());
    }

    /** One side of a migration: a shard and the last reported state of its primary. */
    private record Side(
            Shard shard, Optional<ReportedNodeState> nodeState, SlotSet leftoverKeys, SlotSet manualMigrations) {
        Side(ClusterModel context, Shard shard) {
            this(
                    shard,
                    context.reportedState(shard.primary()),
                    context.leftoverKeysAt(shard.id()),
                    context.manualMigrationsTo(shard.id()));
        }

        /**
         * Returns the slots that this side is importing from the source. Ignores a primary with unverified data,
         * because a server that starts from an old RDB sets other shards' slots to IMPORTING by itself.
         */
        SlotSet importingFrom(Side source) {
            return nodeState.filter(ReportedNodeState::isUnverified).isPresent()
                    ? SlotSet.empty()
                    : slotsInState(Direction.IMPORTING, source).minus(leftoverKeys);
        }

        /**
         * Returns the slots that are in the given state towards any node of the other shard. The state may still name a
         * former primary of that shard.
         */
        SlotSet slotsInState(Direction direction, Side other) {
            SlotSet slots = SlotSet.empty();
            for (OpenSlotGroup mark :
                    nodeState.map(reported -> reported.anomalies().openSlots()).orElse(List.of())) {
                if (mark.direction() == direction
                        && other.shard.node(mark.peer()).isPresent()) {
                    slots = slots.union(mark.slots());
                }
            }
            return slots;
        }
    }
}
