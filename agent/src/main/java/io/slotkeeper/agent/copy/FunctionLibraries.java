package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSockets;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.connection.TimeLimit;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.regex.Pattern;

/**
 * Copies the function libraries that clients have loaded from the source of a migration to its target. Libraries belong
 * to no slot, so migrating slots does not transfer them. A new shard has no libraries, but clients must be able to call
 * their functions there.
 *
 * <p>Libraries that the target already has stay unchanged. The library in which Slotkeeper records the source's
 * replication history is not copied, because it does not describe the target's data.
 */
public final class FunctionLibraries {
    private static final String CONNECTION_NAME = "slotkeeper-functions";
    private static final String CODE_FIELD = "library_code";
    private static final Pattern ALREADY_EXISTS = Pattern.compile("-ERR Library '\\w+' already exists");

    private FunctionLibraries() {}

    /** Copies the libraries over a new connection to the target. */
    public static Future<Void> copyToTarget(Vertx vertx, AgentOptions options, NodeCommands node, Endpoint target) {
        NodeSockets sockets = new NodeSockets(vertx, options.tls());
        Future<Void> copied = sockets.connect(RedisAddress.tcp(target.host(), target.port()))
                .compose(socket -> RawCommands.logInToTarget(socket, options.credentials(), CONNECTION_NAME)
                        .compose(in -> copyToTarget(node, socket)));
        // An unreachable target never replies, so a timeout is needed.
        return TimeLimit.within(vertx, options.timing().answerTimeout().toMillis(), copied)
                .eventually(sockets::close);
    }

    /**
     * Copies the libraries over a connection that is already logged in. Each library is loaded separately, because the
     * target refuses those that it already has. Any other error fails the future.
     */
    static Future<Void> copyToTarget(NodeCommands node, NetSocket target) {
        return node.run(RedisRequest.of("FUNCTION", "LIST", "WITHCODE")).compose(libraries -> {
            if (CommandRefusal.isIn(libraries.error())) {
                return requireNoLibraries(node, libraries);
            }
            RespWriter out = new RespWriter();
            for (int i = 0; i < libraries.size(); i++) {
                NodeReply library = libraries.element(i);
                if (!library.fields().getOrDefault("library_name", "").equals(HistoryMarker.LIBRARY)) {
                    appendLoad(library, out);
                }
            }
            return out.isEmpty()
                    ? Future.succeededFuture()
                    : RawCommands.sendAndReadAll(target, out).compose(FunctionLibraries::requireLoaded);
        });
    }

    private static Future<Void> requireNoLibraries(NodeCommands node, NodeReply refusal) {
        return node.run(RedisRequest.INFO_MEMORY)
                .compose(info -> info.info().number("number_of_libraries", 0) == 0
                        ? Future.succeededFuture()
                        : Future.failedFuture(SourceErrors.describe("list its functions", refusal.error())));
    }

    private static Future<Void> requireLoaded(String replies) {
        return replies.lines()
                .filter(line ->
                        line.startsWith("-") && !ALREADY_EXISTS.matcher(line).matches())
                .findFirst()
                .map(refusal -> Future.<Void>failedFuture(TargetErrors.describeLibraryError(refusal.substring(1))))
                .orElse(Future.succeededFuture());
    }

    /**
     * Appends {@code FUNCTION LOAD} for one entry of {@code FUNCTION LIST}, which is a flat list of field names and
     * values.
     */
    private static void appendLoad(NodeReply library, RespWriter out) {
        for (int i = 0; i + 1 < library.size(); i += 2) {
            if (library.element(i).text().equals(CODE_FIELD)) {
                byte[] code = library.element(i + 1).bytes();
                out.command(RespWriter.bytes("FUNCTION"), RespWriter.bytes("LOAD"), code);
            }
        }
    }
}
