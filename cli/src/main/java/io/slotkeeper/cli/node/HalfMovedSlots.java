package io.slotkeeper.cli.node;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.resp.Answer;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;

/**
 * Slots that are moved key by key, as {@code redis-cli --cluster reshard} does and leaves them when it is stopped. Some of their keys are at
 * another node than their owner, and whoever copies what the owners hold misses them.
 */
public final class HalfMovedSlots {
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
        SlotSet slots = OpenSlotGroup.all(read(primary, clusterNodes).myself().openSlots().stream()
                .filter(open -> open.direction() == OpenSlotGroup.Direction.MIGRATING)
                .toList());
        if (!slots.isEmpty()) {
            throw new IOException("the slots " + slots + " of " + primary
                    + " are half moved, and some of their keys are at another node: finish that move, or take it back");
        }
    }

    private static ClusterNodesReply read(ShardNode primary, Answer clusterNodes) throws IOException {
        try {
            return ClusterNodesReply.parse(clusterNodes.text());
        } catch (IllegalArgumentException e) {
            throw new IOException(primary + " does not say whether its slots are whole: " + e.getMessage(), e);
        }
    }
}
