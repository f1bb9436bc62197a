package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes which slots a replica would own after {@code CLUSTER FAILOVER TAKEOVER}, and which slots must be assigned to
 * it in addition. A takeover transfers the slots that the replica believes its primary owns, and that belief may be
 * outdated because gossip is delayed.
 *
 * @param command the promote command, which lists the slots of this shard and of all other shards
 * @param primarySlots the slots that the replica believes its primary owns; empty if its {@code CLUSTER NODES} lists no
 *     primary for it
 * @param upstreamPrimarySlots if the replica still sees its primary as a replica, the slots of that node's primary
 * @param claims the slots of each node, according to the replica
 */
public record Takeover(
        AgentCommand.Promote command,
        Optional<SlotSet> primarySlots,
        SlotSet upstreamPrimarySlots,
        List<SlotSet> claims) {
    public Takeover {
        claims = List.copyOf(claims);
    }

    /**
     * Returns the slots of other shards that the replica would claim with a higher config epoch. Their owner would
     * delete its keys.
     */
    public SlotSet foreignSlots() {
        return transferred().intersect(command.otherShardsSlots());
    }

    /**
     * Returns the slots of the shard that the takeover does not transfer, and that need {@code CLUSTER ADDSLOTS}. In
     * the replica's view, each such slot is one of the following:
     *
     * <ul>
     *   <li>unassigned;
     *   <li>owned by the earlier primary from which its own primary replicated;
     *   <li>owned by a node that has no slots of other shards, if the replica's primary failed before it announced any
     *       slot;
     *   <li>newly migrated to the shard, and given up by its source.
     * </ul>
     */
    public SlotSet slotsToAdd() {
        boolean unannounced = primarySlots.isPresent() && !transferred().intersects(command.slots());
        SlotSet free = command.slots();
        for (SlotSet claim : claims) {
            if (!unannounced || claim.intersects(command.otherShardsSlots())) {
                free = free.minus(claim);
            }
        }
        SlotSet handedOver = slotsInState(SlotStateChange.Kind.NODE).minus(transferred());
        return free.union(upstreamPrimarySlots.union(handedOver).intersect(command.slots()));
    }

    /**
     * Returns the slots that the Raft log has assigned to the shard, but that the replica only imports because their
     * source still claims them. The replica's copies of these keys may soon be the only ones, and a takeover on Valkey
     * would delete them. A replica has the IMPORTING state only if its primary knew it and was replicating to it when
     * the state was set.
     */
    public SlotSet awaitedSlots() {
        SlotSet imported = slotsInState(SlotStateChange.Kind.IMPORTING);
        if (imported.isEmpty()) {
            return imported;
        }
        SlotSet own = command.slots().isEmpty()
                ? imported.minus(command.otherShardsSlots())
                : imported.intersect(command.slots());
        return own.intersect(claimed()).minus(transferred()).minus(slotsToAdd());
    }

    /**
     * Returns the slots that the replica must import, but for which it has no IMPORTING state. The replica may hold the
     * only copies of keys that were migrated one by one, while the source has all other keys. No other node must
     * therefore see a claim to these slots.
     *
     * @param open the slots for which the replica has an IMPORTING or MIGRATING state
     */
    public SlotSet slotsWithoutState(SlotSet open) {
        return slotsInState(SlotStateChange.Kind.IMPORTING)
                .minus(open)
                .minus(transferred())
                .minus(slotsToAdd());
    }

    /**
     * Returns the slots that the replica attributes to another node, although no other shard is known to own them.
     * They have migrated to the shard, and the replica has received their keys but not the gossip. A takeover on Valkey
     * would delete those keys.
     *
     * <p>The replica must not claim these slots either. If they have just left the shard in a manual migration, the
     * replica is right, and their new owner would delete its keys. The leader decides that after the promotion.
     */
    public SlotSet misattributedSlots() {
        return claimed()
                .minus(command.otherShardsSlots())
                .minus(transferred())
                .minus(slotsToAdd())
                .minus(slotsInState(SlotStateChange.Kind.IMPORTING));
    }

    /**
     * Returns the slots whose keys a takeover on Valkey deletes unless the replica owns them beforehand.
     *
     * @param open the slots for which the replica has an IMPORTING or MIGRATING state
     */
    public SlotSet slotsAtRisk(SlotSet open) {
        return slotsToAdd().union(misattributedSlots()).minus(open).union(slotsWithoutState(open));
    }

    /**
     * Returns why the takeover must not run because of the shard's own slots; empty if it may. A switchover needs all
     * of them, because the shard is better off with the primary that it has.
     */
    public Optional<String> obstacle() {
        SlotSet unknown = SlotSet.empty();
        if (gainsNoSlots()) {
            unknown = command.slots();
        } else if (command.minOffset() > 0) {
            unknown = misattributedSlots().intersect(command.slots());
        }
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the node has not learned yet that slots " + unknown.abbreviated() + " belong to its primary");
    }

    /** Returns the slot states of the command, without IMPORTING states for slots that the replica will own. */
    public List<SlotStateChange> slotStates() {
        List<SlotStateChange> slotStates = new ArrayList<>();
        for (SlotStateChange stateChange : command.slotStates()) {
            SlotSet slots = stateChange.kind() == SlotStateChange.Kind.IMPORTING
                    ? stateChange.slots().minus(transferred()).minus(slotsToAdd())
                    : stateChange.slots();
            if (!slots.isEmpty()) {
                slotStates.add(new SlotStateChange(stateChange.kind(), slots, stateChange.node()));
            }
        }
        return slotStates;
    }

    private SlotSet slotsInState(SlotStateChange.Kind kind) {
        SlotSet slots = SlotSet.empty();
        for (SlotStateChange stateChange : command.slotStates()) {
            slots = stateChange.kind() == kind ? slots.union(stateChange.slots()) : slots;
        }
        return slots;
    }

    private SlotSet claimed() {
        return claims.stream().reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * Returns the slots of {@link #slotsToAdd} that another node owns in the replica's view. They need {@code CLUSTER
     * DELSLOTS} first.
     */
    public SlotSet slotsToUnassign() {
        SlotSet slotsToAdd = slotsToAdd();
        return slotsToAdd.isEmpty() ? slotsToAdd : claimed().intersect(slotsToAdd);
    }

    /**
     * Returns whether the replica would become a primary without any of the shard's slots. Such a node could only
     * delete its keys.
     */
    public boolean gainsNoSlots() {
        return !command.slots().isEmpty()
                && !transferred().intersects(command.slots())
                && slotsToAdd().isEmpty();
    }

    /**
     * Returns whether the takeover would announce only some of the shard's slots, as happens just after a migration to
     * the shard. The old primary would keep the remaining slots, so it would not become a replica, and it would delete
     * the keys of all slots that it lost.
     */
    public boolean isPartial() {
        return transferred().intersects(command.slots()) && !transferred().containsAll(command.slots());
    }

    private SlotSet transferred() {
        return primarySlots.orElse(SlotSet.empty());
    }
}
