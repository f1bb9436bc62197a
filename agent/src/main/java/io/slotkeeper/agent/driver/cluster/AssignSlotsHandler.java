package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Assigns unowned slots to the node. The node accepts writes shortly afterwards. */
final class AssignSlotsHandler implements CommandHandler<SlotCommand.AssignSlots> {

    private final NodeWatch node;
    private final RejoinDelayShortener shortRejoin;

    AssignSlotsHandler(NodeWatch node, RejoinDelayShortener shortRejoin) {
        this.node = node;
        this.shortRejoin = shortRejoin;
    }

    @Override
    public Future<Outcome> handle(SlotCommand.AssignSlots command, Validity validity) {
        return node.refresh().compose(read -> {
            Optional<ReportedNodeState> nodeState = node.view();
            Optional<ClusterNodesReply> nodes = node.clusterNodes();
            if (nodeState.isEmpty() || nodes.isEmpty()) {
                return Future.succeededFuture(Outcome.failed(
                        "the node cannot be used: " + node.state().problem().text()));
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
                .map(AssignSlotsHandler::alreadyOwnedMessage);
    }

    private static String alreadyOwnedMessage(ClusterNodeLine owner) {
        return "node " + owner.id().abbreviated() + " owns some of these slots ("
                + owner.slots().abbreviated() + "); only slots without an owner can be assigned";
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
        requests.addAll(ranges ? addRanges(missing) : SlotRequests.chunked("ADDSLOTS", missing));
        boolean alone = nodeState.knownNodes() <= 1;
        return (alone ? shortRejoin.run(requests) : node.run(requests))
                .map(replies -> Outcome.ofReplies(replies.subList(setEpoch ? 1 : 0, replies.size())))
                .compose(outcome -> node.refresh().map(read -> verifyOwnership(command.slots(), outcome)));
    }

    private Outcome verifyOwnership(SlotSet slots, Outcome outcome) {
        SlotSet missing = slots.minus(node.slots());
        if (missing.isEmpty()) {
            return Outcome.DONE.markFresh();
        }
        return outcome.text().isEmpty()
                ? Outcome.failed("the node still does not own slots " + missing + " after the assignment")
                        .markFresh()
                : outcome.markFresh();
    }

    private static List<RedisRequest> addRanges(SlotSet slots) {
        List<String> words = new ArrayList<>(List.of("ADDSLOTSRANGE"));
        slots.ranges().forEach(range -> {
            words.add(Integer.toString(range.first()));
            words.add(Integer.toString(range.last()));
        });
        return List.of(RedisRequest.of("CLUSTER", words));
    }
}
