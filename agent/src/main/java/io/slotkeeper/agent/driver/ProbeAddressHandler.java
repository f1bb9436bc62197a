package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.TimerRequests;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.Presence;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Checks which server replies at another node's address, and whether that server accepts writes. */
public final class ProbeAddressHandler implements CommandHandler<AgentCommand.ProbeNode> {
    private static final List<RedisRequest> WRITE_STATE = List.of(
            RedisRequest.INFO_REPLICATION, RedisRequest.configGet(FenceValue.SETTING), TimerRequests.STATISTICS);

    private final PeerConnections peers;
    private final Function<AgentCommand.ProbeNode, Future<Presence>> identify;

    /** Creates the handler. The future that {@code identify} returns must never fail. */
    public ProbeAddressHandler(PeerConnections peers, Function<AgentCommand.ProbeNode, Future<Presence>> identify) {
        this.peers = peers;
        this.identify = identify;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.ProbeNode command, Validity validity) {
        return identify.apply(command)
                .compose(found -> readWriteState(command.node(), found).map(writes -> {
                    Map<String, Long> stats =
                            new HashMap<>(writes.map(ObservedWrites::toStats).orElse(Map.of()));
                    stats.put(Presence.STAT, found.number());
                    return outcome(command.node(), found).withStats(stats).markFresh();
                }));
    }

    private Future<Optional<ObservedWrites>> readWriteState(Endpoint node, Presence found) {
        if (found == Presence.NO_REPLY || found == Presence.OTHER_SERVER) {
            return Future.succeededFuture(Optional.empty());
        }
        return peers.run(RedisAddress.tcp(node.host(), node.port()), WRITE_STATE)
                .map(ProbeAddressHandler::writeState)
                .otherwise(Optional.empty());
    }

    private static Optional<ObservedWrites> writeState(List<NodeReply> replies) {
        if (replies.stream().anyMatch(NodeReply::isError)) {
            return Optional.empty();
        }
        InfoReply replication = replies.get(0).info();
        boolean fenced = FenceValue.isFence(replies.get(1).fields().getOrDefault(FenceValue.SETTING, ""));
        return Optional.of(new ObservedWrites(
                        fenced || replication.isParked(),
                        TimerRequests.expiredIn(replies.get(2)) != 0,
                        replication.responsiveReplicas()))
                .filter(writes -> replication.isPrimary() || replication.isParked());
    }

    private static Outcome outcome(Endpoint node, Presence found) {
        String address = node.host() + ":" + node.port();
        return switch (found) {
            case EXPECTED_NODE, UNIDENTIFIED -> Outcome.DONE;
            case OTHER_SERVER -> Outcome.failed("another server answers at " + address);
            case NO_REPLY -> Outcome.failed(address + " does not answer");
        };
    }
}
