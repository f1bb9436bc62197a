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
 * Fences and unfences the node at the leader's command. The fence is a {@code min-replicas-to-write} value that encodes
 * the previous value, so an agent can restore that value even after a restart.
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

    /** Fences the node by requiring more replicas for every write than exist. */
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
                    // If the setting has changed since it was last read, set the fence again so that it encodes the new
                    // value.
                    return settings.fenced().equals(present)
                            ? Future.succeededFuture(replies)
                            : node.runAndRead(List.of(set(settings.fenced())));
                })
                .map(replies -> Outcome.ofReplies(replies).read())
                .onComplete(outcome -> {
                    boolean done = outcome.succeeded() && outcome.result().result() == Result.DONE;
                    // An earlier fence stays in effect even if this command failed.
                    if (!done && node.state().view().filter(NodeView::fenced).isEmpty()) {
                        guardian.unfencedByOrder();
                    }
                });
    }

    /**
     * Restores the value from before the fence. Fails while the node may not accept writes, because it needs a lease
     * first.
     */
    Future<Outcome> unfence(Order.Unfence order, Permit permit) {
        if (!guardian.mayUnfence(permit.epoch())) {
            return Future.succeededFuture(Outcome.failed(
                    "the node has no lease, or a newer command has fenced it; a new lease lifts a fence caused by lease expiry, otherwise" + " repeat the command once the node has a lease"));
        }
        guardian.unfencedByOrder();
        return node.runAndRead(List.of(set(settings.unfenced())))
                .map(replies -> Outcome.ofReplies(replies).read());
    }

    /**
     * Sets the number of replicas that a write needs. On a fenced node, the number is encoded in the fence, which stays
     * in effect.
     */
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

    /**
     * Runs writes regardless of {@code min-replicas-to-write}, and returns their replies. Only for a node without
     * slots, which has no other writers.
     */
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
