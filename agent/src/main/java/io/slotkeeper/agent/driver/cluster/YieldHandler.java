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
 * Takes slots and keys from a node that takes itself for a primary. The slots go first: a node without slots accepts no
 * more writes, so no key comes after the flush. A fence stays, since it holds back full copies of what is now nothing. A node that
 * others follow keeps its keys: theirs would go with them, and one of the others may be the primary that the leader means.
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

    /** Before each step: the node may have stood still, and hold the shard's last copy by now. */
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

    /** Gossip may have made it the primary again since the order was sent, and the one that served its replica. */
    private static boolean isFollowed(InfoReply replication) {
        return replication.isPrimary() && replication.hasReplicas();
    }

    private static Future<Outcome> refused() {
        return Future.succeededFuture(Outcome.failed("replicas follow the node, and would lose their keys with it")
                .read());
    }

    /** Does something to a primary that needs it; a replica has yielded already. */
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

    /** What the node is afterwards counts: gossip may have made it a replica meanwhile, and its refusal harmless. */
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
