package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.Erasure;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Removes the node from its group and empties it. A primary with keys is left unchanged, because it may hold the only
 * copy of that data. The emptied node is fenced, because it would otherwise accept the writes of misdirected clients.
 */
final class DetachHandler implements CommandHandler<AgentCommand.Retire> {
    private final WatchedNode node;
    private final Supplier<InfoReply> replication;
    private final Supplier<List<RedisRequest>> fence;

    DetachHandler(WatchedNode node, Supplier<InfoReply> replication, Supplier<List<RedisRequest>> fence) {
        this.node = node;
        this.replication = replication;
        this.fence = fence;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Retire command, Validity validity) {
        return node.refresh()
                .compose(read -> obstacle()
                        .map(reason ->
                                Future.succeededFuture(Outcome.failed(reason).markFresh()))
                        .orElseGet(this::detach));
    }

    private Optional<String> obstacle() {
        Optional<ReportedNodeState> nodeState = node.view().filter(known -> node.isViewFresh());
        if (nodeState.isEmpty()) {
            return Optional.of("the node is not serving commands: it is busy, loading or unusable");
        }
        if (nodeState.get().role() == NodeRole.PRIMARY && nodeState.get().keys() > 0) {
            return Optional.of(
                    "the node is a primary and holds " + nodeState.get().keys()
                            + " keys; inspect them, and delete them with FLUSHALL if they are not needed"
                            + (nodeState.get().fenced() ? ", after CONFIG SET min-replicas-to-write 0" : ""));
        }
        return replication.get().hasReplicas()
                ? Optional.of("the node has replicas, which would lose their keys too")
                : Optional.empty();
    }

    /** Uses one pipeline, so that no client writes between the steps. */
    private Future<Outcome> detach() {
        List<RedisRequest> requests = new ArrayList<>(
                List.of(StandalonePromotion.STOP_REPLICATING, RedisRequest.configSet(NodeSettings.MIN_REPLICAS, "0")));
        int first = requests.size();
        requests.addAll(Erasure.COMMANDS);
        requests.addAll(fence.get());
        requests.addAll(ReplicateHandler.DISCONNECT_CLIENTS);
        return node.runAndRefresh(requests)
                .map(replies -> replies.get(0).isError()
                        ? Outcome.ofReplies(replies).markFresh()
                        : Erasure.outcome(replies.subList(first, first + Erasure.COMMANDS.size())));
    }
}
