package io.slotkeeper.core.driver.cluster;

import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which slots a replica would own after {@code CLUSTER FAILOVER TAKEOVER}, and which it has to be given besides. A takeover brings what the
 * replica takes its primary for the owner of, and gossip may not have told it the truth yet.
 *
 * @param order names the slots of the shard, and those of others
 * @param ofPrimary what it takes its primary for the owner of; empty when it lists none
 * @param ofUpperPrimary where it last heard of its primary as a replica: the slots of that one's primary
 * @param claims what it takes each node for the owner of
 */
public record Takeover(Order.Promote order, Optional<SlotSet> ofPrimary, SlotSet ofUpperPrimary, List<SlotSet> claims) {
    public Takeover {
        claims = List.copyOf(claims);
    }

    /** Slots of other shards that it would claim with a younger config epoch, so that their owner would delete its keys. */
    public SlotSet foreign() {
        return brought().intersect(order.others());
    }

    /**
     * Slots of the shard that the takeover does not bring. They are nobody's as far as it knows, or those of a primary before its own: one that
     * its own followed; or, where its own has died before it could tell of any, one that has nothing of other shards. Or they have
     * just come to the shard, and their source has given them up.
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
     * Slots that the log has given to the shard, and that it only imports while their source claims them. Its copies may soon be the only ones, and
     * a takeover of Valkey would delete them: a replica has marks only if its primary knew and fed it when they were set.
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
     * Slots that it is to import and has no marks of. It may hold the only copies of keys that have come one by one, while their source has
     * all others: nobody must hear of a claim to them.
     *
     * @param open the slots that it has marked
     */
    public SlotSet unmarked(SlotSet open) {
        return marked(SlotMark.Kind.IMPORTING).minus(open).minus(brought()).minus(added());
    }

    /** Those of the order; but it does not import what it owns. */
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

    /** Those of {@link #added} of which it has to forget the owner first. */
    public SlotSet disowned() {
        SlotSet added = added();
        return added.isEmpty() ? added : claimed().intersect(added);
    }

    /** Whether it would be a primary without any of the shard's slots, which can only delete its keys. */
    public boolean isInVain() {
        return !order.slots().isEmpty() && !brought().intersects(order.slots()) && added().isEmpty();
    }

    /**
     * Whether the takeover would announce only some of the shard's slots, as just after others have come. A primary that hears this keeps the
     * rest, so it does not follow its successor, and deletes the keys of all that it has lost.
     */
    public boolean isPartial() {
        return brought().intersects(order.slots()) && !brought().containsAll(order.slots());
    }

    private SlotSet brought() {
        return ofPrimary.orElse(SlotSet.empty());
    }
}
