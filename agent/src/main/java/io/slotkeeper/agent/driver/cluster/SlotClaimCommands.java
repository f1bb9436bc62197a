package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes the commands that add to, withdraw or strengthen the node's claim to slots, outside a migration.
 *
 * @param slowConnection a second connection to the same node, for slow commands
 */
record SlotClaimCommands(
        NodeWatch node, NodeCommands slowConnection, RejoinDelayShortener shortRejoin, CutoverPause pause) {
    private static final int BATCH_SIZE = 500;

    /** Assigns unowned slots to the node. The node accepts writes shortly afterwards. */
    Future<Outcome> assign(SlotCommand.AssignSlots command) {
        return node.refresh().compose(read -> {
            Optional<ReportedNodeState> nodeState = node.view();
            Optional<ClusterNodesReply> nodes = node.clusterNodes();
            if (nodeState.isEmpty() || nodes.isEmpty()) {
                return Future.succeededFuture(Outcome.failed(node.unusableMessage()));
            }
            SlotSet missing = command.slots().minus(nodeState.get().slots());
            Optional<String> obstacle = obstacle(nodeState.get(), nodes.get(), missing);
            if (missing.isEmpty() || obstacle.isPresent()) {
                return Future.succeededFuture(obstacle.map(Outcome::failed).orElse(Outcome.DONE));
            }
            return assign(command, missing, nodeState.get());
        });
    }

    private static Optional<String> obstacle(ReportedNodeState nodeState, ClusterNodesReply nodes, SlotSet missing) {
        if (nodeState.role() == NodeRole.REPLICA) {
            return Optional.of("the node is a replica; only a primary can own slots");
        }
        if (nodeState.slots().isEmpty() && nodeState.keys() > 0) {
            return Optional.of(
                    "the node holds " + nodeState.keys() + " keys but owns no slots; empty it with FLUSHALL first");
        }
        return nodes.lines().stream()
                .filter(line -> !line.myself() && line.slots().intersects(missing))
                .findFirst()
                .map(owner -> "node " + owner.id().abbreviated() + " owns some of these slots ("
                        + owner.slots().abbreviated() + "); only slots without an owner can be assigned");
    }

    private Future<Outcome> assign(SlotCommand.AssignSlots command, SlotSet missing, ReportedNodeState nodeState) {
        List<RedisRequest> requests = new ArrayList<>();
        boolean setEpoch = nodeState.configEpoch() == 0 && command.configEpoch() > 0;
        if (setEpoch) {
            // Redis rejects this if the node already knows other nodes or has an epoch, and then resolves the epochs
            // itself.
            requests.add(RedisRequest.of("CLUSTER", "SET-CONFIG-EPOCH", Long.toString(command.configEpoch())));
        }
        boolean ranges = nodeState.implies(Capability.SLOT_RANGES);
        requests.addAll(ranges ? List.of(addRanges(missing)) : SlotRequests.chunked("ADDSLOTS", missing));
        Future<List<NodeReply>> sent = node.run(requests);
        if (nodeState.knownNodes() <= 1) {
            shortRejoin.shorten();
        }
        return sent.map(replies -> Outcome.ofReplies(replies.subList(setEpoch ? 1 : 0, replies.size())))
                .compose(outcome -> node.refresh().map(read -> verifyOwnership(command.slots(), outcome)));
    }

    private Outcome verifyOwnership(SlotSet slots, Outcome outcome) {
        SlotSet missing = slots.minus(node.slots());
        if (missing.isEmpty()) {
            return Outcome.DONE_FRESH;
        }
        return outcome.text().isEmpty()
                ? Outcome.failedFresh("the node still does not own slots " + missing + " after the assignment")
                : outcome.markFresh();
    }

    private static RedisRequest addRanges(SlotSet slots) {
        RedisRequest request = RedisRequest.of("CLUSTER", "ADDSLOTSRANGE");
        slots.ranges().forEach(range -> request.arg(range.first()).arg(range.last()));
        return request;
    }

    /**
     * Makes the node the owner of slots whose previous owner is lost. {@code CLUSTER BUMPEPOCH} runs first, so that all
     * other nodes accept the claim from the first slot on. That includes the previous owner if it returns halfway through.
     * {@code CLUSTER SETSLOT … NODE} then runs for each slot.
     */
    Future<Outcome> take(SlotCommand.TakeSlots command, Validity validity) {
        return node.refresh().compose(read -> {
            Optional<ReportedNodeState> nodeState = node.view().filter(v -> v.role() == NodeRole.PRIMARY);
            if (nodeState.isEmpty()) {
                return Future.succeededFuture(Outcome.failedFresh(
                        "the node is not a primary, so it cannot own slots; send the command to its primary"));
            }
            SlotSet missing = command.slots().minus(nodeState.get().slots());
            return missing.isEmpty()
                    ? Future.succeededFuture(Outcome.DONE_FRESH)
                    : validity.requireValid()
                            .compose(permitted -> claim(command, nodeState.get().id(), missing), Outcome::fromFailure);
        });
    }

    /**
     * Claims the slots. The caller must hold a valid permit: a primary that was replaced while it was suspended would
     * otherwise get a higher config epoch than its successor.
     */
    private Future<Outcome> claim(SlotCommand.TakeSlots command, NodeId self, SlotSet missing) {
        return node.run(SlotRequests.BUMP_EPOCH)
                .compose(bumped -> setOwner(self, missing.stream().boxed().toList()))
                .compose(taken -> node.refresh())
                .map(refreshed -> verifyTaken(command));
    }

    /** Assigns the slots in batches, because the connection limits the number of pending commands. */
    private Future<Void> setOwner(NodeId self, List<Integer> slots) {
        if (slots.isEmpty()) {
            return Future.succeededFuture();
        }
        int size = Math.min(BATCH_SIZE, slots.size());
        List<RedisRequest> requests = slots.subList(0, size).stream()
                .map(slot -> SlotRequests.setOwner(slot, self))
                .toList();
        return slowConnection.run(requests).compose(replies -> setOwner(self, slots.subList(size, slots.size())));
    }

    private Outcome verifyTaken(SlotCommand.TakeSlots command) {
        SlotSet owned = node.slots();
        return owned.containsAll(command.slots())
                ? Outcome.DONE_FRESH
                : Outcome.failedFresh(
                        "the node still does not own slots " + command.slots().minus(owned) + " after CLUSTER SETSLOT");
    }

    /**
     * Withdraws the node's claim to slots that belong to another node. The node keeps its keys, whereas it would delete
     * them if it first learned of the owner by gossip.
     */
    Future<Outcome> disown(SlotCommand.DisownSlots command, Validity validity) {
        return node.refresh()
                .compose(read -> validity.requireValid())
                .compose(permitted ->
                        node.runAndRefresh(SlotRequests.unassign(node.slots().intersect(command.slots()))))
                .map(replies -> node.slots().intersect(command.slots()).isEmpty()
                        ? Outcome.DONE_FRESH
                        : Outcome.failedFresh(
                                "the node still owns slots " + node.slots().intersect(command.slots())));
    }

    /**
     * Removes the slot claims of a node that was removed from the cluster. Also clears the IMPORTING states from which
     * Valkey would derive a new claim. The node keeps its keys.
     */
    Future<Outcome> disclaim(AgentCommand.DropSlotClaims command, Validity validity) {
        return node.refresh().compose(read -> validity.requireValid()).compose(permitted -> {
            Optional<ClusterNodesReply> nodes = node.clusterNodes()
                    .filter(known -> node.isViewFresh())
                    .filter(known -> known.lines().stream()
                            .anyMatch(line -> command.members().contains(line.id())));
            if (nodes.isEmpty()) {
                return Future.succeededFuture(Outcome.failed(
                        "the node knows no member of this cluster, so its slots may belong to another cluster"));
            }
            SlotSet slots = nodes.get().myself().slots().union(nodes.get().importedFromOwners());
            return node.runAndRefresh(SlotRequests.unassign(slots))
                    .map(replies -> node.is(view -> view.slots().isEmpty())
                            ? Outcome.DONE_FRESH
                            : Outcome.failedFresh("the node still owns slots after CLUSTER DELSLOTS"));
        });
    }

    /**
     * Raises the node's config epoch above all epochs that it knows, unless it already has the highest. The command is
     * refused during a cutover: with a newer epoch the node would win the slots back, and their new owner would delete the
     * keys.
     *
     * <p>Takes the epoch from the reply, because a replica's reported state shows its primary's epoch instead of its own.
     */
    Future<Outcome> bumpEpoch(AgentCommand.BumpEpoch command) {
        String conflict = pause.conflictWith(SlotSet.empty());
        if (!conflict.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(conflict));
        }
        return node.runAndRefresh(List.of(SlotRequests.BUMP_EPOCH))
                .map(replies -> verifyEpoch(replies.get(0), command.above()).markFresh());
    }

    private static Outcome verifyEpoch(NodeReply reply, long above) {
        if (reply.isError()) {
            return Outcome.failed(reply.error());
        }
        return SlotRequests.epochIn(reply.text()).orElse(0) > above
                ? Outcome.DONE
                : Outcome.failed("the node needs a config epoch above " + above + " but replied " + reply.text()
                        + "; it will take a higher epoch once it learns of a node that has one");
    }
}
