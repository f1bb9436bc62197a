package io.slotkeeper.procedures.redis;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.RedisAccess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A blocking Redis client with one connection per node. The next call reopens a failed connection. Not thread-safe. */
public final class RedisSession implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONNECTIONS = 256;

    private final Vertx vertx;
    private final RedisAccess access;
    private final Duration timeout;
    private final Map<NodeAddress, Redis> clients = new HashMap<>();
    private final Map<NodeAddress, Future<RedisConnection>> connections = new HashMap<>();

    /**
     * Creates a session.
     *
     * @param timeout the timeout of each call, including the time to connect
     */
    public RedisSession(RedisAccess access, Duration timeout) {
        VertxOptions options = new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setUseDaemonThread(true);
        options.getFileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
        this.vertx = Vertx.vertx(options);
        this.access = access;
        this.timeout = timeout;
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
        Future<RedisConnection> connecting = connections.computeIfAbsent(node, this::connect);
        try {
            return await(connecting.compose(connection -> send(connection, commands)), timeout);
        } catch (ExecutionException | TimeoutException e) {
            Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
            // The client library reports a connection that the server has closed as if it were an error reply.
            boolean errorReply = cause instanceof Response && !"CONNECTION_CLOSED".equals(cause.getMessage());
            if (!errorReply || !connecting.succeeded()) {
                connections.remove(node).onSuccess(RedisConnection::close);
            }
            String message =
                    Objects.requireNonNullElse(cause.getMessage(), "no reply within " + timeout.toMillis() + " ms");
            throw new RedisCallException(
                    errorReply ? message.split(" ", 2)[0] : RedisCallException.CONNECTION, message, cause);
        }
    }

    /** Sends the commands individually, because {@code batch} replaces the server's error code with ERR. */
    private static Future<List<String>> send(RedisConnection connection, List<List<String>> commands) {
        List<Future<Response>> replies = commands.stream()
                .map(command -> connection.send(request(command)))
                .toList();
        return Future.join(replies)
                .map(all -> replies.stream()
                        .map(reply -> Objects.toString(reply.result(), ""))
                        .toList());
    }

    private static Request request(List<String> command) {
        Request request = Request.cmd(Command.create(command.get(0)));
        command.stream().skip(1).forEach(request::arg);
        return request;
    }

    private Future<RedisConnection> connect(NodeAddress node) {
        // A broken connection fails the caller's command, so the handler has nothing to do.
        return clients.computeIfAbsent(node, this::client)
                .connect()
                .map(connection -> connection.exceptionHandler(failure -> {}));
    }

    private Redis client(NodeAddress node) {
        RedisOptions options = new RedisOptions()
                .setConnectionString(node.uri())
                .setProtocolNegotiation(false)
                .setNetClientOptions(new NetClientOptions().setConnectTimeout((int) timeout.toMillis()))
                // A connection that hangs in its handshake must not use up the pool.
                .setMaxPoolSize(MAX_CONNECTIONS);
        access.user().ifPresent(options::setUser);
        access.password().ifPresent(options::setPassword);
        return Redis.createClient(vertx, options);
    }

    private static <T> T await(Future<T> future, Duration limit) throws ExecutionException, TimeoutException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while waiting for Redis.", e);
        }
    }

    @Override
    public void close() {
        try {
            await(vertx.close(), CLOSE_TIMEOUT);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("the connections to Redis could not be closed", e);
        }
    }
}
