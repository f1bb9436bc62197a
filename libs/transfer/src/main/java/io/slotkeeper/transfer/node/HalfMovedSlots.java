package io.slotkeeper.transfer.node;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Detects slots in the middle of a key-by-key migration, as a running or interrupted {@code redis-cli --cluster
 * reshard} leaves them. Some keys of such a slot are not on its owner, so a copy of the owner's data would miss them.
 */
public final class HalfMovedSlots {
    /** A node lists migrating slots only in its own line of {@code CLUSTER NODES}. */
    private static final Pattern MIGRATING = Pattern.compile(" \\[([0-9]{1,5})->-");

    private HalfMovedSlots() {}

    /**
     * Throws if a primary has slots in the MIGRATING state.
     *
     * @param clusterNodes its reply to {@code CLUSTER NODES}; an error reply passes the check
     */
    public static void requireNone(ShardNode primary, ServerReply clusterNodes) throws IOException {
        if (clusterNodes.isError()) {
            return;
        }
        SlotSet slots = SlotSet.ofSlots(
                MIGRATING.matcher(clusterNodes.text()).results().mapToInt(slot -> Integer.parseInt(slot.group(1))));
        if (!slots.isEmpty()) {
            throw new IOException(
                    "the slots " + slots + " of " + primary
                            + " are half migrated, and some of their keys are on another node: finish that migration, or roll it back");
        }
    }
}
