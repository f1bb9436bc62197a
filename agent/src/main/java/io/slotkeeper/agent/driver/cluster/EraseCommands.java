package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.driver.Erasure;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Executes the commands that delete a node's data: a false primary yields, and a removed node retires. */
record EraseCommands(NodeWatch node, NodeCommands unfenced) {
    /**
     * Removes the slots and keys of a node that wrongly considers itself a primary. The slots are removed first: a node
     * without slots accepts no writes, so no key can arrive after the flush.
     *
     * <p>An existing fence stays, because it blocks full syncs from the now empty node. A node that has replicas keeps its
     * keys: the replicas would lose theirs too, and one of them may be the leader's intended primary.
     */
    Future<Outcome> yieldSlots(Validity validity) {
        return runIfStillSafe(
                        validity, () -> step(nodeState -> !nodeState.slots().isEmpty(), this::removeSlots))
                .compose(slots -> slots.result() == Result.DONE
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
                    ? refused("the node has replicas, which would lose their keys too")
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

    /** Runs a step if the node is a primary that needs it. A replica has already yielded. */
    private Future<Outcome> step(
            Predicate<ReportedNodeState> needed, Function<ReportedNodeState, Future<Outcome>> work) {
        Optional<ReportedNodeState> nodeState = node.view();
        if (nodeState.isEmpty()) {
            return Future.succeededFuture(Outcome.failed(node.unusableMessage()));
        }
        return nodeState.get().role() == NodeRole.PRIMARY && needed.test(nodeState.get())
                ? work.apply(nodeState.get())
                : Future.succeededFuture(Outcome.DONE_FRESH);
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
            return Outcome.DONE_FRESH;
        }
        return replyOutcome.text().isEmpty()
                ? Outcome.failedFresh("the node still " + remainder + " afterwards")
                : replyOutcome.markFresh();
    }

    /**
     * Removes the node from its cluster. A primary with keys is left unchanged, because it may hold the only copy of that
     * data.
     *
     * <p>A primary that finds keys at its start claims their slots, and members that still know it accept the claim if its config epoch is
     * higher. The owner then deletes its keys. A node whose files could not be emptied therefore loses its ID and its epoch too.
     */
    Future<Outcome> retire() {
        return node.refresh().compose(read -> {
            Optional<ReportedNodeState> nodeState = node.view();
            if (nodeState.isEmpty()) {
                return refused(node.unusableMessage());
            }
            if (isAlone(nodeState.get())) {
                return erase(nodeState.get().configEpoch() > 0);
            }
            boolean primary = nodeState.get().role() == NodeRole.PRIMARY;
            if (primary && !nodeState.get().slots().isEmpty()) {
                return refused(
                        "the node owns slots " + nodeState.get().slots().abbreviated()
                                + (nodeState.get().knownNodes() > 1
                                        ? ""
                                        : ", because it has loaded keys from its old files; stop it and delete its data files"));
            }
            if (primary && nodeState.get().keys() > 0) {
                return refused(Erasure.holdsKeysMessage(nodeState.get()));
            }
            return reset();
        });
    }

    private Future<Outcome> reset() {
        return node.runAndRefresh(List.of(RedisRequest.of("CLUSTER", "RESET", "SOFT")))
                .compose(replies -> node.is(EraseCommands::isAlone)
                        ? erase(true)
                        : Future.succeededFuture(Outcome.ofReplies(replies).markFresh()));
    }

    /**
     * Erases the node's functions and persisted data, because {@code CLUSTER RESET} clears only its memory. As the
     * primary of another shard, the node would otherwise append to its old AOF or start from its old RDB, which would
     * bring back deleted keys and old values.
     *
     * @param mayWinSlots whether members may know the node, or its epoch may exceed theirs
     */
    private Future<Outcome> erase(boolean mayWinSlots) {
        return unfenced.run(Erasure.COMMANDS)
                .map(Erasure::outcome)
                .compose(outcome -> outcome.result() == Result.DONE || !mayWinSlots
                        ? Future.succeededFuture(outcome)
                        : node.runAndRefresh(List.of(RedisRequest.of("CLUSTER", "RESET", "HARD")))
                                .map(outcome));
    }

    private static boolean isAlone(ReportedNodeState nodeState) {
        return nodeState.role() == NodeRole.PRIMARY
                && nodeState.slots().isEmpty()
                && nodeState.keys() == 0
                && nodeState.knownNodes() <= 1;
    }

    private static Future<Outcome> refused(String reason) {
        return Future.succeededFuture(Outcome.failedFresh(reason));
    }
}
