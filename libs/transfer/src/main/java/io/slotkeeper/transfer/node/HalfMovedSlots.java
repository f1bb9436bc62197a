package io.slotkeeper.transfer.node;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Slots that are moved key by key, as {@code redis-cli --cluster reshard} does and leaves them when it is stopped. Some of their keys are at
 * another node than their owner, and whoever copies what the owners hold misses them.
 */
public final class HalfMovedSlots {
    /** A node lists migrating slots only in its own line of {@code CLUSTER NODES}. */
    private static final Pattern MIGRATING = Pattern.compile(" \\[([0-9]{1,5})->-");

    private HalfMovedSlots() {}

    /**
     * Complains if a primary has such slots.
     *
     * @param clusterNodes its answer to {@code CLUSTER NODES}; an error names none
     */
    public static void requireNone(ShardNode primary, Answer clusterNodes) throws IOException {
        if (clusterNodes.isError()) {
            return;
        }
        SlotSet slots = SlotSet.ofSlots(
                MIGRATING.matcher(clusterNodes.text()).results().mapToInt(slot -> Integer.parseInt(slot.group(1))));
        if (!slots.isEmpty()) {
            throw new IOException("the slots " + slots + " of " + primary
                    + " are half moved, and some of their keys are at another node: finish that move, or take it back");
        }
    }
}
