package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Converts between the agent's requests and replies and those of the Vert.x Redis Client. Stateless. */
final class ClientMessages {
    private ClientMessages() {}

    /** Initializes the client's table of several hundred commands, so that this does not delay heartbeats later. */
    static void load() {
        Objects.requireNonNull(Command.HELLO);
    }

    /** Sends one command. An error of the server is a reply; the future fails only if the connection does. */
    static Future<NodeReply> exchange(RedisConnection connection, Request request) {
        // A command from the client's table has an arity, and the message for a mismatch contains the arguments.
        var converted = io.vertx.redis.client.Request.cmd(Command.create(request.toString()));
        request.arguments().forEach(converted::arg);
        return connection
                .send(converted)
                .map(ClientMessages::reply)
                .recover(failure -> failure instanceof Response error && isFromServer(error)
                        ? Future.succeededFuture(reply(error))
                        : Future.failedFuture(failure));
    }

    /** The client reports a closed connection and a malformed reply with the type that it also uses for errors of the server. */
    private static boolean isFromServer(Response error) {
        String text = error.toString();
        return !text.equals("CONNECTION_CLOSED") && !text.startsWith("ILLEGAL_STATE");
    }

    private static NodeReply reply(Response response) {
        if (response == null) {
            return NodeReply.NIL;
        }
        if (response.type() == ResponseType.MULTI) {
            List<NodeReply> elements = new ArrayList<>();
            for (int i = 0; i < response.size(); i++) {
                elements.add(reply(response.get(i)));
            }
            return NodeReply.of(elements);
        }
        if (response.type() == ResponseType.BULK) {
            return NodeReply.of(response.toBytes());
        }
        // The client decodes a line as ISO 8859-1.
        byte[] line = response.toString().getBytes(StandardCharsets.ISO_8859_1);
        return response.type() == ResponseType.ERROR
                ? NodeReply.error(new String(line, StandardCharsets.UTF_8))
                : NodeReply.of(line);
    }
}
