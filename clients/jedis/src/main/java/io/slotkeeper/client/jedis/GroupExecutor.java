package io.slotkeeper.client.jedis;

import io.slotkeeper.client.ErrorReply;
import io.slotkeeper.client.Group;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.executors.CommandExecutor;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * Provides connections to the primary of a group, and executes commands there with the retries of {@link RetryingExecutor}.
 * Each new primary gets a new pool, because a demoted node closes its client connections. Thread-safe.
 */
final class GroupExecutor implements CommandExecutor, ConnectionProvider {
    private final JedisGroupAdapter adapter;
    private final Group group;
    private final Optional<ConfirmingConnection.Settings> confirming;
    private final Consumer<SlotMap> mapListener;
    private final InFlightCommands inFlight;
    private volatile Optional<Primary> primary = Optional.empty();
    private volatile boolean closed;

    private record Primary(Node node, NodePool pool) {}

    private GroupExecutor(JedisGroupAdapter adapter) {
        this.adapter = adapter;
        this.group = new Group(adapter.group());
        this.confirming = ConfirmingConnection.Settings.of(adapter.slots(), adapter.policy());
        this.mapListener = map -> applyLatestMap();
        adapter.slots().addListener(mapListener);
        applyLatestMap();
        this.inFlight = new InFlightCommands(adapter.slots(), MapChange::abandoned);
    }

    static UnifiedJedis createClient(JedisGroupAdapter adapter) {
        new Group(adapter.group()).require(adapter.slots(), adapter.policy().retryTimeout());
        GroupExecutor executor = new GroupExecutor(adapter);
        try {
            return JedisVersion.HAS_STANDALONE_CLIENT ? SinceJedis72.create(executor) : BeforeJedis72.create(executor);
        } catch (RuntimeException e) {
            executor.close();
            throw e;
        }
    }

    /** Reads the map under the lock, which keeps an older map from following a newer one. */
    private synchronized void applyLatestMap() {
        Optional<Node> named =
                closed ? Optional.empty() : group.primary(adapter.slots().map());
        Optional<Primary> former = primary;
        if (!named.equals(former.map(Primary::node))) {
            primary = named.map(node -> new Primary(
                    node, NodePool.of(MapChange.addressOf(node), adapter.config(), adapter.pool(), confirming)));
            former.map(Primary::pool).ifPresent(pool -> {
                pool.onDemoted();
                pool.departed();
            });
        }
    }

    private RetryWait retryWait() {
        return new RetryWait(adapter.slots(), adapter.policy().retryTimeout());
    }

    /**
     * Returns the primary's pool.
     *
     * @throws NotSentException if the group has no primary at the moment
     */
    private NodePool pool() {
        if (closed) {
            throw new JedisException("the client is closed");
        }
        SlotMap map = adapter.slots().map();
        return group.servingPrimary(map)
                .flatMap(node -> primary.filter(current -> current.node().equals(node)))
                .orElseThrow(() -> new NotSentException(group.problem(map), null))
                .pool();
    }

    /** Returns a connection to the primary. Retries until the retry timeout expires. */
    private Connection connect(RetryWait retryWait) {
        while (true) {
            SlotMap known = adapter.slots().map();
            try {
                return pool().getResource();
            } catch (NotSentException | JedisConnectionException e) {
                retryWait.expectFailover();
                retryWait.awaitNextMap(
                        known, "no primary of " + group.name() + " can be reached (" + e.getMessage() + ")", e);
            }
        }
    }

    @Override
    public Connection getConnection() {
        return connect(retryWait());
    }

    @Override
    public Connection getConnection(CommandArguments command) {
        return getConnection();
    }

    @Override
    public <T> T executeCommand(CommandObject<T> command) {
        RetryWait retryWait = null;
        while (true) {
            SlotMap known = adapter.slots().map();
            try {
                return attempt(command, retryWait == null ? retryWait() : retryWait);
            } catch (JedisException e) {
                // The retry timeout starts at a failure, because a blocking command may have waited for any time.
                if (retryWait == null || ErrorReply.endsConnection(e.getMessage())) {
                    retryWait = retryWait();
                }
                RetryingExecutor.awaitRetry(adapter.policy(), command, known, e, retryWait);
            }
        }
    }

    private <T> T attempt(CommandObject<T> command, RetryWait retryWait) {
        if (confirming.isPresent()
                && WriteBatcher.accepts(command.getArguments(), confirming.get().confirmer())
                && !JedisInternals.preparesConnection(command)) {
            return command.getBuilder().build(pool().batcher().run(command.getArguments(), this::runPipeline));
        }
        try (Connection connection = connect(retryWait)) {
            return run(connection, () -> connection.executeCommand(command));
        }
    }

    private List<Object> runPipeline(Connection connection, List<CommandArguments> commands) {
        return run(connection, () -> {
            commands.forEach(connection::sendCommand);
            return connection.getMany(commands.size());
        });
    }

    private <T> T run(Connection connection, Supplier<T> exchange) {
        inFlight.begin(connection);
        try {
            return exchange.get();
        } catch (JedisDataException e) {
            if (ErrorReply.endsConnection(e.getMessage())) {
                connection.setBroken();
            }
            throw e;
        } finally {
            inFlight.end(connection);
            if (connection.isBroken()) {
                // If the primary has died, the outcome of a command on an idle connection would be unknown.
                primary.ifPresent(current -> current.pool().clear());
            }
        }
    }

    @Override
    public void close() {
        inFlight.close();
        closed = true;
        adapter.slots().removeListener(mapListener);
        applyLatestMap();
    }

    /** Each of these two classes loads only with the releases that it is meant for. */
    private static final class SinceJedis72 {
        static UnifiedJedis create(GroupExecutor executor) {
            return RedisClient.builder()
                    .clientConfig(executor.adapter.config())
                    .connectionProvider(executor)
                    .commandExecutor(executor)
                    .build();
        }
    }

    private static final class BeforeJedis72 extends UnifiedJedis {
        @SuppressWarnings("deprecation") // This is the only constructor with a protocol that all releases have.
        private BeforeJedis72(GroupExecutor executor) {
            super((ConnectionProvider) executor, executor.adapter.config().getRedisProtocol());
        }

        static UnifiedJedis create(GroupExecutor executor) {
            UnifiedJedis client = new BeforeJedis72(executor);
            JedisInternals.setExecutor(client, executor);
            return client;
        }
    }
}
