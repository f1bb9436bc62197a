package io.slotkeeper.system;

import static io.vertx.redis.client.Request.cmd;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.vertx.FollowingRedis;
import io.slotkeeper.client.vertx.OutcomeUnknownException;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** Tests which blocking commands and batches the Jedis and Vert.x adapters retry. */
class AdapterRetriesIT extends SingleShardAdapterFixture {
    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void closeClients() {
        vertx.close().await();
    }

    @Test
    void aJedisPopLeavesNoClosedConnectionInThePoolOfADemotedNode() {
        try (RedisClusterClient redis = jedis(slots, Resend.NOTHING)) {
            Future<List<String>> job = CompletableFuture.supplyAsync(() -> redis.blpop(0, "jobs"));
            awaitInfo(primary, "blocked_clients", "1");

            promoteReplica();
            run(replica, "LPUSH", "jobs", "one");

            assertThat(job).succeedsWithin(TIMEOUT).isEqualTo(List.of("jobs", "one"));
            assertThat(redis.incr("count")).isOne();
        }
    }

    @Test
    void aVertxPopFollowsASwitchoverAfterBlockingBeyondTheRetryTimeout() {
        Duration timeout = Duration.ofSeconds(2);
        FollowingRedis redis = redis(RetryPolicy.DEFAULT.withRetryTimeout(timeout));
        Future<String> job = text(redis.send(cmd(Command.BLPOP, "jobs", 0)));
        awaitInfo(primary, "blocked_clients", "1");
        assertThat(job).failsWithin(timeout).withThrowableOfType(TimeoutException.class);
        // The retry starts immediately, because the slot map is newer than at the first attempt.
        coordinator.skipTo(nodeJson(primary), nodeJson(replica));

        promoteReplica();
        run(replica, "LPUSH", "jobs", "one");

        assertThat(job).succeedsWithin(TIMEOUT).isEqualTo("[jobs, one]");
    }

    @Test
    void aBatchFollowsARedirection() {
        FollowingRedis redis = redis(RetryPolicy.DEFAULT);
        promoteReplica();
        cluster.awaitHealthy(TIMEOUT);

        assertThat(text(redis.batch(List.of(cmd(Command.INCR, "count"), cmd(Command.INCR, "count")))))
                .succeedsWithin(TIMEOUT)
                .isEqualTo("[1, 2]");
    }

    @Test
    void aBatchIsRetriedAfterAFenceIfOnlyItsReadsRan() {
        setFenced(true);
        Future<String> answers = text(redis(RetryPolicy.DEFAULT.withRetryTimeout(TIMEOUT))
                .batch(List.of(cmd(Command.EXISTS, "count"), cmd(Command.INCR, "count"))));
        try (Jedis node = new Jedis(primary.address())) {
            Await.until(
                    TIMEOUT,
                    () -> "a NOREPLICAS error",
                    () -> node.info("errorstats").contains("NOREPLICAS"));
        }

        setFenced(false);

        assertThat(answers).succeedsWithin(TIMEOUT).isEqualTo("[0, 1]");
    }

    @Test
    void aBatchIsNotRetriedIfOneOfItsWritesRan() {
        FollowingRedis redis = redis(RetryPolicy.DEFAULT.withResend(Resend.EVERYTHING));
        Request refused = cmd(Command.EVAL, "return redis.error_reply('TRYAGAIN later')", 1, "count");

        assertUnknown(text(redis.batch(List.of(cmd(Command.INCR, "count"), refused))));
        assertThat(text(redis.send(cmd(Command.GET, "count"))))
                .succeedsWithin(TIMEOUT)
                .isEqualTo("1");
    }

    @Test
    void theOutcomeOfABatchIsUnknownWhenItsConnectionCloses() {
        Future<String> answers = text(
                redis(RetryPolicy.DEFAULT).batch(List.of(cmd(Command.BLPOP, "jobs", 0), cmd(Command.LLEN, "jobs"))));
        awaitInfo(primary, "blocked_clients", "1");

        run(primary, "CLIENT", "KILL", "TYPE", "normal");

        assertUnknown(answers);
    }

    @Test
    void aClosedVertxClientSendsNoCommands() {
        FollowingRedis redis = redis(RetryPolicy.DEFAULT);
        redis.close().await();

        assertThat(text(redis.send(cmd(Command.INCR, "count"))))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("closed");
        assertThat(run(primary, "EXISTS", "count")).isEqualTo(0L);
    }

    private static void assertUnknown(Future<String> answers) {
        assertThat(answers).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(OutcomeUnknownException.class);
    }

    private FollowingRedis redis(RetryPolicy policy) {
        return FollowingRedis.create(
                vertx, slots, new RedisOptions().setConnectionString("redis://" + primary.address()), policy);
    }

    private static Future<String> text(io.vertx.core.Future<?> answer) {
        return answer.map(Object::toString).toCompletionStage().toCompletableFuture();
    }
}
