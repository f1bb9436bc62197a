package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.order.OrderHandler;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.agent.order.Permit;
import io.slotkeeper.agent.slots.SlotCommands;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the node a replica of a primary that it knows. */
final class FollowHandler implements OrderHandler<Order.Follow> {
    /** For more replicas than there are, and for a millisecond. */
    private static final List<Request> LEAVE_HISTORY =
            List.of(NodeRequests.of("CLIENT", "UNPAUSE"), NodeRequests.of("WAIT", "1000", "1"));

    private final NodeWatch node;
    private final StrayReplica stray;

    FollowHandler(NodeWatch node) {
        this.node = node;
        this.stray = new StrayReplica(node);
    }

    @Override
    public Future<Outcome> handle(Order.Follow order, Permit permit) {
        return node.refresh().compose(read -> {
            if (follows(order.primary())) {
                return Future.succeededFuture(Outcome.DONE.read());
            }
            Optional<String> obstacle = obstacle(order.primary());
            return obstacle.isPresent()
                    ? Future.succeededFuture(Outcome.failed(obstacle.get()).read())
                    : follow(order.primary());
        });
    }

    private Future<Outcome> follow(NodeId primary) {
        if (stray.isStray()) {
            return stray.follow(primary)
                    .map(tried -> verified(
                            primary, "it replicates and calls itself a primary, a fault of its server; restart it"));
        }
        // Only of one that was just seen without slots and keys.
        boolean leads = node.state()
                .view()
                .filter(view -> view.role() == NodeRole.PRIMARY)
                .isPresent();
        return (leads ? leaveHistory() : Future.succeededFuture(""))
                .compose(refusal ->
                        refusal.isEmpty() ? replicate(primary) : Future.succeededFuture(verified(primary, refusal)));
    }

    /**
     * A primary that hears by gossip that it has lost slots deletes their keys, and before Redis 7.2 its stream says nothing of that. Its successor
     * would let it go on from its offset: in sync, and without keys. Some bytes that the successor never had make it copy all. {@code WAIT}
     * adds them also behind a fence, but not while writes are paused; a node without slots needs no pause.
     *
     * @return why it could not be done; empty when it is done, or needless
     */
    private Future<String> leaveHistory() {
        return replication().compose(before -> {
            if (!before.isPrimary() || before.number("repl_backlog_active", 0) == 0) {
                return Future.succeededFuture("");
            }
            return node.run(LEAVE_HISTORY).compose(replies -> replication()
                    .map(after -> after.offset() > before.offset()
                            ? ""
                            : "it has no keys, and cannot be made to copy all: "
                                    + Outcome.ofReplies(replies).text()));
        });
    }

    private Future<InfoReply> replication() {
        return new ServingNode(node).run(NodeRequests.INFO_REPLICATION).map(reply -> InfoReply.parse(reply.text()));
    }

    private Future<Outcome> replicate(NodeId primary) {
        List<Request> requests = new ArrayList<>(List.of(NodeRequests.of("CLUSTER", "REPLICATE", primary.hex())));
        requests.addAll(announcements(primary));
        return node.runAndRead(requests)
                .map(replies -> verified(primary, replies.get(0).error()));
    }

    /**
     * Others take a former primary for the owner of the slots that it gave up until they hear that it is a replica: with a heartbeat after seconds, with
     * a handshake at once. Not with its primary, which may have forgotten it on purpose; and only with those that are connected, since the address of
     * another may be a stranger's by now.
     */
    private List<Request> announcements(NodeId primary) {
        ClusterNodesReply nodes = node.clusterNodes().orElseThrow();
        return nodes.myself().primary().isPresent()
                ? List.of()
                : SlotCommands.others(nodes, nodes.myself().id()).stream()
                        .filter(other -> !other.unreachable() && !other.id().equals(primary))
                        .map(SlotCommands::meet)
                        .toList();
    }

    private Outcome verified(NodeId primary, String error) {
        if (follows(primary)) {
            return Outcome.DONE.read();
        }
        String why = error.isEmpty() ? "it follows another primary afterwards" : error;
        return Outcome.failed("the node does not follow " + primary.abbreviated() + ": " + why)
                .read();
    }

    private boolean follows(NodeId primary) {
        return node.state()
                .view()
                .filter(view -> view.role() == NodeRole.REPLICA)
                .flatMap(NodeView::primary)
                .filter(primary::equals)
                .isPresent();
    }

    private Optional<String> obstacle(NodeId primary) {
        Optional<NodeView> view = node.state().view();
        Optional<ClusterNodesReply> nodes = node.clusterNodes();
        if (view.isEmpty() || nodes.isEmpty()) {
            return Optional.of(
                    "the node cannot be used: " + node.state().problem().text());
        }
        if (view.get().id().equals(primary)) {
            return Optional.of("the node cannot follow itself; order another primary");
        }
        if (nodes.get().node(primary).isEmpty()) {
            return Optional.of(
                    "the node does not know " + primary.abbreviated() + " yet; introduce them with Meet and try again");
        }
        if (view.get().role() == NodeRole.PRIMARY && !view.get().slots().isEmpty()) {
            return Optional.of("the node is a primary and owns slots "
                    + view.get().slots() + "; Redis makes only a primary without slots and keys a replica");
        }
        if (view.get().role() == NodeRole.PRIMARY && view.get().keys() > 0) {
            return Optional.of("the node is a primary and holds " + view.get().keys()
                    + " keys; Redis makes only a primary without slots and keys a replica");
        }
        return Optional.empty();
    }
}
