package io.slotkeeper.agent.node;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.bus.connection.TimeLimit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.ProtocolVersion;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A Vert.x Redis Client connection to the agent's node, for users, settings, functions and statistics. The connection
 * is opened on demand. The commands of one call share one connection and are never resent, so a server restart fails
 * the call. Runs on the agent's event loop.
 *
 * <p>The client gets no credentials, so that no URI or option can reveal them. This class sends {@code AUTH} itself,
 * with the current password.
 */
public final class ClientConnection implements NodeCommands {
    /** Several times the number of managed users, settings and functions. */
    private static final int MAX_PENDING_COMMANDS = 4096;

    private final Vertx vertx;
    private final NodeOptions options;
    private final RedisOptions clientOptions;
    private Optional<Session> session = Optional.empty();

    /** Creates the instance without connecting. */
    public ClientConnection(Vertx vertx, NodeOptions options) {
        this.vertx = vertx;
        this.options = options;
        // Use HELLO 2 as the handshake. The alternative, PING, fails while the server is busy or its default user has
        // no permissions.
        this.clientOptions = new RedisOptions()
                .setPreferredProtocolVersion(ProtocolVersion.RESP2)
                .setMaxWaitingHandlers(MAX_PENDING_COMMANDS)
                .setMaxPoolSize(1)
                .setPoolCleanerInterval(-1);
        // Load the client's table of several hundred commands now, so that loading it does not delay heartbeats later.
        Objects.requireNonNull(Command.HELLO);
    }

    @Override
    public Future<List<NodeReply>> run(List<RedisRequest> requests) {
        if (session.isEmpty() || session.get().closed) {
            session = Optional.of(new Session());
        }
        Session current = session.get();
        // After a timeout the connection attempt continues, and the next caller can use it.
        return TimeLimit.within(vertx, options.timing().connectTimeout().toMillis(), current.ready)
                .recover(failure -> Future.failedFuture(NodeLostException.unconnected(options.redis(), failure)))
                .compose(connection -> current.send(connection, requests));
    }

    /** Closes the connection. The next call opens a new one. */
    public void close() {
        session.ifPresent(Session::close);
    }

    private boolean isEncrypted() {
        return options.tls().isPresent() && !options.redis().isUnix();
    }

    /** Returns the URI for the client, without credentials. It has the IP address, because the client would look a name up on the event loop. */
    private Future<String> endpoint() {
        RedisAddress address = options.redis();
        return address.isUnix()
                ? uri("unix", "", -1, address.path())
                : HostNames.SYSTEM
                        .addressOf(vertx, address.host())
                        .compose(ip -> uri(isEncrypted() ? "rediss" : "redis", ip, address.port(), null));
    }

    private static Future<String> uri(String scheme, String host, int port, String path) {
        try {
            URI uri = host.isEmpty()
                    ? new URI(scheme, "", path, null, null)
                    : new URI(scheme, null, host, port, path, null, null);
            return Future.succeededFuture(uri.toString());
        } catch (URISyntaxException e) {
            return Future.failedFuture(e);
        }
    }

    private Redis newClient(String endpoint) {
        NetClientOptions net = new NetClientOptions().setTcpNoDelay(true).setConnectTimeout((int)
                options.timing().connectTimeout().toMillis());
        return Redis.createClient(
                vertx,
                new RedisOptions(clientOptions)
                        .setConnectionString(endpoint)
                        .setNetClientOptions(
                                isEncrypted() ? options.tls().orElseThrow().secure(net) : net));
    }

    /** One connection. Each session has its own client, because a client reads the certificates only once. */
    private final class Session {
        final Future<RedisConnection> ready;
        boolean closed;
        private Optional<Redis> client = Optional.empty();
        private boolean loginRefused;

        Session() {
            Future<RedisConnection> opened = endpoint().compose(this::connect).compose(connection -> {
                connection.endHandler(end -> abandon()).exceptionHandler(failure -> abandon());
                return logIn(connection)
                        .compose(loggedIn -> exchange(connection, RedisRequest.SET_NAME))
                        .map(connection);
            });
            ready = TimeLimit.within(vertx, options.timing().answerTimeout().toMillis(), opened)
                    .onFailure(failure -> close());
        }

        private Future<RedisConnection> connect(String endpoint) {
            if (closed) {
                return Future.failedFuture("the connection was closed while its address was being resolved");
            }
            client = Optional.of(newClient(endpoint));
            return client.get().connect();
        }

        private Future<?> logIn(RedisConnection connection) {
            return RedisRequest.login(options.credentials())
                    .map(login ->
                            exchange(connection, login).onSuccess(reply -> loginRefused = reply.isError("WRONGPASS")))
                    .orElse(Future.succeededFuture());
        }

        /** Sends the requests individually, because the client's batch API discards all replies if one is an error. */
        Future<List<NodeReply>> send(RedisConnection connection, List<RedisRequest> requests) {
            if (loginRefused) {
                // Retry the login: the server may accept the password by now, or the agent may have a new password.
                logIn(connection);
            }
            List<Future<NodeReply>> replies = requests.stream()
                    .map(request -> exchange(connection, request))
                    .toList();
            return TimeLimit.within(vertx, NodeWatch.LARGEST_VALUE_MILLIS, Future.all(replies))
                    .map(all -> all.<NodeReply>list())
                    .recover(failure -> {
                        abandon();
                        return Future.failedFuture(NodeLostException.broken(options.redis(), failure));
                    });
        }

        /** Closes the client after a short delay. If the server has died, reporting that has priority. */
        private void abandon() {
            if (!closed) {
                closed = true;
                vertx.setTimer(ReconnectingConnection.FAILOVER_MILLIS, timerId -> close());
            }
        }

        void close() {
            closed = true;
            client.ifPresent(Redis::close);
            client = Optional.empty();
        }
    }

    /** Sends one command. A server error is returned as a reply; the future fails only if the connection fails. */
    private Future<NodeReply> exchange(RedisConnection connection, RedisRequest request) {
        String command = request.toString();
        // The client encodes a command name as ISO 8859-1.
        String name =
                new String(options.renamed().of(command).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        // Avoid the client's predefined commands: they check the arity, and the error message for a mismatch contains
        // the arguments.
        var converted = io.vertx.redis.client.Request.cmd(Command.create(name));
        request.arguments().forEach(converted::arg);
        return connection
                .send(converted)
                .map(ClientConnection::reply)
                .recover(failure -> failure instanceof Response error && isFromServer(error)
                        ? Future.succeededFuture(NodeReply.error(
                                options.renamed().redact(command, reply(error).error())))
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
