package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;

/**
 * Removes the slot claims of a node that was removed from the cluster. Also clears the IMPORTING states from which
 * Valkey would derive a new claim. The node keeps its keys.
 */
final class DisclaimHandler implements CommandHandler<AgentCommand.DropSlotClaims> {
    private final WatchedNode node;

    DisclaimHandler(WatchedNode node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.DropSlotClaims command, Validity validity) {
        return node.refresh()
                .compose(read -> validity.requireValid())
                .compose(
                        permitted -> node.clusterNodes()
                                .filter(nodes -> node.isViewFresh())
                                .filter(nodes -> nodes.lines().stream()
                                        .anyMatch(line -> command.members().contains(line.id())))
                                .map(this::disclaim)
                                .orElseGet(
                                        () -> Future.succeededFuture(
                                                Outcome.failed(
                                                        "the node knows no member of this cluster, so its slots may belong to another cluster"))));
    }

    private Future<Outcome> disclaim(ClusterNodesReply nodes) {
        SlotSet slots = nodes.myself().slots().union(nodes.importedFromOwners());
        return node.runAndRefresh(SlotRequests.unassign(slots))
                .map(replies -> claimsNothing()
                        ? Outcome.DONE.markFresh()
                        : Outcome.failed("the node still owns slots after CLUSTER DELSLOTS")
                                .markFresh());
    }

    private boolean claimsNothing() {
        return node.is(nodeState -> nodeState.slots().isEmpty());
    }
}
