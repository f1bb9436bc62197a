package io.slotkeeper.core.map;

import java.util.List;

/**
 * What clients need to confirm writes to a shard under {@code write-safety confirmed}.
 *
 * @param members the replicas that keep up with the primary, sorted. Empty for a moment after a promotion
 * @param acks the number that clients pass to {@code WAIT}, at least 1; see {@link SlotMap#acksOf}
 */
public record InSyncSet(List<NodeId> members, int acks) {
    /** A client may use {@code acks} only if its map was current at most this long before the reply to {@code WAIT} arrives. */
    public static final long CLIENT_MAX_AGE_MILLIS = 3000;

    /** How long the leader assumes that clients use a replaced value. It includes the time by which a coordinator can be behind. */
    public static final long EXPIRY_MILLIS = 5000;

    public InSyncSet {
        members = members.stream().sorted().toList();
        if (acks < 1) {
            throw new IllegalArgumentException("acks is " + acks + "; a confirmed write needs at least one replica");
        }
    }
}
