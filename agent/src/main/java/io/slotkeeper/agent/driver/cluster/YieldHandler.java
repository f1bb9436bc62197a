package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.slots.SlotRequests;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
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
final class YieldHandler implements CommandHandler<AgentCommand.Yield> {

    private final NodeWatch node;
    private final NodeCommands unfenced;

    YieldHandler(NodeWatch node, NodeCommands unfenced) {
        this.node = node;
        this.unfenced = unfenced;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Yield command, Validity validity) {
        return runIfStillSafe(
                        validity, () -> step(nodeState -> !nodeState.slots().isEmpty(), this::removeSlots))
                .compose(slots -> slots.result() == Outcome.DONE.result()
                        ? runIfStillSafe(
                                validity, () -> step(nodeState -> nodeState.keys() > 0, nodeState -> flushKeys()))
                        : Future.succeededFuture(slots));
    }

    /**
     * Checks the node and the command again before a step. The node may have stalled, and may hold the shard's last
     * copy of the data by now.
     */
    private Future<Outcome> runIfStillSafe(Validity validity, Supplier<Future<Outcome>> step) {
        return node.runAndRefresh(List.of(RedisRequest.INFO_REPLICATION)).compose(replies -> {
            if (replies.get(0).isError()) {
                return Future.succeededFuture(Outcome.ofReplies(replies).markFresh());
            }
            return isPrimaryWithReplicas(replies.get(0).info())
                    ? refused()
                    : validity.requireValid().compose(permitted -> step.get(), Outcome::fromFailure);
        });
    }

    /**
     * Returns whether the node is a primary with replicas. Since the command was sent, gossip may have made it the
     * primary again, with the serving node as its replica.
     */
    private static boolean isPrimaryWithReplicas(InfoReply replication) {
        return replication.isPrimary() && replication.hasReplicas();
    }

    private static Future<Outcome> refused() {
        return Future.succeededFuture(Outcome.failed("the node has replicas, which would lose their keys too")
                .markFresh());
    }

    /** Runs a step if the node is a primary that needs it. A replica has already yielded. */
    private Future<Outcome> step(
            Predicate<ReportedNodeState> needed, Function<ReportedNodeState, Future<Outcome>> work) {
        Optional<ReportedNodeState> nodeState = node.view();
        if (nodeState.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(
                    "the node cannot be used: " + node.state().problem().text()));
        }
        return nodeState.get().role() == NodeRole.PRIMARY && needed.test(nodeState.get())
                ? work.apply(nodeState.get())
                : Future.succeededFuture(Outcome.DONE.markFresh());
    }

    private Future<Outcome> removeSlots(ReportedNodeState before) {
        return node.runAndRefresh(SlotRequests.unassign(before.slots()))
                .map(replies -> verifyCleared(
                        nodeState -> nodeState.slots().isEmpty(), "owns slots", Outcome.ofReplies(replies)));
    }

    private Future<Outcome> flushKeys() {
        return unfenced.run(List.of(RedisRequest.of("FLUSHALL")))
                .map(replies ->
                        verifyCleared(nodeState -> nodeState.keys() == 0, "holds keys", Outcome.ofReplies(replies)));
    }

    /**
     * Derives the outcome from the node's resulting state. Gossip may have made the node a replica meanwhile, in which
     * case an error reply is harmless.
     */
    private Outcome verifyCleared(Predicate<ReportedNodeState> cleared, String remainder, Outcome replyOutcome) {
        boolean reached = node.is(nodeState -> nodeState.role() == NodeRole.REPLICA || cleared.test(nodeState));
        if (reached) {
            return Outcome.DONE.markFresh();
        }
        return replyOutcome.text().isEmpty()
                ? Outcome.failed("the node still " + remainder + " afterwards").markFresh()
                : replyOutcome.markFresh();
    }
}
