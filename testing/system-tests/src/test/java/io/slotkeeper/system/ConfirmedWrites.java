package io.slotkeeper.system;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.Login;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisAskDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisRedirectionException;

/**
 * Creates, changes and deletes keys while slots migrate and hosts fail. Only writes that all replicas have confirmed
 * are checked, so a failover cannot explain a difference.
 *
 * <p>A write right after a change of owner distinguishes a target that has lost keys from one that never had any.
 */
final class ConfirmedWrites {
    private static final int TIMEOUT_MILLIS = 400;
    private static final int WAIT_MILLIS = 50;
    private static final long PACE_NANOS = 2_000_000;
    private static final int REDIRECTIONS = 3;
    /** The oldest key is deleted when there are more keys than this. */
    private static final int MAX_KEYS = 600;

    private final Random random = StormSeed.random("writes");
    private final Map<HostAndPort, Jedis> connections = new HashMap<>();
    private final List<String> present = new ArrayList<>();
    /**
     * The confirmed length of each existing list. A delayed RPUSHX neither shortens a list nor recreates a deleted one.
     */
    private final Map<String, Long> lengths = new HashMap<>();

    private final List<String> deleted = new ArrayList<>();
    private final List<HostAndPort> nodes;
    private final Login login;
    private final List<Integer> slots;
    private final int replicas;
    private long made;
    private boolean mayReappear;
    private volatile boolean writing;
    private Thread writer;

    ConfirmedWrites(List<HostAndPort> nodes, Login login, List<Integer> slots, int replicas) {
        this.login = login;
        this.nodes = nodes;
        this.slots = slots;
        this.replicas = replicas;
    }

    void start() {
        deleted.clear();
        mayReappear = false;
        writing = true;
        writer = new Thread(this::write, "confirmed-writes");
        writer.setDaemon(true);
        writer.start();
    }

    /** Stops the writer. Does nothing if the writer is not running. */
    void stop() {
        writing = false;
        Await.until(SystemCluster.SOON, () -> "the writer to stop", () -> writer == null || !writer.isAlive());
    }

    /** Allows deleted keys to reappear, until the next {@link #start}. */
    void allowDeletedKeysToReappear() {
        mayReappear = true;
    }

    /** Returns the differences between the confirmed writes and the cluster. The writer must be stopped. */
    List<String> differencesAt(List<HostAndPort> members) {
        List<String> differences = new ArrayList<>();
        try (RedisClusterClient cluster = login.clusterClient(members)) {
            for (String key : present) {
                long length = cluster.llen(key);
                if (length < lengths.get(key)) {
                    differences.add(key + " has " + length + " of " + lengths.get(key) + " elements");
                }
            }
            deleted.stream()
                    .filter(key -> !mayReappear && cluster.exists(key))
                    .forEach(key -> differences.add(key + " has reappeared"));
        }
        return differences;
    }

    private void write() {
        while (writing) {
            String key = "w" + made++ + "{" + HashTags.forSlot(slots.get(random.nextInt(slots.size()))) + "}";
            if (tryConfirmedWrite(node -> node.rpush(key, "first"))) {
                present.add(key);
                lengths.put(key, 1L);
                lengthen(present.get(random.nextInt(present.size())));
            }
            if (present.size() > MAX_KEYS) {
                String oldest = present.remove(0);
                lengths.remove(oldest);
                if (tryConfirmedWrite(node -> node.del(oldest))) {
                    deleted.add(oldest);
                }
            }
            LockSupport.parkNanos(PACE_NANOS);
        }
        connections.values().forEach(Jedis::close);
        connections.clear();
    }

    private void lengthen(String key) {
        if (tryConfirmedWrite(node -> node.rpushx(key, "more"))) {
            lengths.merge(key, 1L, Long::sum);
        }
    }

    /**
     * Runs a write, and returns whether all replicas confirmed it. Starts at a random node, so that nodes with an
     * outdated view get commands too.
     */
    private boolean tryConfirmedWrite(Consumer<Jedis> command) {
        HostAndPort at = nodes.get(random.nextInt(nodes.size()));
        boolean asking = false;
        for (int i = 0; i <= REDIRECTIONS; i++) {
            try {
                Jedis node = connections.computeIfAbsent(
                        at,
                        to -> new Jedis(
                                to,
                                login.jedisConfig()
                                        .timeoutMillis(TIMEOUT_MILLIS)
                                        .build()));
                if (asking) {
                    node.asking();
                }
                command.accept(node);
                return node.waitReplicas(replicas, WAIT_MILLIS) >= replicas;
            } catch (JedisRedirectionException redirected) {
                at = redirected.getTargetNode();
                asking = redirected instanceof JedisAskDataException;
            } catch (JedisException refused) {
                disconnect(at);
                return false;
            }
        }
        return false;
    }

    private void disconnect(HostAndPort at) {
        Jedis node = connections.remove(at);
        try {
            if (node != null) {
                node.close();
            }
        } catch (JedisException broken) {
            // The connection is closed despite the error.
        }
    }

    @Override
    public String toString() {
        return present.size() + " confirmed keys, " + deleted.size() + " confirmed deletions";
    }
}
