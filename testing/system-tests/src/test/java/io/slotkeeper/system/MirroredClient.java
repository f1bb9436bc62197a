package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.Login;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * Sends the same random commands to a cluster and to a standalone server, and checks that the replies are equal. Not
 * thread-safe.
 *
 * <p>The client abandons a slot's keys after a write that got no reply or that no replica confirmed, because a failover
 * may undo that write.
 */
final class MirroredClient implements AutoCloseable {
    private static final int CONFIRM_MILLIS = 300;
    private static final Duration REJECTION_BACKOFF = Duration.ofMillis(5);

    private final String name;
    private final List<HostAndPort> nodes;
    private final Login login;
    private final Jedis mirror;
    private final Random random;
    private final Map<HostAndPort, Jedis> connections = new HashMap<>();
    private final Map<Integer, HostAndPort> owners = new HashMap<>();
    /** Counts per slot how often its keys were abandoned. */
    private final Map<Integer, Integer> generations = new HashMap<>();

    private long compared;

    /**
     * @param name distinguishes this client's keys from those of other clients
     */
    MirroredClient(String name, List<HostAndPort> nodes, Login login, HostAndPort standalone) {
        this.login = login;
        this.name = name;
        this.random = StormSeed.random(name);
        this.nodes = List.copyOf(nodes);
        this.mirror = connect(standalone, Login.NONE);
    }

    private static Jedis connect(HostAndPort server, Login login) {
        return new Jedis(
                server,
                login.jedisConfig()
                        .serverDefaultProtocol()
                        .timeoutMillis(10_000)
                        .build());
    }

    /** Returns the number of replies that were compared and equal. */
    long compared() {
        return compared;
    }

    /** Sends one command and compares the replies, unless the node rejects the command. */
    void sendCommand(int slot) {
        HostAndPort node = owners.computeIfAbsent(slot, unknown -> nodes.get(random.nextInt(nodes.size())));
        try {
            connection(node).ifPresentOrElse(redis -> compare(slot, redis), () -> onRejected(slot));
        } catch (JedisMovedDataException e) {
            owners.put(slot, e.getTargetNode());
        } catch (JedisDataException e) {
            onRejected(slot);
        } catch (JedisConnectionException e) {
            abandonKeys(slot);
            closeQuietly(connections.remove(node));
        }
    }

    private void compare(int slot, Jedis redis) {
        String key = "{" + HashTags.forSlot(slot) + "}" + name + ":" + generations.getOrDefault(slot, 0);
        Function<Jedis, Object> command = command(key);
        assertThat(command.apply(redis))
                .as(() -> "reply of " + owners.get(slot) + " in slot " + slot + " at " + Instant.now())
                .isEqualTo(command.apply(mirror));
        compared++;
        if (!isConfirmed(redis)) {
            abandonKeys(slot);
        }
    }

    /** Returns a random command. The reply of each command depends on the previous value of its key. */
    private Function<Jedis, Object> command(String key) {
        String value = Long.toString(compared);
        return switch (random.nextInt(6)) {
            case 0 -> redis -> redis.setGet(key + "text", value);
            case 1 -> redis -> redis.getDel(key + "text");
            case 2 -> redis -> redis.rpush(key + "list", value);
            case 3 -> redis -> redis.lpop(key + "list");
            case 4 -> redis -> redis.hincrBy(key + "hash", "field", 1);
            default -> redis -> redis.incr(key + "counter");
        };
    }

    private static boolean isConfirmed(Jedis redis) {
        try {
            return redis.waitReplicas(1, CONFIRM_MILLIS) > 0;
        } catch (JedisDataException demoted) {
            return false;
        }
    }

    private void abandonKeys(int slot) {
        generations.merge(slot, 1, Integer::sum);
    }

    private void onRejected(int slot) {
        owners.remove(slot);
        Await.sleepUntilElapsed(System.nanoTime(), REJECTION_BACKOFF);
    }

    private Optional<Jedis> connection(HostAndPort node) {
        try {
            return Optional.of(connections.computeIfAbsent(node, at -> connect(at, login)));
        } catch (JedisConnectionException | JedisDataException down) {
            return Optional.empty();
        }
    }

    private static void closeQuietly(Jedis redis) {
        try {
            redis.close();
        } catch (JedisConnectionException broken) {
            // The connection is closed despite the error.
        }
    }

    @Override
    public void close() {
        connections.values().forEach(MirroredClient::closeQuietly);
        mirror.close();
    }
}
