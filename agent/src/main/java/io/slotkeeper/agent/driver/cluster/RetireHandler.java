package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.driver.Erasure;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Removes the node from its cluster. A primary with keys is left unchanged, because it may hold the only copy of that
 * data.
 *
 * <p>A primary that finds keys at its start claims their slots, and members that still know it accept the claim if its config epoch is
 * higher. The owner then deletes its keys. A node whose files could not be emptied therefore loses its ID and its epoch too.
 */
final class RetireHandler implements CommandHandler<AgentCommand.Retire> {

    private final NodeWatch node;
    private final NodeCommands unfenced;

    RetireHandler(NodeWatch node, NodeCommands unfenced) {
        this.node = node;
        this.unfenced = unfenced;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Retire command, Validity validity) {
        return node.refresh().compose(read -> {
            Optional<ReportedNodeState> nodeState = node.view();
            if (nodeState.isEmpty()) {
                return refused(
                        "the node cannot be used: " + node.state().problem().text());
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
                return refused(
                        "the node is a primary and holds " + nodeState.get().keys()
                                + " keys; inspect them, and delete them with FLUSHALL if they are not needed"
                                + (nodeState.get().fenced() ? ", after CONFIG SET min-replicas-to-write 0" : ""));
            }
            return reset();
        });
    }

    private Future<Outcome> reset() {
        return node.runAndRefresh(List.of(RedisRequest.of("CLUSTER", "RESET", "SOFT")))
                .compose(replies -> node.is(RetireHandler::isAlone)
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
        return Future.succeededFuture(Outcome.failed(reason).markFresh());
    }
}
