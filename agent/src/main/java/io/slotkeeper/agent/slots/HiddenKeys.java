package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Counts keys on servers that hide them. Redis 8.4 counts no keys in a slot that it neither owns nor imports, and a
 * migration would later delete such keys as stale copies. Each such slot is therefore set to IMPORTING just for its
 * count.
 *
 * <p>The IMPORTING state names the node itself as the source, because the node may have forgotten any other node. No
 * transaction is used, because a server at its {@code maxmemory} may refuse transactions.
 */
final class HiddenKeys {
    /** The number of commands for each hidden slot: SETSLOT, COUNTKEYSINSLOT, SETSLOT. */
    private static final int COMMANDS_PER_SLOT = 3;

    private HiddenKeys() {}

    /**
     * Returns whether the node hides keys. It uses {@code INFO}, which every agent needs anyway, so that a missing
     * permission cannot be mistaken for "no".
     */
    static Future<Boolean> areHiddenBy(NodeCommands node) {
        return query(node.serving(), RedisRequest.INFO_SERVER)
                .map(reply -> reply.info().supports(Capability.HIDES_KEYS));
    }

    private static Future<NodeReply> query(NodeCommands node, RedisRequest request) {
        return node.run(request)
                .compose(reply -> reply.isError() ? Future.failedFuture(reply.error()) : Future.succeededFuture(reply));
    }

    /**
     * Returns one reply for each slot, in no particular order: the number of its keys, or the error that keeps them
     * hidden.
     */
    static Future<List<NodeReply>> count(NodeCommands node, SlotSet slots) {
        return node.run(SlotRequests.CLUSTER_NODES).compose(reply -> {
            if (reply.isError()) {
                return Future.succeededFuture(List.of(reply));
            }
            ClusterNodeLine self = ClusterNodesReply.parse(reply.text()).myself();
            SlotSet hidden = slots.minus(self.slots()).minus(self.importingSlots());
            List<RedisRequest> requests = new ArrayList<>();
            hidden.stream().forEach(slot -> {
                requests.add(SlotRequests.setMigrationState(SlotStateChange.Kind.IMPORTING, slot, self.id()));
                requests.add(SlotRequests.count(slot));
                requests.add(SlotRequests.setStable(slot));
            });
            requests.addAll(SlotRequests.count(slots.minus(hidden)));
            return node.run(requests).map(replies -> counts(replies, hidden.size()));
        });
    }

    /**
     * Fails unless the node still owns or imports all of these slots. A node drops the IMPORTING state when it forgets
     * the source node, and a count of zero proves nothing after that.
     */
    static Future<Void> requireVisible(NodeCommands node, SlotSet slots) {
        return query(node, SlotRequests.CLUSTER_NODES).compose(reply -> {
            ClusterNodeLine self = ClusterNodesReply.parse(reply.text()).myself();
            SlotSet hidden = slots.minus(self.slots()).minus(self.importingSlots());
            return hidden.isEmpty()
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                            "slots " + hidden + " lost their IMPORTING state while their keys were being checked");
        });
    }

    private static List<NodeReply> counts(List<NodeReply> replies, int hiddenCount) {
        List<NodeReply> counts = new ArrayList<>(replies.subList(COMMANDS_PER_SLOT * hiddenCount, replies.size()));
        IntStream.range(0, hiddenCount).forEach(i -> {
            NodeReply mark = replies.get(COMMANDS_PER_SLOT * i);
            counts.add(mark.isError() ? mark : replies.get(COMMANDS_PER_SLOT * i + 1));
        });
        return counts;
    }
}
