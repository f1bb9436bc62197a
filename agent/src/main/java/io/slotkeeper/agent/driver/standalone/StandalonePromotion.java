package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.PendingTakeovers;
import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Sends {@code REPLICAOF NO ONE} and the probe that verifies it as one pipeline. A replica that restarts also becomes a
 * primary, with whatever its disk holds, so the role alone does not prove a promotion.
 */
final class StandalonePromotion implements Promotion {
    static final Request STOP_REPLICATING = NodeRequests.of("REPLICAOF", "NO", "ONE");

    private final WatchedNode node;
    private final Supplier<InfoReply> replication;

    StandalonePromotion(WatchedNode node, Supplier<InfoReply> replication) {
        this.node = node;
        this.replication = replication;
    }

    @Override
    public Future<Optional<String>> prepare(AgentCommand.Promote command) {
        return (node.isViewFresh() ? Future.<Void>succeededFuture() : node.refresh()).map(Optional.<String>empty());
    }

    @Override
    public Optional<String> obstacle(AgentCommand.Promote command) {
        Optional<ReportedNodeState> nodeState = node.state().nodeState().filter(known -> node.isViewFresh());
        if (nodeState.isEmpty()) {
            return Optional.of("the node is not serving commands: BUSY or LOADING");
        }
        if (nodeState.get().isUnverified() && !nodeState.get().runId().equals(command.fencedRunId())) {
            return Optional.of("the node is a primary only because it has restarted, and its data is not verified");
        }
        return nodeState.get().role() == NodeRole.PRIMARY && !continuesExpectedHistory(command)
                ? Optional.of("the node became a primary before it had reached offset " + command.minOffset()
                        + " of replication ID " + command.expectedData())
                : Optional.empty();
    }

    /** Returns whether a node that is already a primary had received what a switchover requires. */
    private boolean continuesExpectedHistory(AgentCommand.Promote command) {
        ResumePoint fork = replication.get().resumed();
        return command.minOffset() <= 0
                || command.expectedData().isEmpty()
                || (fork.replicationId().equals(command.expectedData()) && fork.offset() > command.minOffset());
    }

    @Override
    public Future<Outcome> execute(
            AgentCommand.Promote command, PendingTakeovers takeovers, BooleanSupplier stillAllowed) {
        boolean marks = node.state()
                .nodeState()
                .filter(nodeState -> nodeState.role() == NodeRole.REPLICA && nodeState.fullSyncBlocked())
                .isPresent();
        List<Request> requests =
                marks ? List.of(NodeRequests.MARK_AS_ELECTED, STOP_REPLICATING) : List.of(STOP_REPLICATING);
        return takeovers
                .track(node.runAndRefresh(requests), node)
                .map(replies -> verify(replies.get(replies.size() - 1).error()).markFresh());
    }

    private Outcome verify(String error) {
        if (!node.isViewFresh()) {
            return Outcome.unknown("the node replied to REPLICAOF NO ONE but did not report its resulting state");
        }
        return replication.get().isPrimary()
                ? Outcome.DONE
                : Outcome.failed("the node was not promoted: " + (error.isEmpty() ? "it is not a primary" : error));
    }
}
