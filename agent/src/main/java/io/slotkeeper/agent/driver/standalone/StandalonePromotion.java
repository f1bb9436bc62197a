package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.Promotion;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.CommandChecks;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Sends {@code REPLICAOF NO ONE} and the probe that verifies it as one pipeline.
 */
record StandalonePromotion(WatchedNode node, Supplier<InfoReply> replication) implements Promotion {
    static final RedisRequest STOP_REPLICATING = RedisRequest.of("REPLICAOF", "NO", "ONE");

    @Override
    public Future<Optional<String>> prepare(AgentCommand.Promote command) {
        return (node.isViewFresh() ? Future.<Void>succeededFuture() : node.refresh()).map(Optional.<String>empty());
    }

    @Override
    public Optional<String> obstacle(AgentCommand.Promote command) {
        return CommandChecks.checkStandalonePromotion(
                command, node.freshView(), replication.get().resumed());
    }

    @Override
    public Future<Outcome> execute(
            AgentCommand.Promote command,
            UnaryOperator<Future<List<NodeReply>>> tracker,
            BooleanSupplier stillAllowed) {
        // A restarted server stays parked until its data is verified.
        if (node.freshView().filter(state -> state.role() == NodeRole.PRIMARY).isPresent()) {
            return node.refresh().map(read -> verify("").markFresh());
        }
        boolean marks = node.is(nodeState -> nodeState.role() == NodeRole.REPLICA && nodeState.fullSyncBlocked());
        List<RedisRequest> requests =
                marks ? List.of(RedisRequest.MARK_AS_ELECTED, STOP_REPLICATING) : List.of(STOP_REPLICATING);
        return tracker.apply(node.runAndRefresh(requests))
                .map(replies -> verify(replies.getLast().error()).markFresh());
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
