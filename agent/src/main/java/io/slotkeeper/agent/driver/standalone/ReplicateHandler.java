package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.ClientPause;
import io.slotkeeper.agent.driver.ShardAddresses;
import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.NodeReply;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the node a replica. The clients of a former primary are disconnected while its writes are still paused, so that
 * they look up the new primary instead of getting {@code READONLY}. The agent's other connections close too, and reopen
 * on demand. The pause ends only once the node is a replica.
 */
final class ReplicateHandler implements CommandHandler<AgentCommand.Replicate> {
    static final List<RedisRequest> DISCONNECT_CLIENTS = List.of(
            RedisRequest.of("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes"),
            RedisRequest.of("CLIENT", "KILL", "TYPE", "pubsub", "SKIPME", "yes"));

    private static final Logger LOG = LoggerFactory.getLogger(ReplicateHandler.class);

    private final Vertx vertx;
    private final ShardAddresses addresses;
    private final WatchedNode node;
    private final ClientPause pause;

    ReplicateHandler(Vertx vertx, WatchedNode node, ClientPause pause, ShardAddresses addresses) {
        this.vertx = vertx;
        this.addresses = addresses;
        this.node = node;
        this.pause = pause;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Replicate command, Validity validity) {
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
            replies.stream()
                    .filter(NodeReply::isError)
                    .findFirst()
                    .ifPresent(refusal -> LOG.warn(
                            "Cannot disconnect the clients of this former primary, so they may keep getting READONLY."
                                    + " Allow the agent's user to run CLIENT KILL. The server replied: {}",
                            refusal.error()));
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
}
