package io.slotkeeper.system;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.api.reactive.RedisListReactiveCommands;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ArrayOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.jedis.JedisGroupAdapter;
import io.slotkeeper.client.jedis.PipelinedOutcomeUnknownException;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.lettuce.FollowingGroupClient;
import io.slotkeeper.client.vertx.FollowingGroupRedis;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.testkit.Login;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClusterTransactions;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.util.SafeEncoder;

/** The three adapters behind one blocking interface, for the tests of confirmed writes. */
enum ConfirmingAdapter {
    JEDIS {
        @Override
        Client connect(SlotMapSubscription slots, HostAndPort seed, Login login, RetryPolicy policy) {
            return new JedisClient(JedisAdapter.following(slots, Set.of(seed))
                    .withConfig(login.jedisConfig().build())
                    .withPolicy(policy)
                    .builder()
                    .build());
        }

        @Override
        Client connect(SlotMapSubscription slots, String group, Login login, RetryPolicy policy) {
            return new JedisClient(JedisGroupAdapter.following(slots, group)
                    .withConfig(login.jedisConfig().build())
                    .withPolicy(policy)
                    .build());
        }
    },
    LETTUCE {
        @Override
        @SuppressWarnings("deprecation") // Spring's reactive API uses this method with every Lettuce release.
        Client connect(SlotMapSubscription slots, HostAndPort seed, Login login, RetryPolicy policy) {
            FollowingClusterClient client =
                    FollowingClusterClient.create(slots, List.of(ClientSettings.lettuce(seed, login)), policy);
            StatefulRedisClusterConnection<String, String> connection = client.connect();
            return new LettuceClient(client, connection, connection.async(), connection.reactive(), key -> {
                Node primary = slots.primaryOf(key).orElseThrow();
                return connection.getConnection(primary.host(), primary.port());
            });
        }

        @Override
        @SuppressWarnings("deprecation") // Spring's reactive API uses this method with every Lettuce release.
        Client connect(SlotMapSubscription slots, String group, Login login, RetryPolicy policy) {
            FollowingGroupClient client = FollowingGroupClient.create(
                    slots, ClientSettings.lettuce(RedisURI.Builder.redis(group), login), policy);
            StatefulRedisConnection<String, String> connection = client.connect();
            return new LettuceClient(client, connection, connection.async(), connection.reactive(), key -> connection);
        }
    },
    VERTX {
        @Override
        Client connect(SlotMapSubscription slots, HostAndPort seed, Login login, RetryPolicy policy) {
            Vertx vertx = Vertx.vertx();
            RedisOptions options =
                    ClientSettings.vertx(seed, login).setClusterTransactions(RedisClusterTransactions.SINGLE_NODE);
            FollowingRedis redis = FollowingRedis.create(vertx, slots, options, policy);
            return new VertxClient(vertx, redis, await(redis.connect()));
        }

        @Override
        Client connect(SlotMapSubscription slots, String group, Login login, RetryPolicy policy) {
            Vertx vertx = Vertx.vertx();
            RedisOptions options = ClientSettings.vertx(new HostAndPort("localhost", 6379), login);
            Redis redis = FollowingGroupRedis.create(vertx, slots, group, options, policy);
            try {
                return new VertxClient(vertx, redis, await(redis.connect()));
            } catch (RuntimeException e) {
                await(vertx.close());
                throw e;
            }
        }
    };

    abstract Client connect(SlotMapSubscription slots, HostAndPort seed, Login login, RetryPolicy policy);

    abstract Client connect(SlotMapSubscription slots, String group, Login login, RetryPolicy policy);

    /** Returns whether a failure is one of the adapters' exceptions for an unknown outcome. */
    static boolean isUnknownOutcome(Throwable failure) {
        return failure instanceof io.slotkeeper.client.jedis.OutcomeUnknownException
                || failure instanceof PipelinedOutcomeUnknownException
                || failure instanceof io.slotkeeper.client.lettuce.OutcomeUnknownException
                || failure instanceof io.slotkeeper.client.vertx.OutcomeUnknownException;
    }

    /** A connected adapter. Its methods throw the library's own exceptions. */
    interface Client extends AutoCloseable {
        String get(String key);

        long incr(String key);

        boolean setIfAbsent(String key);

        String blpop(String key);

        /** Sends a command that the library does not know, and ignores its reply. */
        void call(String name, String key, String argument);

        /** Increments a key in one pipeline, and returns the last reply. */
        long pipeline(String key, int times);

        /** Increments a key twice in a transaction, and returns the last reply. */
        long transaction(String key);

        @Override
        void close();
    }

    private static <T> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static <T> T await(Future<T> future) {
        return join(future.toCompletionStage());
    }

