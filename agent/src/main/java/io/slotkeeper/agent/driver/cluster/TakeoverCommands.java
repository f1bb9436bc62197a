package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.driver.cluster.Takeover;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Orders a takeover and the commands that give the replica additional slots.
 *
 * <p>During a takeover, Valkey deletes the keys of all slots that it neither owns nor imports, and Redis 8.4 deletes
 * some of them. Both therefore get their slots before the takeover. A replica cannot set slots to IMPORTING, so a
 * Valkey replica temporarily owns the slots that it will only import, and those that it wrongly attributes to another
 * node. That ownership ends within the transaction, before Valkey announces its slots.
 *
 * <p>From Valkey 9.2 on, a replica cannot own slots. It gets them after the takeover, and is not promoted if that would delete keys.
 */
final class TakeoverCommands {
    private TakeoverCommands() {}

    /**
     * Returns the takeover and its surrounding commands as a mutable list. {@code slots} is empty if the node is not a
     * replica.
     */
    static List<RedisRequest> around(RedisRequest takeover, Optional<Takeover> slots, WatchedNode node) {
        List<RedisRequest> requests = new ArrayList<>();
        if (slots.isEmpty()) {
            requests.add(takeover);
            return requests;
        }
        Optional<ReportedNodeState> valkey = node.view()
                .filter(ReportedNodeState::mayBeValkey)
                .filter(nodeState -> !node.isValkeyWith(Capability.REPLICAS_REFUSE_SLOTS));
        SlotSet temporarySlots = valkey.map(nodeState -> temporarySlots(
                        slots.get(), nodeState, node.isValkeyWith(Capability.ANNOUNCES_AFTER_TRANSACTION)))
                .orElse(SlotSet.empty());
        // Use one command per slot: a slot without an owner fails its whole command, and the temporary ownership must
        // end regardless of what gossip has changed.
        temporarySlots.stream().mapToObj(SlotRequests::disown).forEach(requests::add);
        requests.addAll(SlotRequests.chunked("ADDSLOTS", temporarySlots));
        requests.addAll(SlotRequests.chunked("DELSLOTS", slots.get().slotsToUnassign()));
        requests.addAll(SlotRequests.chunked("ADDSLOTS", slots.get().slotsToAdd()));
        boolean deletesKeys = valkey.isPresent() || node.is(ReportedNodeState::mayTrimAtTakeover);
        requests.add(deletesKeys ? requests.size() : 0, takeover);
        requests.addAll(SlotRequests.chunked("DELSLOTS", temporarySlots));
        return requests;
    }

    /** Returns why the takeover must not run on this server; empty if it may. */
    static Optional<String> obstacle(Takeover slots, WatchedNode node) {
        return node.view()
                .filter(nodeState -> node.isValkeyWith(Capability.REPLICAS_REFUSE_SLOTS))
                .map(nodeState -> slots.slotsAtRisk(nodeState.anomalies().open()))
                .filter(atRisk -> !atRisk.isEmpty())
                .map(atRisk -> "a takeover would delete the keys of slots " + atRisk.abbreviated()
                        + ", which the node neither imports nor attributes to its primary");
    }

    /**
     * Returns the slots to own temporarily. Awaited slots are included even if the node was seen importing them,
     * because their IMPORTING state may have been cleared since.
     */
    private static SlotSet temporarySlots(
            Takeover slots, ReportedNodeState nodeState, boolean announcesAfterTransaction) {
        return announcesAfterTransaction
                ? slots.awaitedSlots()
                        .union(slots.slotsWithoutState(nodeState.anomalies().open()))
                        .union(slots.misattributedSlots())
                : slots.awaitedSlots();
    }
}
