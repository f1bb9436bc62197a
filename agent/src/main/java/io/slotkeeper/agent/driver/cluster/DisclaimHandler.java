package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;

/** Ends the claim of a node that was taken out of the cluster, and the marks by which Valkey would make another. Its keys stay. */
final class DisclaimHandler implements OrderHandler<Order.Disclaim> {
    private final WatchedNode node;

    DisclaimHandler(WatchedNode node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(Order.Disclaim order, Permit permit) {
        return node.refresh().compose(read -> permit.demanded()).compose(permitted -> node.clusterNodes()
                .filter(nodes -> node.isViewFresh())
                .filter(nodes ->
                        nodes.lines().stream().anyMatch(line -> order.members().contains(line.id())))
                .map(this::disclaim)
                .orElseGet(() -> Future.succeededFuture(Outcome.failed(
                        "the node names no member of this cluster, so its slots may be those of another"))));
    }

    private Future<Outcome> disclaim(ClusterNodesReply nodes) {
        SlotSet slots = nodes.myself().slots().union(nodes.importedFromOwners());
        return node.runAndRead(SlotCommands.unassign(slots))
                .map(replies -> claimsNothing()
                        ? Outcome.DONE.read()
                        : Outcome.failed("the node still owns slots afterwards").read());
    }

    private boolean claimsNothing() {
        return node.state().view().filter(view -> view.slots().isEmpty()).isPresent();
    }
}
