package io.slotkeeper.cli.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.FreePorts;
import io.slotkeeper.testkit.HashTags;
import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.commands.JedisCommands;
import redis.clients.jedis.exceptions.JedisClusterOperationException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Slots move round and round while shards are switched over, and a client gives every command to a single server too: both must answer alike.
 * Unlike a comparison at the end it also finds keys that come back, and those that are missing for a moment.
 */
class MirroredMoveIT {
    private static final String TIME = "slotkeeper.mirror.time";
    /** More than one window. */
    private static final int SLOTS = 1500;

    private static final int SHARDS = 3;

    private final Random random = new Random();

    @Test
    void theClusterAnswersAsASingleServerDoes(@TempDir Path directory) throws Exception {
        Duration time = Duration.parse(System.getProperty(TIME, "PT0S"));
        assumeTrue(!time.isZero(), "it needs minutes to find anything; ask for some with -D" + TIME);
        RedisServerOptions alone =
                RedisServerOptions.in(directory, FreePorts.reserve()).withLine("cluster-enabled no");
        ExecutorService operators = Executors.newFixedThreadPool(2);
        try (SystemCluster cluster = SystemCluster.start(SystemOptions.of("mirrored", SHARDS, 1));
                RedisServer single =
                        new RedisServer(RedisBinary.find(), alone).start().awaitAnswering(SystemCluster.SOON)) {
            long end = System.nanoTime() + time.toNanos();
            BooleanSupplier goesOn = () -> System.nanoTime() - end < 0 && !operators.isShutdown();
            Future<Integer> moves = operators.submit(() -> move(cluster, goesOn));
            Future<Integer> switchovers = operators.submit(() -> switchOver(cluster, goesOn));

            compare(cluster, single, goesOn);

            System.out.println(moves.get() + " moves, " + switchovers.get() + " switchovers");
            assertThat(List.of(moves.get(), switchovers.get())).doesNotContain(0);
        } finally {
            operators.shutdownNow();
            FreePorts.release(alone.port());
        }
    }

    private void compare(SystemCluster cluster, RedisServer single, BooleanSupplier goesOn) {
        JedisClientConfig patient =
                DefaultJedisClientConfig.builder().timeoutMillis(30_000).build();
        try (RedisClusterClient client = RedisClusterClient.builder()
                        .nodes(Set.copyOf(cluster.addresses()))
                        .clientConfig(patient)
                        .build();
                Jedis mirror = new Jedis(single.address())) {
            while (goesOn.getAsBoolean()) {
                int slot = 10 * random.nextInt(SLOTS / 10);
                Function<JedisCommands, Object> command =
                        command("{" + HashTags.forSlot(slot) + "}" + random.nextInt(3));
                assertThat(answer(client, command))
                        .as("answer in slot %d", slot)
                        .isEqualTo(command.apply(mirror));
            }
        }
    }

    /** A command that was refused, or redirected too often, has not run. */
    private static Object answer(RedisClusterClient client, Function<JedisCommands, Object> command) {
        long deadline = System.nanoTime() + SystemCluster.SOON.toNanos();
        while (true) {
            try {
                return command.apply(client);
            } catch (JedisDataException | JedisClusterOperationException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }

    /** Each answers with something of what its key held. */
    private Function<JedisCommands, Object> command(String key) {
        String value = Integer.toString(random.nextInt(50));
        return switch (random.nextInt(6)) {
            case 0 -> redis -> redis.setGet(key + "text", value);
            case 1 -> redis -> redis.getDel(key + "text");
            case 2 -> redis -> redis.rpush(key + "list", value);
            case 3 -> redis -> redis.lpop(key + "list");
            case 4 -> redis -> redis.hincrBy(key + "hash", value, 1);
            default -> redis -> redis.incr(key + "counter");
        };
    }

    private static int move(SystemCluster cluster, BooleanSupplier goesOn) {
        int done = 0;
        while (goesOn.getAsBoolean()) {
            String target = "s" + (1 + (done + 1) % SHARDS);
            done += cluster.cli("move", "--slots=0-" + (SLOTS - 1), "--to=" + target)
                                    .code()
                            == 0
                    ? 1
                    : 0;
        }
        return done;
    }

    /** Some are refused, as in the moment of a handover. */
    private int switchOver(SystemCluster cluster, BooleanSupplier goesOn) {
        int done = 0;
        while (goesOn.getAsBoolean()) {
            Await.pass(System.nanoTime(), Duration.ofMillis(random.nextInt(1200)));
            done += cluster.rest()
                                    .post("/v1/shards/s" + (1 + random.nextInt(SHARDS)) + "/switchover", "{}")
                                    .status()
                            == 200
                    ? 1
                    : 0;
        }
        return done;
    }
}
