package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Removes the slots and keys of a node that wrongly considers itself a primary. The slots are removed first: a node
 * without slots accepts no writes, so no key can arrive after the flush.
 *
 * <p>An existing fence stays, because it blocks full syncs from the now empty node. A node that has replicas keeps its
 * keys: the replicas would lose theirs too, and one of them may be the leader's intended primary.
 */
final class YieldHandler implements OrderHandler<Order.Yield> {

    private final NodeWatch node;
    private final NodeCommands unfenced;

    YieldHandler(NodeWatch node, NodeCommands unfenced) {
        this.node = node;
        this.unfenced = unfenced;
    }

    @Override
    public Future<Outcome> handle(Order.Yield order, Permit permit) {
        return ifStillRight(permit, () -> step(view -> !view.slots().isEmpty(), this::giveUpSlots))
                .compose(slots -> slots.result() == Outcome.DONE.result()
                        ? ifStillRight(permit, () -> step(view -> view.keys() > 0, view -> giveUpKeys()))
                        : Future.succeededFuture(slots));
    }

    /**
     * Checks the node and the command again before a step. The node may have stalled, and may hold the shard's last
     * copy of the data by now.
     */
    private Future<Outcome> ifStillRight(Permit permit, Supplier<Future<Outcome>> step) {
        return node.runAndRead(List.of(NodeRequests.INFO_REPLICATION)).compose(replies -> {
            if (replies.get(0).isError()) {
                return Future.succeededFuture(Outcome.ofReplies(replies).read());
            }
            return isFollowed(InfoReply.parse(replies.get(0).text()))
                    ? refused()
                    : permit.demanded().compose(permitted -> step.get(), Outcome::givenUp);
        });
    }

    /**
     * Returns whether the node is a primary with replicas. Since the command was sent, gossip may have made it the
     * primary again, with the serving node as its replica.
     */
    private static boolean isFollowed(InfoReply replication) {
        return replication.isPrimary() && replication.hasReplicas();
    }

    private static Future<Outcome> refused() {
        return Future.succeededFuture(Outcome.failed("the node has replicas, which would lose their keys too")
                .read());
    }

    /** Runs a step if the node is a primary that needs it. A replica has already yielded. */
    private Future<Outcome> step(Predicate<NodeView> needed, Function<NodeView, Future<Outcome>> work) {
        Optional<NodeView> view = node.state().view();
        if (view.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(
                    "the node cannot be used: " + node.state().problem().text()));
        }
        return view.get().role() == NodeRole.PRIMARY && needed.test(view.get())
                ? work.apply(view.get())
                : Future.succeededFuture(Outcome.DONE.read());
    }

    private Future<Outcome> giveUpSlots(NodeView before) {
        return node.runAndRead(SlotCommands.unassign(before.slots()))
                .map(replies -> left(view -> view.slots().isEmpty(), "owns slots", Outcome.ofReplies(replies)));
    }

    private Future<Outcome> giveUpKeys() {
        return unfenced.run(List.of(NodeRequests.of("FLUSHALL")))
                .map(replies -> left(view -> view.keys() == 0, "holds keys", Outcome.ofReplies(replies)));
    }

    /**
     * Derives the outcome from the node's resulting state. Gossip may have made the node a replica meanwhile, in which
     * case an error reply is harmless.
     */
    private Outcome left(Predicate<NodeView> gone, String what, Outcome said) {
        boolean reached = node.state()
                .view()
                .filter(view -> view.role() == NodeRole.REPLICA || gone.test(view))
                .isPresent();
        if (reached) {
            return Outcome.DONE.read();
        }
        return said.text().isEmpty()
                ? Outcome.failed("the node still " + what + " afterwards").read()
                : said.read();
    }
}
