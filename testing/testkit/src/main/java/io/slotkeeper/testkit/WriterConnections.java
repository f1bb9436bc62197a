package io.slotkeeper.testkit;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisDataException;

/** One writer's connections, and its cache of slot owners. Not thread-safe. */
final class WriterConnections implements AutoCloseable {
    private final WriteLoadOptions options;
    private final Map<HostAndPort, Connection> open = new HashMap<>();
    private final Map<Integer, HostAndPort> owners = new HashMap<>();
    /** The seeds and all nodes discovered since. In a long run, every seed may have been replaced. */
    private final Set<HostAndPort> known;

    private int next;
    private boolean asking;

    WriterConnections(WriteLoadOptions options) {
        this.options = options;
        this.known = new LinkedHashSet<>(options.seeds());
    }

    HostAndPort ownerOf(int slot) {
        HostAndPort owner = owners.get(slot);
        return owner == null ? node(next) : owner;
    }

    void setOwner(int slot, HostAndPort owner) {
        owners.put(slot, owner);
        known.add(owner);
    }

    /** Returns the next known node, round-robin. */
    HostAndPort nextNode() {
        next = (next + 1) % known.size();
        return node(next);
    }

    private HostAndPort node(int index) {
        return known.stream().skip(index).findFirst().orElseThrow();
    }

    /** Makes the next SET start with ASKING, after an ASK redirection. */
    void askNext() {
        asking = true;
    }

    /** Sends SET. Any reply other than OK causes a Jedis exception. */
    void set(HostAndPort node, String key, String value) {
        boolean ask = asking;
        asking = false;
        Connection connection = connectionTo(node);
        if (ask) {
            RedisConnections.send(connection, "ASKING");
            connection.getStatusCodeReply();
        }
        RedisConnections.send(connection, words(key, value));
        String reply = connection.getStatusCodeReply();
        if (!"OK".equals(reply)) {
            throw new JedisDataException("SET answered " + reply);
        }
    }

    private String[] words(String key, String value) {
        return options.keys()
                .expiry()
                .map(expiry -> new String[] {"SET", key, value, "PX", Long.toString(expiry.toMillis())})
                .orElseGet(() -> new String[] {"SET", key, value});
    }

    void drop(HostAndPort node) {
        Connection connection = open.remove(node);
        if (connection != null) {
            connection.close();
        }
    }

    @Override
    public void close() {
        open.values().forEach(Connection::close);
        open.clear();
    }

    private Connection connectionTo(HostAndPort node) {
        Connection connection = open.get(node);
        if (connection == null) {
            connection = RedisConnections.open(
                    node, options.login(), Math.toIntExact(options.timeout().toMillis()));
            open.put(node, connection);
        }
        return connection;
    }
}
