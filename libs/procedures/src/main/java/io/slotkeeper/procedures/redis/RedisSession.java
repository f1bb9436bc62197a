package io.slotkeeper.procedures.redis;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.resp.RespClient;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A blocking Redis client with one connection per node. The next call reopens a failed connection. Not thread-safe. */
public final class RedisSession implements AutoCloseable {
    private final RedisAccess access;
    private final int timeoutMillis;
    private final Map<NodeAddress, RespClient> connections = new HashMap<>();

    /**
     * Creates a session.
     *
     * @param timeout the timeout for connecting, and for each reply
     */
    public RedisSession(RedisAccess access, Duration timeout) {
        this.access = access;
        this.timeoutMillis = (int) timeout.toMillis();
    }

    /**
     * Sends a command.
     *
     * @return the reply as text; empty for nil
     * @throws RedisCallException for an error reply, a lost connection or a timeout
     */
    public String call(NodeAddress node, String... command) {
        return pipeline(node, List.of(List.of(command))).get(0);
    }

    /** Sends several commands at once. It throws if any of them fails. */
    public List<String> pipeline(NodeAddress node, List<List<String>> commands) {
        try {
            return connection(node).pipeline(commands).stream()
                    .map(RedisSession::text)
                    .toList();
        } catch (IOException e) {
            disconnect(node);
            String message =
                    e instanceof SocketTimeoutException ? "no reply within " + timeoutMillis + " ms" : e.getMessage();
            throw new RedisCallException(RedisCallException.CONNECTION, message, e);
        }
    }

    private RespClient connection(NodeAddress node) throws IOException {
        if (!connections.containsKey(node)) {
            RespClient client = RespClient.connect(node.host(), node.port(), timeoutMillis, Optional.empty());
            connections.put(node, client);
            logIn(client, access).ifPresent(refusal -> {
                disconnect(node);
                throw new RedisCallException(refusal.errorCode(), refusal.text(), null);
            });
        }
        return connections.get(node);
    }

    private void disconnect(NodeAddress node) {
        Optional.ofNullable(connections.remove(node)).ifPresent(RespClient::close);
    }

    private static String text(ServerReply reply) {
        if (reply.isError()) {
            throw new RedisCallException(reply.errorCode(), reply.text(), null);
        }
        return reply.text();
    }

    /** Logs in if there is a password, and returns the reply if it refuses the password. */
    public static Optional<ServerReply> logIn(RespClient client, RedisAccess login) throws IOException {
        if (login.password().isEmpty()) {
            return Optional.empty();
        }
        // Other errors mean that no password is needed, or recur in the command. They may quote the password.
        return Optional.of(client.login(login.user(), login.password().get()))
                .filter(reply -> reply.errorCode().equals("WRONGPASS"));
    }

    @Override
    public void close() {
        connections.values().forEach(RespClient::close);
    }
}
