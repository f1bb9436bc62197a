package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Makes the node a replica of a primary that it already knows. */
record FollowHandler(NodeWatch node) {
    /** Advances the replication offset by waiting 1 ms for more replicas than exist. */
    private static final List<RedisRequest> ADVANCE_OFFSET =
            List.of(RedisRequest.UNPAUSE, RedisRequest.of("WAIT", "1000", "1"));

    private static final String ALLOW_REPLICA_MIGRATION = "cluster-allow-replica-migration";

    /**
     * The number of slots to try. A slot that holds keys cannot be handed over, and Redis 8 does not report which slots
     * do.
     */
    private static final int MAX_ATTEMPTS = 32;

    Future<Outcome> handle(AgentCommand.Follow command) {
        return node.refresh().compose(read -> {
            if (follows(command.primary())) {
                return Future.succeededFuture(Outcome.DONE_FRESH);
            }
            Optional<String> obstacle = obstacle(command.primary());
            return obstacle.isPresent()
                    ? Future.succeededFuture(Outcome.failedFresh(obstacle.get()))
                    : follow(command.primary());
        });
    }

    private Future<Outcome> follow(NodeId primary) {
        if (isMislabeled()) {
            return followByHandOver(primary)
                    .map(
                            tried -> verifyFollows(
                                    primary,
                                    "it is replicating but lists itself as a primary, which is a server bug; restart the node"));
        }
        // A primary gets here only if it was just seen without slots and keys.
        return (node.isPrimary() ? forceFullSync() : Future.succeededFuture(""))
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
        return node.serving().readReplication();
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
            return Outcome.DONE_FRESH;
        }
        String reason = error.isEmpty() ? "it has a different primary after CLUSTER REPLICATE" : error;
        return Outcome.failedFresh("the node did not become a replica of " + primary.abbreviated() + ": " + reason);
    }

    private boolean follows(NodeId primary) {
        return node.is(view -> view.role() == NodeRole.REPLICA && view.primary().equals(Optional.of(primary)));
    }

    private Optional<String> obstacle(NodeId primary) {
        if (node.view().isEmpty() || node.clusterNodes().isEmpty()) {
            return Optional.of(node.unusableMessage());
        }
        ReportedNodeState view = node.view().get();
        if (view.id().equals(primary)) {
            return Optional.of("the node cannot be a replica of itself; choose another primary");
        }
        if (node.clusterNode(primary).isEmpty()) {
            return Optional.of("the node does not know " + primary.abbreviated()
                    + " yet; retry after CLUSTER MEET has connected them");
        }
        if (view.role() == NodeRole.PRIMARY && (!view.slots().isEmpty() || view.keys() > 0)) {
            String held = view.slots().isEmpty()
                    ? "holds " + view.keys() + " keys"
                    : "owns slots " + view.slots().abbreviated();
            return Optional.of("the node is a primary and " + held
                    + "; a primary can become a replica only without slots and keys");
        }
        return Optional.empty();
    }

    /** Returns whether the node was a replica that listed itself as a primary without slots at the last probe. */
    private boolean isMislabeled() {
        return node.isReplica()
                && node.clusterNodes()
                        .map(ClusterNodesReply::myself)
                        .filter(self ->
                                self.flags().contains("master") && self.slots().isEmpty())
                        .isPresent();
    }

    /**
     * Repairs a replica that lists itself as a primary without slots while it keeps replicating. Redis 7.2 and 8 enter this
     * state when a node that they knew as a primary announces that it is their replica.
     *
     * <p>Such a node rejects {@code CLUSTER REPLICATE} because it has keys, and rejects a takeover because of its role.
     * However, a primary that hands over its last slot becomes a replica of the new owner and keeps its keys. The node
     * therefore takes a slot and hands it over in one transaction, which no other node sees. Gossip then restores the
     * slot's real owner.
     *
     * <p>Makes the node a replica of a primary that it knows. The node stays unchanged if every slot that is tried holds
     * keys.
     */
    private Future<Void> followByHandOver(NodeId primary) {
        Future<Void> attempts = Future.succeededFuture();
        for (int slot : slotsToTry(primary)) {
            attempts = attempts.compose(before ->
                    isMislabeled() ? node.runAndRefresh(handOver(slot, primary)).mapEmpty() : Future.succeededFuture());
        }
        return attempts;
    }

    /** Returns the slots to try, starting with those of other shards. */
    private int[] slotsToTry(NodeId primary) {
        SlotSet own = node.clusterNode(primary).map(ClusterNodeLine::slots).orElse(SlotSet.empty());
        return IntStream.concat(SlotSet.all().minus(own).stream(), own.stream())
                .limit(MAX_ATTEMPTS)
                .toArray();
    }

    private List<RedisRequest> handOver(int slot, NodeId primary) {
        boolean allowed = node.is(nodeState -> nodeState.config().allowsMigration());
        RedisRequest unassign = SlotRequests.disown(slot);
        return List.of(
                RedisRequest.MULTI,
                RedisRequest.configSet(ALLOW_REPLICA_MIGRATION, "yes"),
                unassign,
                RedisRequest.of("CLUSTER", "ADDSLOTS").arg(slot),
                SlotRequests.setOwner(slot, primary),
                unassign,
                RedisRequest.configSet(ALLOW_REPLICA_MIGRATION, allowed ? "yes" : "no"),
                RedisRequest.EXEC);
    }
}
