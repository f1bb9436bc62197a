package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Redis 8.4 counts no key of a slot that it neither owns nor imports, and a move would delete such keys as copies. So each of those slots is marked
 * for the moment of its count. The mark names the node itself, which it knows whomever it has forgotten. No transaction: a full server may refuse one.
 */
final class HiddenKeys {
    /** SETSLOT, COUNTKEYSINSLOT, SETSLOT. */
    private static final int STEPS = 3;

    private HiddenKeys() {}

    /** Whether the node is such a server. Asked by a command that no agent works without, so that a missing right cannot pass for a no. */
    static Future<Boolean> areHiddenBy(NodeCommands node) {
        return new ServingNode(node).run(NodeRequests.INFO_SERVER).compose(reply -> {
            if (reply.isError()) {
                return Future.failedFuture(reply.error());
            }
            return Future.succeededFuture(InfoReply.parse(reply.text()).offers(Capability.HIDES_KEYS));
        });
    }

    /** A reply for each slot, in no order: the number of its keys, or why they cannot be seen. */
    static Future<List<NodeReply>> count(NodeCommands node, SlotSet slots) {
        return node.run(NodeRequests.of("CLUSTER", "NODES")).compose(reply -> {
            if (reply.isError()) {
                return Future.succeededFuture(List.of(reply));
            }
            ClusterNodeLine self = ClusterNodesReply.parse(reply.text()).myself();
            SlotSet hidden = slots.minus(self.slots()).minus(self.imports());
            List<Request> requests = new ArrayList<>();
            hidden.stream().forEach(slot -> {
                requests.add(SlotCommands.mark(SlotMark.Kind.IMPORTING, slot, self.id()));
                requests.add(SlotCommands.count(slot));
                requests.add(SlotCommands.close(slot));
            });
            requests.addAll(SlotCommands.count(slots.minus(hidden)));
            return node.run(requests).map(replies -> counts(replies, hidden.size()));
        });
    }

    /**
     * Fails unless the node still owns or imports all of these. It drops the marks that name a node which it forgets, and to have found no key
     * since then says nothing.
     */
    static Future<Void> requireShown(NodeCommands node, SlotSet slots) {
        return node.run(NodeRequests.of("CLUSTER", "NODES")).compose(reply -> {
            if (reply.isError()) {
                return Future.failedFuture(reply.error());
            }
            ClusterNodeLine self = ClusterNodesReply.parse(reply.text()).myself();
            SlotSet hidden = slots.minus(self.slots()).minus(self.imports());
            return hidden.isEmpty()
                    ? Future.succeededFuture()
                    : Future.failedFuture("slots " + hidden + " lost their marks while their keys were looked for");
        });
    }

    private static List<NodeReply> counts(List<NodeReply> replies, int marked) {
        List<NodeReply> counts = new ArrayList<>(replies.subList(STEPS * marked, replies.size()));
        IntStream.range(0, marked).forEach(i -> {
            NodeReply mark = replies.get(STEPS * i);
            counts.add(mark.isError() ? mark : replies.get(STEPS * i + 1));
        });
        return counts;
    }
}
