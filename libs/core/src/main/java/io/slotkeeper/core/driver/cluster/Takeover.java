package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Computes which slots a replica would own after {@code CLUSTER FAILOVER TAKEOVER}, and which slots must be assigned to
 * it in addition. A takeover transfers the slots that the replica believes its primary owns, and that belief may be
 * outdated because gossip is delayed.
 *
 * @param order the promote command, which lists the slots of this shard and of all other shards
 * @param ofPrimary the slots that the replica believes its primary owns; empty if its {@code CLUSTER NODES} lists no
 *     primary for it
 * @param ofUpperPrimary if the replica still sees its primary as a replica, the slots of that node's primary
 * @param claims the slots of each node, according to the replica
 */
public record Takeover(Order.Promote order, Optional<SlotSet> ofPrimary, SlotSet ofUpperPrimary, List<SlotSet> claims) {
    public Takeover {
        claims = List.copyOf(claims);
    }

    /**
     * Returns the slots of other shards that the replica would claim with a higher config epoch. Their owner would
     * delete its keys.
     */
    public SlotSet foreign() {
        return brought().intersect(order.others());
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
    public SlotSet added() {
        boolean untold = ofPrimary.isPresent() && !brought().intersects(order.slots());
        SlotSet free = order.slots();
        for (SlotSet claim : claims) {
            if (!untold || claim.intersects(order.others())) {
                free = free.minus(claim);
            }
        }
        SlotSet handedOver = marked(SlotMark.Kind.NODE).minus(brought());
        return free.union(ofUpperPrimary.union(handedOver).intersect(order.slots()));
    }

    /**
     * Returns the slots that the Raft log has assigned to the shard, but that the replica only imports because their
     * source still claims them. The replica's copies of these keys may soon be the only ones, and a takeover on Valkey
     * would delete them. A replica has the IMPORTING state only if its primary knew it and was replicating to it when
     * the state was set.
     */
    public SlotSet awaited() {
        SlotSet imported = marked(SlotMark.Kind.IMPORTING);
        if (imported.isEmpty()) {
            return imported;
        }
        SlotSet own = order.slots().isEmpty() ? imported.minus(order.others()) : imported.intersect(order.slots());
        return own.intersect(claimed()).minus(brought()).minus(added());
    }

    /**
     * Returns the slots that the replica must import, but for which it has no IMPORTING state. The replica may hold the
     * only copies of keys that were migrated one by one, while the source has all other keys. No other node must
     * therefore see a claim to these slots.
     *
     * @param open the slots for which the replica has an IMPORTING or MIGRATING state
     */
    public SlotSet unmarked(SlotSet open) {
        return marked(SlotMark.Kind.IMPORTING).minus(open).minus(brought()).minus(added());
    }

    /** Returns the slot states of the command, without IMPORTING states for slots that the replica will own. */
    public List<SlotMark> marks() {
        List<SlotMark> marks = new ArrayList<>();
        for (SlotMark mark : order.marks()) {
            SlotSet slots = mark.kind() == SlotMark.Kind.IMPORTING
                    ? mark.slots().minus(brought()).minus(added())
                    : mark.slots();
            if (!slots.isEmpty()) {
                marks.add(new SlotMark(mark.kind(), slots, mark.node()));
            }
        }
        return marks;
    }

    private SlotSet marked(SlotMark.Kind kind) {
        SlotSet slots = SlotSet.empty();
        for (SlotMark mark : order.marks()) {
            slots = mark.kind() == kind ? slots.union(mark.slots()) : slots;
        }
        return slots;
    }

    private SlotSet claimed() {
        return claims.stream().reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * Returns the slots of {@link #added} that another node owns in the replica's view. They need {@code CLUSTER
     * DELSLOTS} first.
     */
    public SlotSet disowned() {
        SlotSet added = added();
        return added.isEmpty() ? added : claimed().intersect(added);
    }

    /**
     * Returns whether the replica would become a primary without any of the shard's slots. Such a node could only
     * delete its keys.
     */
    public boolean isInVain() {
        return !order.slots().isEmpty() && !brought().intersects(order.slots()) && added().isEmpty();
    }

    /**
     * Returns whether the takeover would announce only some of the shard's slots, as happens just after a migration to
     * the shard. The old primary would keep the remaining slots, so it would not become a replica, and it would delete
     * the keys of all slots that it lost.
     */
    public boolean isPartial() {
        return brought().intersects(order.slots()) && !brought().containsAll(order.slots());
    }

    private SlotSet brought() {
        return ofPrimary.orElse(SlotSet.empty());
    }
}
