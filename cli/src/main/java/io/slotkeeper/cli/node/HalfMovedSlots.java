package io.slotkeeper.cli.node;

import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Slots that are moved key by key, as {@code redis-cli --cluster reshard} does and leaves them when it is stopped. Some of their keys are at
 * another node than their owner, and whoever copies what the owners hold misses them.
 */
public final class HalfMovedSlots {
    /** A node tells this of its own slots only. */
    private static final Pattern MIGRATING = Pattern.compile("\\[([0-9]+)->-");

    private HalfMovedSlots() {}

    /**
     * Complains if a primary has such slots.
     *
     * @param clusterNodes its answer to {@code CLUSTER NODES}; an error names none
     */
    public static void requireNone(ShardNode primary, String clusterNodes) throws IOException {
        SlotSet slots = SlotSet.ofSlots(
                MIGRATING.matcher(clusterNodes).results().mapToInt(mark -> Integer.parseInt(mark.group(1))));
        if (!slots.isEmpty()) {
            throw new IOException("the slots " + slots + " of " + primary
                    + " are half moved, and some of their keys are at another node: finish that move, or take it back");
        }
    }
}
