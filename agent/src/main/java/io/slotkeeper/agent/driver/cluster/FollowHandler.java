package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the node a replica of a primary that it already knows. */
final class FollowHandler implements CommandHandler<AgentCommand.Follow> {
    /** Advances the replication offset by waiting 1 ms for more replicas than exist. */
    private static final List<RedisRequest> ADVANCE_OFFSET =
            List.of(RedisRequest.UNPAUSE, RedisRequest.of("WAIT", "1000", "1"));

    private final NodeWatch node;
    private final MislabeledReplica mislabeled;

    FollowHandler(NodeWatch node) {
        this.node = node;
        this.mislabeled = new MislabeledReplica(node);
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Follow command, Validity validity) {
        return node.refresh().compose(read -> {
            if (follows(command.primary())) {
                return Future.succeededFuture(Outcome.DONE.markFresh());
            }
            Optional<String> obstacle = obstacle(command.primary());
            return obstacle.isPresent()
                    ? Future.succeededFuture(Outcome.failed(obstacle.get()).markFresh())
                    : follow(command.primary());
        });
    }

    private Future<Outcome> follow(NodeId primary) {
        if (mislabeled.isMislabeled()) {
            return mislabeled
                    .follow(primary)
                    .map(
                            tried -> verifyFollows(
                                    primary,
                                    "it is replicating but lists itself as a primary, which is a server bug; restart the node"));
        }
        // A primary gets here only if it was just seen without slots and keys.
        boolean isPrimary = node.isPrimary();
        return (isPrimary ? forceFullSync() : Future.succeededFuture(""))
                .compose(refusal -> refusal.isEmpty()
                        ? replicate(primary)
                        : Future.succeededFuture(verifyFollows(primary, refusal)));
    }

    /**
     * Forces a full sync for a former primary. A primary that learns through gossip that it has lost slots deletes
     * their keys, and before Redis 7.2 its replication stream does not record that. Its successor would accept a
     * partial resync, leaving a replica that is in sync but has no keys.
     *
     * <p>Appending bytes that the successor never had forces a full sync. {@code WAIT} appends such bytes even on a
     * fenced node, but not while writes are paused. A node without slots needs no pause.
     *
     * @return the reason for a failure; empty if the step succeeded or was unnecessary
     */
    private Future<String> forceFullSync() {
        return replication().compose(before -> {
            if (!before.isPrimary() || before.number("repl_backlog_active", 0) == 0) {
                return Future.succeededFuture("");
            }
            return node.run(ADVANCE_OFFSET)
                    .compose(replies -> replication()
                            .map(after -> after.offset() > before.offset()
                                    ? ""
                                    : "it has no keys, and a full sync could not be forced: "
                                            + Outcome.ofReplies(replies).text()));
        });
    }

    private Future<InfoReply> replication() {
        return node.serving().info("replication");
    }

    private Future<Outcome> replicate(NodeId primary) {
        List<RedisRequest> requests = new ArrayList<>(List.of(RedisRequest.of("CLUSTER", "REPLICATE", primary.hex())));
        requests.addAll(announcements(primary));
        return node.runAndRefresh(requests)
                .map(replies -> verifyFollows(primary, replies.get(0).error()));
    }

    /**
     * Returns {@code CLUSTER MEET} requests that announce a former primary's new role. Other nodes treat it as the
     * owner of its former slots until they learn that it is a replica. That takes seconds through gossip, and is
     * immediate with a handshake.
     *
     * <p>The new primary is skipped, because it may have forgotten the node on purpose. Unreachable nodes are skipped,
     * because their addresses may belong to unrelated servers by now.
     */
    private List<RedisRequest> announcements(NodeId primary) {
        ClusterNodesReply nodes = node.clusterNodes().orElseThrow();
        return nodes.myself().primary().isPresent()
                ? List.of()
                : SlotRequests.otherNodes(nodes, nodes.myself().id()).stream()
                        .filter(other -> !other.unreachable() && !other.id().equals(primary))
                        .map(SlotRequests::meet)
                        .toList();
    }

    private Outcome verifyFollows(NodeId primary, String error) {
        if (follows(primary)) {
            return Outcome.DONE.markFresh();
        }
        String reason = error.isEmpty() ? "it has a different primary after CLUSTER REPLICATE" : error;
        return Outcome.failed("the node did not become a replica of " + primary.abbreviated() + ": " + reason)
                .markFresh();
    }

    private boolean follows(NodeId primary) {
        return node.view()
                .filter(nodeState -> nodeState.role() == NodeRole.REPLICA)
                .flatMap(ReportedNodeState::primary)
                .filter(primary::equals)
                .isPresent();
    }

    private Optional<String> obstacle(NodeId primary) {
        Optional<ReportedNodeState> nodeState = node.view();
        Optional<ClusterNodesReply> nodes = node.clusterNodes();
        if (nodeState.isEmpty() || nodes.isEmpty()) {
            return Optional.of(
                    "the node cannot be used: " + node.state().problem().text());
        }
        if (nodeState.get().id().equals(primary)) {
            return Optional.of("the node cannot be a replica of itself; choose another primary");
        }
        if (nodes.get().node(primary).isEmpty()) {
            return Optional.of("the node does not know " + primary.abbreviated()
                    + " yet; retry after CLUSTER MEET has connected them");
        }
        if (nodeState.get().role() == NodeRole.PRIMARY
                && !nodeState.get().slots().isEmpty()) {
            return Optional.of("the node is a primary and owns slots "
                    + nodeState.get().slots().abbreviated()
                    + "; a primary can become a replica only without slots and keys");
        }
        if (nodeState.get().role() == NodeRole.PRIMARY && nodeState.get().keys() > 0) {
            return Optional.of("the node is a primary and holds "
                    + nodeState.get().keys() + " keys; a primary can become a replica only without slots and keys");
        }
        return Optional.empty();
    }
}
