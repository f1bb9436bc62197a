package io.slotkeeper.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Queries one node over a single connection, which is opened on first use. Jedis exceptions
 * ({@code JedisConnectionException}, {@code JedisDataException}) are passed on. Not thread-safe.
 */
public final class RedisProbe implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final Duration SAVE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SAVE_RETRY = Duration.ofMillis(10);

    private final HostAndPort address;
    private final Login login;
    private Connection connection;

    /**
     * The reply to {@code ROLE}.
     *
     * @param primary whether the node is a primary
     * @param offset the replication offset in bytes; -1 for a replica that has never synced
     * @param linkUp on a replica, whether it is connected and receiving the replication stream; always true on a
     *     primary
     * @param replicas on a primary, the number of connected replicas
     */
    public record Role(boolean primary, long offset, boolean linkUp, int replicas) {}

    /** Creates a probe for a node without a password. */
    public RedisProbe(HostAndPort address) {
        this(address, Login.NONE);
    }

    /** Creates a probe for a node whose default user has this password. */
    public RedisProbe(HostAndPort address, Optional<String> password) {
        this(address, Login.withPassword(password));
    }

    /** Creates a probe that uses this login. */
    public RedisProbe(HostAndPort address, Login login) {
        this.address = address;
        this.login = login;
    }

    /**
     * Sends any command and returns its reply with all bulk strings decoded as UTF-8.
     *
     * @param words the command and its arguments, for example {@code "CLUSTER", "INFO"}
     */
    public Object command(String... words) {
        RedisConnections.send(connection(), words);
        return RedisConnections.decoded(connection.getOne());
    }

    /** Saves the RDB. Waits for a background save first, which the server still counts for a moment after a full sync. */
    public void save() {
        long deadline = System.nanoTime() + SAVE_TIMEOUT.toNanos();
        while (true) {
            try {
                command("SAVE");
                return;
            } catch (JedisDataException e) {
                if (!e.getMessage().contains("already in progress") || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                LockSupport.parkNanos(SAVE_RETRY.toNanos());
            }
        }
    }

    private Connection connection() {
        if (connection == null || connection.isBroken()) {
            close();
            connection = RedisConnections.open(address, login, TIMEOUT_MILLIS);
        }
        return connection;
    }

    /** Returns the role that the node reports. */
    public Role role() {
        List<?> reply = (List<?>) command("ROLE");
        if (reply.get(0).equals("master")) {
            return new Role(true, (Long) reply.get(1), true, ((List<?>) reply.get(2)).size());
        }
        return new Role(false, (Long) reply.get(4), reply.get(3).equals("connected"), 0);
    }

    /** Returns the node ID, 40 hex digits. */
    public String nodeId() {
        return (String) command("CLUSTER", "MYID");
    }

    /** Returns the node's view of the cluster. */
    public List<ListedNode> clusterNodes() {
        return ListedNode.parse((String) command("CLUSTER", "NODES"));
    }

    /** Returns the node's own line in {@code CLUSTER NODES}. */
    public ListedNode myself() {
        return clusterNodes().stream()
                .filter(ListedNode::myself)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(address + " does not list itself in CLUSTER NODES"));
    }

    /** Returns a field of {@code CLUSTER INFO}, for example {@code cluster_state}. */
    public String clusterInfo(String field) {
        return field((String) command("CLUSTER", "INFO"), field);
    }

    /** Returns a field of {@code INFO}, for example {@code run_id}. */
    public String info(String field) {
        return field((String) command("INFO"), field);
    }

    /** Returns the current value of a setting. */
    public String config(String name) {
        List<?> reply = (List<?>) command("CONFIG", "GET", name);
        if (reply.size() < 2) {
            throw new IllegalArgumentException(address + " has no setting " + name);
        }
        return (String) reply.get(1);
    }

    /** Returns the number of keys on the node. */
    public long dbSize() {
        return (Long) command("DBSIZE");
    }

    /** Returns the value of a key in one of this node's slots; empty if the key does not exist. */
    public Optional<String> get(String key) {
        return Optional.ofNullable((String) command("GET", key));
    }

    /** Returns the values of keys in this node's slots, in one round trip. A missing key yields null. */
    public List<Object> get(List<String> keys) {
        keys.forEach(key -> RedisConnections.send(connection(), "GET", key));
        return connection.getMany(keys.size()).stream()
                .map(RedisConnections::decoded)
                .toList();
    }

    /** Closes the connection. The next query opens a new one. */
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private String field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(address + " reports no field " + name));
    }
}
