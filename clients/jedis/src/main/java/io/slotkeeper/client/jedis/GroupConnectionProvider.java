package io.slotkeeper.client.jedis;

import io.slotkeeper.client.Group;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.WriteConfirmer;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ConnectionProvider;

/**
 * Provides connections to the primary of a group, and waits for the next map while it is unavailable. Each new primary
 * gets a new pool, because a demoted node closes its client connections. Thread-safe.
 */
final class GroupConnectionProvider implements ConnectionProvider {
    private final JedisGroupAdapter adapter;
    private final Group group;
    private final Optional<ConfirmingConnection.Settings> confirming;
    private final Consumer<SlotMap> mapListener;
    private volatile Optional<Primary> primary = Optional.empty();
    private volatile boolean closed;

    private record Primary(Node node, NodePool pool) {}

    GroupConnectionProvider(JedisGroupAdapter adapter) {
        this.adapter = adapter;
        this.group = new Group(adapter.group());
        this.confirming = WriteConfirmer.of(adapter.slots(), adapter.policy())
                .map(confirmer -> new ConfirmingConnection.Settings(
                        confirmer, adapter.slots(), adapter.policy().retryTimeout()));
        this.mapListener = map -> applyLatestMap();
        adapter.slots().addListener(mapListener);
        applyLatestMap();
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

    RetryWait retryWait() {
        return new RetryWait(adapter.slots(), adapter.policy().retryTimeout());
    }

    /** Returns whether a command is a write that can share its {@code WAIT} with those of other threads. */
    boolean isBatched(CommandArguments command) {
        return confirming.isPresent()
                && WriteBatcher.accepts(command, confirming.get().confirmer());
    }

    /**
     * Returns the primary's pool.
     *
     * @throws NotSentException if the group has no primary at the moment
     */
    NodePool pool() {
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
    Connection connect(RetryWait retryWait) {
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

    /** Closes the idle connections. If the primary has died, the outcome of a command on one of them would be unknown. */
    void dropIdle() {
        primary.ifPresent(current -> current.pool().clear());
    }

    @Override
    public void close() {
        closed = true;
        adapter.slots().removeListener(mapListener);
        applyLatestMap();
    }
}
