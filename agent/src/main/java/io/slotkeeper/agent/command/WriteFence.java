package io.slotkeeper.agent.command;

import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the node refuse writes, and lets it take them again, by order of a leader. The fence is a value from which the value
 * before can be told, so that an agent that was restarted meanwhile restores it.
 */
final class WriteFence {
    private final NodeDriver driver;
    private final NodeWatch node;
    private final NodeSettings settings;
    private final Guardian guardian;

    WriteFence(NodeDriver driver, NodeSettings settings, Guardian guardian) {
        this.driver = driver;
        this.node = driver.node();
        this.settings = settings;
        this.guardian = guardian;
    }

    /** Sets more replicas than there are as the condition of every write. */
    Future<Outcome> fence(Order.Fence order, Permit permit) {
        guardian.fencedByOrder(permit.epoch());
        String present = settings.fenced();
        List<Request> requests = new ArrayList<>(List.of(NodeRequests.configGet(NodeSettings.MIN_REPLICAS)));
        requests.addAll(driver.fence());
        return node.runAndRead(requests)
                .compose(replies -> {
                    NodeReply before = replies.get(0);
                    settings.noteMinReplicas(
                            before.size() == 2 ? before.element(1).text() : "");
                    // Somebody has changed the value since it was last read: the fence must tell the new one.
                    return settings.fenced().equals(present)
                            ? Future.succeededFuture(replies)
                            : node.runAndRead(List.of(set(settings.fenced())));
                })
                .map(replies -> Outcome.ofReplies(replies).read())
                .onComplete(outcome -> {
                    boolean done = outcome.succeeded() && outcome.result().result() == Result.DONE;
                    // An earlier fence stands, whatever has become of this one.
                    if (!done && node.state().view().filter(NodeView::fenced).isEmpty()) {
                        guardian.unfencedByOrder();
                    }
                });
    }

    /** Sets the value before. Refused while the node may not accept writes: a lease must come first. */
    Future<Outcome> unfence(Order.Unfence order, Permit permit) {
        if (!guardian.mayUnfence(permit.epoch())) {
            return Future.succeededFuture(Outcome.failed(
                    "the node has no lease, or was fenced by an order that came after this one; a lease lifts its own fence, or"
                            + " repeat the order then"));
        }
        guardian.unfencedByOrder();
        return node.runAndRead(List.of(set(settings.unfenced())))
                .map(replies -> Outcome.ofReplies(replies).read());
    }

    /** Sets how many replicas a write needs, under the fence when there is one: that is never lifted by this. */
    Future<Outcome> require(Order.RequireReplicas order, Permit permit) {
        settings.requireReplicas(order.replicas());
        settings.noteMaxLag(NodeSettings.STRICT_LAG);
        return node.runAndRead(List.of(
                        NodeRequests.configGet(NodeSettings.MAX_LAG),
                        NodeRequests.configSet(NodeSettings.MAX_LAG, NodeSettings.STRICT_LAG),
                        set(guardian.isFenced() ? settings.fenced() : settings.unfenced())))
                .map(replies -> {
                    NodeReply before = replies.get(0);
                    if (before.size() == 2) {
                        settings.remember(
                                NodeSettings.MAX_LAG, before.element(1).text());
                    }
                    return Outcome.ofReplies(replies).read();
                });
    }

    /** Writes to a node that has no slots, and so no other writers, whatever replicas it lacks. Returns the reply to each write. */
    Future<List<NodeReply>> bypass(List<Request> writes) {
        List<Request> requests = new ArrayList<>(List.of(set("0")));
        requests.addAll(writes);
        requests.add(set(guardian.isFenced() ? settings.fenced() : settings.unfenced()));
        return node.runAndRead(requests).map(replies -> replies.subList(1, 1 + writes.size()));
    }

    private static Request set(String value) {
        return NodeRequests.configSet(NodeSettings.MIN_REPLICAS, value);
    }
}
