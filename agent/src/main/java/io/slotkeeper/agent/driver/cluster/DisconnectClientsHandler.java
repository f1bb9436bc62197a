package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Permit;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.node.ServingNode;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the ordinary client connections of a former primary. The connections that work on a replica stay open:
 * replication, subscribers, {@code READONLY}, {@code MONITOR} and those of Slotkeeper itself.
 */
final class DisconnectClientsHandler implements CommandHandler<AgentCommand.DisconnectClients> {
    private static final Logger LOG = LoggerFactory.getLogger(DisconnectClientsHandler.class);
    private static final Request LIST_CLIENTS = NodeRequests.of("CLIENT", "LIST", "TYPE", "normal");

    /** The server scans all its clients for each {@code CLIENT KILL}, so a longer pipeline would delay heartbeats. */
    private static final int BATCH_SIZE = 100;

    private final WatchedNode node;
    private final ServingNode serving;

    DisconnectClientsHandler(WatchedNode node) {
        this.node = node;
        this.serving = new ServingNode(node);
    }

    @Override
    public Future<Outcome> handle(AgentCommand.DisconnectClients command, Permit permit) {
        return node.refresh()
                .compose(read -> serving.run(LIST_CLIENTS))
                .compose(list -> list.isError() ? notAllowed(list) : close(ordinaryClients(list.text())));
    }

    /** Returns the IDs of the connections to close, from the reply to {@code CLIENT LIST TYPE normal}. */
    private static List<String> ordinaryClients(String list) {
        return list.lines()
                .filter(line -> !field(line, "name").startsWith(NodeRequests.CONNECTION_NAME_PREFIX))
                .filter(line -> field(line, "flags").chars().noneMatch(flag -> flag == 'r' || flag == 'O'))
                .map(line -> field(line, "id"))
                .toList();
    }

    private static String field(String line, String name) {
        return Arrays.stream(line.split(" ", -1))
                .filter(field -> field.startsWith(name + "="))
                .map(field -> field.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    /** Checks the role before each batch, because the node may be promoted again at any time. */
    private Future<Outcome> close(List<String> ids) {
        if (node.state()
                .nodeState()
                .filter(nodeState -> nodeState.role() == NodeRole.REPLICA
                        || nodeState.slots().isEmpty())
                .isEmpty()) {
            return Future.succeededFuture(Outcome.failed("the node may be serving as a primary"));
        }
        if (ids.isEmpty()) {
            return Future.succeededFuture(Outcome.DONE);
        }
        int count = Math.min(BATCH_SIZE, ids.size());
        List<Request> kills = ids.subList(0, count).stream()
                .map(id -> NodeRequests.of("CLIENT", "KILL", "ID", id, "SKIPME", "yes"))
                .toList();
        return serving.run(kills).compose(replies -> {
            Optional<NodeReply> refusal =
                    replies.stream().filter(NodeReply::isError).findFirst();
            return refusal.isPresent() ? notAllowed(refusal.get()) : close(ids.subList(count, ids.size()));
        });
    }

    /** Gives up, because the server would refuse a retry too. */
    private static Future<Outcome> notAllowed(NodeReply refusal) {
        LOG.warn(
                "Cannot disconnect the clients of this former primary, so Sentinel clients may keep getting MOVED."
                        + " Allow the agent's user to run CLIENT LIST and CLIENT KILL. The server replied: {}",
                refusal.error());
        return Future.succeededFuture(Outcome.DONE);
    }
}
