package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.Erasure;
import io.slotkeeper.agent.driver.ShardAddresses;
import io.slotkeeper.agent.driver.WritePause;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.agent.CommandChecks;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Attaches a server without cluster mode to a primary, and removes it from its group. */
record RoleCommands(Vertx vertx, WatchedNode node, WritePause pause, ShardAddresses addresses) {
    private static final List<RedisRequest> DISCONNECT_CLIENTS = List.of(
            RedisRequest.of("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes"),
            RedisRequest.of("CLIENT", "KILL", "TYPE", "pubsub", "SKIPME", "yes"));

    private static final Logger LOG = LoggerFactory.getLogger(RoleCommands.class);

    /**
     * Makes the node a replica. The clients of a former primary are disconnected while its writes are still paused, so that
     * they look up the new primary instead of getting {@code READONLY}. The agent's other connections close too, and reopen
     * on demand. The pause ends only once the node is a replica.
     */
    Future<Outcome> replicate(AgentCommand.Replicate command, Validity validity) {
        return HostNames.SYSTEM
                .addressOf(vertx, command.primary().host())
                .compose(
                        ip -> checkAndReplicate(command, ip, validity),
                        unknown -> Future.succeededFuture(Outcome.failed(unknown.getMessage())));
    }

    private Future<Outcome> checkAndReplicate(AgentCommand.Replicate command, String ip, Validity validity) {
        return node.refresh().compose(read -> {
            Optional<Outcome> refusal = validity.refusal()
                    .map(Outcome::refused)
                    .or(() -> CommandChecks.checkReplicate(command, node.freshView())
                            .map(Outcome::failed));
            return refusal.isPresent()
                    ? Future.succeededFuture(refusal.get().markFresh())
                    : replicate(command.primary(), ip, validity);
        });
    }

    private Future<Outcome> replicate(Endpoint primary, String ip, Validity validity) {
        addresses.onFollow(new Address(ip, primary.port()), new Address(primary.host(), primary.port()));
        List<RedisRequest> requests = new ArrayList<>();
        requests.add(RedisRequest.of("REPLICAOF", ip, Integer.toString(primary.port())));
        if (node.freshView().orElseThrow().role() == NodeRole.PRIMARY) {
            requests.addAll(DISCONNECT_CLIENTS);
        }
        return node.runAndRefresh(requests).compose(replies -> {
            if (!follows(primary)) {
                return Future.succeededFuture(
                        notFollowing(primary, replies.get(0)).markFresh());
            }
            NodeReply.firstError(replies)
                    .ifPresent(refusal -> LOG.warn(
                            "Cannot disconnect the clients of this former primary, so they may keep getting READONLY."
                                    + " Allow the agent's user to run CLIENT KILL. The server replied: {}",
                            refusal));
            return pause.resume(new AgentCommand.ResumeWrites(false), validity);
        });
    }

    private static Outcome notFollowing(Endpoint primary, NodeReply reply) {
        return reply.isError()
                ? Outcome.failed("the node did not become a replica of " + primary.host() + ":" + primary.port() + ": "
                        + reply.error())
                : Outcome.unknown("the node accepted REPLICAOF but did not report its new primary");
    }

    private boolean follows(Endpoint primary) {
        return node.freshView()
                .flatMap(ReportedNodeState::primary)
                .equals(Optional.of(NodeId.ofAddress(primary.host(), primary.port())));
    }

    /**
     * Removes the node from its group and empties it. A primary with keys is left unchanged, because it may hold the only
     * copy of that data. The emptied node is fenced, because it would otherwise accept the writes of misdirected clients.
     */
    Future<Outcome> retire(Supplier<InfoReply> replication, Supplier<List<RedisRequest>> fence) {
        return node.refresh()
                .compose(read -> obstacle(replication.get())
                        .map(reason -> Future.succeededFuture(Outcome.failedFresh(reason)))
                        .orElseGet(() -> detach(fence.get())));
    }

    private Optional<String> obstacle(InfoReply replication) {
        Optional<ReportedNodeState> nodeState = node.freshView();
        if (nodeState.isEmpty()) {
            return Optional.of("the node is not serving commands: it is busy, loading or unusable");
        }
        if (nodeState.get().role() == NodeRole.PRIMARY && nodeState.get().keys() > 0) {
            return Optional.of(Erasure.holdsKeysMessage(nodeState.get()));
        }
        return replication.hasReplicas()
                ? Optional.of("the node has replicas, which would lose their keys too")
                : Optional.empty();
    }

    /** Uses one pipeline, so that no client writes between the steps. */
    private Future<Outcome> detach(List<RedisRequest> fence) {
        List<RedisRequest> requests = new ArrayList<>(
                List.of(StandalonePromotion.STOP_REPLICATING, RedisRequest.configSet(NodeSettings.MIN_REPLICAS, "0")));
        int first = requests.size();
        requests.addAll(Erasure.COMMANDS);
        requests.addAll(fence);
        requests.addAll(DISCONNECT_CLIENTS);
        return node.runAndRefresh(requests)
                .map(replies -> replies.get(0).isError()
                        ? Outcome.ofReplies(replies).markFresh()
                        : Erasure.outcome(replies.subList(first, first + Erasure.COMMANDS.size())));
    }
}
