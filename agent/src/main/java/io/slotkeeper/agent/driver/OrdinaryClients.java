package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a node's ordinary client connections. The connections that work on a replica stay open: replication,
 * subscribers, {@code READONLY}, {@code MONITOR} and those of Slotkeeper itself.
 */
public final class OrdinaryClients {
    private static final RedisRequest LIST_CLIENTS = RedisRequest.of("CLIENT", "LIST", "TYPE", "normal");
    /** The server scans all its clients for each {@code CLIENT KILL}, so a longer pipeline would delay heartbeats. */
    private static final int BATCH_SIZE = 100;

    private static final Logger LOG = LoggerFactory.getLogger(OrdinaryClients.class);

    /**
     * The result of closing the connections.
     *
     * @param interrupted whether the condition stopped being true first
     * @param refusal the server's error; empty if it accepted all commands
     */
    public record Result(boolean interrupted, String refusal) {}

    private OrdinaryClients() {}

    /** Closes the connections. Checks the condition before each batch, because the node may serve again at any time. */
    public static Future<Result> closeWhile(NodeCommands node, BooleanSupplier condition) {
        return node.serving()
                .run(LIST_CLIENTS)
                .compose(list ->
                        list.isError() ? refused(list.error()) : close(node, ordinaryClients(list.text()), condition));
    }

    /** Returns the IDs of the connections to close, from the reply to {@code CLIENT LIST TYPE normal}. */
    private static List<String> ordinaryClients(String list) {
        return list.lines()
                .filter(line -> !field(line, "name").startsWith(RedisRequest.CONNECTION_NAME_PREFIX))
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

    private static Future<Result> close(NodeCommands node, List<String> ids, BooleanSupplier condition) {
        boolean interrupted = !condition.getAsBoolean();
        if (interrupted || ids.isEmpty()) {
            return Future.succeededFuture(new Result(interrupted, ""));
        }
        int count = Math.min(BATCH_SIZE, ids.size());
        List<RedisRequest> kills = ids.subList(0, count).stream()
                .map(id -> RedisRequest.of("CLIENT", "KILL", "ID", id, "SKIPME", "yes"))
                .toList();
        return node.serving()
                .run(kills)
                .compose(replies -> NodeReply.firstError(replies)
                        .map(OrdinaryClients::refused)
                        .orElseGet(() -> close(node, ids.subList(count, ids.size()), condition)));
    }

    private static Future<Result> refused(String error) {
        return Future.succeededFuture(new Result(false, error));
    }

    /** Closes the ordinary client connections of a former primary. */
    public static Future<Outcome> disconnectIfDemoted(WatchedNode node) {
        return node.refresh()
                .compose(read -> closeWhile(node, () -> isDemoted(node)))
                .compose(result -> closeSubscribers(node).map(result))
                .map(OrdinaryClients::outcome);
    }

    /**
     * A standalone primary closes its subscribers when it is demoted, but a quick one is back before the successor is
     * published. A refusal is not reported here, because the ordinary clients have met the same one.
     */
    private static Future<Void> closeSubscribers(WatchedNode node) {
        return isDemoted(node) && node.is(ReportedNodeState::isStandalone)
                ? node.run(RedisRequest.of("CLIENT", "KILL", "TYPE", "pubsub", "SKIPME", "yes"))
                        .mapEmpty()
                : Future.succeededFuture();
    }

    /** A standalone primary always reports all slots, so for it the fence shows that it does not serve. */
    private static boolean isDemoted(WatchedNode node) {
        return node.is(nodeState -> nodeState.role() == NodeRole.REPLICA
                || nodeState.slots().isEmpty()
                || (nodeState.isStandalone() && nodeState.fenced()));
    }

    /** Gives up after a refusal, because the server would refuse a retry too. */
    private static Outcome outcome(Result result) {
        if (!result.refusal().isEmpty()) {
            LOG.warn(
                    "Cannot disconnect the clients of this former primary, so Sentinel clients may keep getting errors."
                            + " Allow the agent's user to run CLIENT LIST and CLIENT KILL. The server replied: {}",
                    result.refusal());
        }
        return result.interrupted() ? Outcome.failed("the node may be serving as a primary") : Outcome.DONE;
    }
}
