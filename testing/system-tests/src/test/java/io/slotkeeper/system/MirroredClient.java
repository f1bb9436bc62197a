package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.HashTags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * Gives random commands to a cluster and to a single server: both must answer alike. Keys are given up after a write that got no answer, or that no
 * replica has confirmed, since a failover may undo it. Not thread-safe.
 */
final class MirroredClient implements AutoCloseable {
    private static final JedisClientConfig PATIENT = DefaultJedisClientConfig.builder()
            .serverDefaultProtocol()
            .timeoutMillis(10_000)
            .build();
    private static final int CONFIRM_MILLIS = 300;
    private static final Duration AFTER_REFUSAL = Duration.ofMillis(5);

    private final String name;
    private final List<HostAndPort> nodes;
    private final Jedis mirror;
    private final Random random;
    private final Map<HostAndPort, Jedis> connections = new HashMap<>();
    private final Map<Integer, HostAndPort> owners = new HashMap<>();
    /** By slot: how often its keys were given up. */
    private final Map<Integer, Integer> generations = new HashMap<>();

    private long compared;

    /** @param name tells its keys from those of other clients */
    MirroredClient(String name, List<HostAndPort> nodes, HostAndPort single) {
        this.name = name;
        this.random = StormSeed.random(name);
        this.nodes = List.copyOf(nodes);
        this.mirror = new Jedis(single, PATIENT);
    }

    /** Answers that were alike. */
    long compared() {
        return compared;
    }

    /** One command, unless the node refuses it. */
    void ask(int slot) {
        HostAndPort node = owners.computeIfAbsent(slot, unknown -> nodes.get(random.nextInt(nodes.size())));
        try {
            connection(node).ifPresentOrElse(redis -> compare(slot, redis), () -> refused(slot));
        } catch (JedisMovedDataException e) {
            owners.put(slot, e.getTargetNode());
        } catch (JedisDataException e) {
            refused(slot);
        } catch (JedisConnectionException e) {
            giveUp(slot);
            closeQuietly(connections.remove(node));
        }
    }

    private void compare(int slot, Jedis redis) {
        String key = "{" + HashTags.forSlot(slot) + "}" + name + ":" + generations.getOrDefault(slot, 0);
        Function<Jedis, Object> command = command(key);
        assertThat(command.apply(redis))
                .as(() -> "answer of " + owners.get(slot) + " in slot " + slot + " at " + Instant.now())
                .isEqualTo(command.apply(mirror));
        compared++;
        if (!isConfirmed(redis)) {
            giveUp(slot);
        }
    }

    /** Each answers with something of what its key held. */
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

    private void giveUp(int slot) {
        generations.merge(slot, 1, Integer::sum);
    }

    private void refused(int slot) {
        owners.remove(slot);
        Await.pass(System.nanoTime(), AFTER_REFUSAL);
    }

    private Optional<Jedis> connection(HostAndPort node) {
        try {
            return Optional.of(connections.computeIfAbsent(node, at -> new Jedis(at, PATIENT)));
        } catch (JedisConnectionException | JedisDataException down) {
            return Optional.empty();
        }
    }

    private static void closeQuietly(Jedis redis) {
        try {
            redis.close();
        } catch (JedisConnectionException broken) {
            // It is closed all the same.
        }
    }

    @Override
    public void close() {
        connections.values().forEach(MirroredClient::closeQuietly);
        mirror.close();
    }
}