    private record JedisClient(UnifiedJedis redis) implements Client {
        @Override
        public String get(String key) {
            return redis.get(key);
        }

        @Override
        public long incr(String key) {
            return redis.incr(key);
        }

        @Override
        public boolean setIfAbsent(String key) {
            return redis.hsetnx(key, "field", "value") == 1;
        }

        @Override
        public String blpop(String key) {
            return redis.blpop(0, key).get(1);
        }

        @Override
        public void call(String name, String key, String argument) {
            redis.executeCommand(new CommandObject<>(
                    new CommandArguments(() -> SafeEncoder.encode(name))
                            .key(key)
                            .add(argument),
                    BuilderFactory.RAW_OBJECT));
        }

        @Override
        public long pipeline(String key, int times) {
            try (AbstractPipeline pipeline = redis.pipelined()) {
                List<Response<Long>> replies =
                        Stream.generate(() -> pipeline.incr(key)).limit(times).toList();
                pipeline.sync();
                return replies.get(times - 1).get();
            }
        }

        @Override
        public long transaction(String key) {
            try (AbstractTransaction transaction = redis instanceof RedisClusterClient cluster
                    ? new Transaction(cluster.getConnectionFromSlot(KeySlot.of(key)), true, true)
                    : redis.multi()) {
                transaction.incr(key);
                transaction.incr(key);
                return (Long) transaction.exec().get(1);
            }
        }

        @Override
        public void close() {
            redis.close();
        }
    }

    private record LettuceClient(
            AbstractRedisClient client,
            StatefulConnection<String, String> connection,
            RedisClusterAsyncCommands<String, String> async,
            RedisListReactiveCommands<String, String> reactive,
            Function<String, StatefulRedisConnection<String, String>> primaryOf)
            implements Client {
        @Override
        public String get(String key) {
            return join(async.get(key));
        }

        @Override
        public long incr(String key) {
            return join(async.incr(key));
        }

        @Override
        public boolean setIfAbsent(String key) {
            return join(async.hsetnx(key, "field", "value"));
        }

        @Override
        public String blpop(String key) {
            return join(reactive.blpop(0, key).toFuture()).getValue();
        }

        @Override
        public void call(String name, String key, String argument) {
            join(async.dispatch(
                    () -> SafeEncoder.encode(name),
                    new ArrayOutput<>(StringCodec.UTF8),
                    new CommandArgs<>(StringCodec.UTF8).addKey(key).add(argument)));
        }

        @Override
        public long pipeline(String key, int times) {
            connection.setAutoFlushCommands(false);
            var replies = Stream.generate(() -> async.incr(key)).limit(times).toList();
            connection.flushCommands();
            connection.setAutoFlushCommands(true);
            return join(replies.get(times - 1));
        }

        /** Reads the reply from the command's own future, which Lettuce completes while it decodes that of EXEC. */
        @Override
        public long transaction(String key) {
            RedisAsyncCommands<String, String> commands = primaryOf.apply(key).async();
            List<CompletionStage<?>> replies =
                    List.of(commands.multi(), commands.incr(key), commands.incr(key), commands.exec());
            return (Long) join(replies.get(2));
        }

        @Override
        public void close() {
            client.shutdown(Duration.ZERO, Duration.ofSeconds(10));
        }
    }

    private record VertxClient(Vertx vertx, Redis redis, RedisConnection connection) implements Client {
        @Override
        public String get(String key) {
            return await(
                    redis.send(Request.cmd(Command.GET, key)).map(value -> value == null ? null : value.toString()));
        }

        @Override
        public long incr(String key) {
            return await(redis.send(Request.cmd(Command.INCR, key))).toLong();
        }

        @Override
        public boolean setIfAbsent(String key) {
            return await(redis.send(Request.cmd(Command.HSETNX, key, "field", "value")))
                            .toLong()
                    == 1;
        }

        @Override
        public String blpop(String key) {
            return await(redis.send(Request.cmd(Command.BLPOP, key, 0))).get(1).toString();
        }

        @Override
        public void call(String name, String key, String argument) {
            await(redis.send(Request.cmd(Command.create(name), key, argument)));
        }

        @Override
        public long pipeline(String key, int times) {
            return await(redis.batch(Collections.nCopies(times, Request.cmd(Command.INCR, key))))
                    .get(times - 1)
                    .toLong();
        }

        @Override
        public long transaction(String key) {
            await(connection.send(Request.cmd(Command.MULTI)));
            await(connection.send(Request.cmd(Command.INCR, key)));
            await(connection.send(Request.cmd(Command.INCR, key)));
            return await(connection.send(Request.cmd(Command.EXEC))).get(1).toLong();
        }

        @Override
        public void close() {
            await(connection.close());
            await(redis.close());
            await(vertx.close());
        }
    }
}
