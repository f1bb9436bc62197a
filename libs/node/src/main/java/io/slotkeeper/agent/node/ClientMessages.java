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

    /** Loads the client's table of several hundred commands now, so that loading it does not delay heartbeats later. */
    static void load() {
        Objects.requireNonNull(Command.HELLO);
    }

    /** Sends one command. A server error is returned as a reply; the future fails only if the connection fails. */
    static Future<NodeReply> exchange(RedisConnection connection, RedisRequest request) {
        // Avoid the client's predefined commands: they check the arity, and the error message for a mismatch contains
        // the arguments.
        var converted = io.vertx.redis.client.Request.cmd(Command.create(request.toString()));
        request.arguments().forEach(converted::arg);
        return connection
                .send(converted)
                .map(ClientMessages::reply)
                .recover(failure -> failure instanceof Response error && isFromServer(error)
                        ? Future.succeededFuture(reply(error))
                        : Future.failedFuture(failure));
    }

    /**
     * Returns whether the server sent the error. The client uses the same type for a closed connection and a malformed
     * reply.
     */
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
