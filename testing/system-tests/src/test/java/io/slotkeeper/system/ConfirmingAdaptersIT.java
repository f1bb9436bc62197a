package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.system.ConfirmingAdapter.Client;
import io.slotkeeper.testkit.Login;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** Tests what the adapters send to confirm writes, and what they report if the replica does not acknowledge them. */
class ConfirmingAdaptersIT extends SingleShardAdapterFixture {
    private static final RetryPolicy LONG_RETRIES =
            RetryPolicy.DEFAULT.withResend(Resend.EVERYTHING).withConfirmedWrites(TIMEOUT);

    @AfterEach
    void resumeReplica() {
        replica.sigcont();
        run(primary, "ACL", "SETUSER", "default", "+@all");
    }

    @ParameterizedTest
    @EnumSource
    void eachBatchOfWritesSendsOneWait(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, LONG_RETRIES)) {
            assertThat(redis.incr("count")).isOne();

            assertWaits(0, () -> assertThat(redis.get("count")).isEqualTo("1"));
            assertWaits(1, () -> redis.incr("count"));
            assertWaits(
                    1, () -> assertThat(redis.pipeline("pipelined", 100) % 100).isZero());
            assertWaits(1, () -> assertThat(redis.transaction("pairs") % 2).isZero());

            assertThatThrownBy(() -> redis.setIfAbsent("count")).hasMessageContaining("WRONGTYPE");
        }
    }

    @ParameterizedTest
    @EnumSource
    void concurrentWritesShareWaitsAndGetTheirOwnReplies(ConfirmingAdapter adapter) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(20);
        try (Client redis = connect(adapter, LONG_RETRIES)) {
            List<Callable<Boolean>> writers = IntStream.range(0, 20)
                    .<Callable<Boolean>>mapToObj(writer -> () -> {
                        run(primary, "SET", "count" + writer, Integer.toString(writer * 1000));
                        return IntStream.rangeClosed(1, 50)
                                .allMatch(i -> redis.incr("count" + writer) == writer * 1000L + i);
                    })
                    .toList();

            for (Future<Boolean> writer : threads.invokeAll(writers)) {
                assertThat(writer.get()).isTrue();
            }

            assertThat(calls("wait")).isLessThan(calls("incr"));
        } finally {
            threads.shutdownNow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void withAStoppedReplicaEveryOutcomeIsUnknown(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, LONG_RETRIES.withConfirmedWrites(Duration.ofMillis(100)))) {
            Future<String> job = CompletableFuture.supplyAsync(() -> redis.blpop("jobs"));
            awaitInfo(primary, "blocked_clients", "1");
            replica.sigstop();

            run(primary, "LPUSH", "jobs", "one");
            assertUnknown(job);
            assertUnknown(() -> redis.incr("count"));
            assertUnknown(() -> redis.pipeline("count", 10));
            assertUnknown(() -> redis.transaction("count"));

            assertThat(redis.get("count")).as("each write has run once").isEqualTo("13");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWriteIsNeitherResentNorConfirmedOnAnotherConnection(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, LONG_RETRIES)) {
            replica.sigstop();
            Future<Boolean> first = CompletableFuture.supplyAsync(() -> redis.setIfAbsent("lock"));
            awaitInfo(primary, "blocked_clients", "1");

            run(primary, "CLIENT", "KILL", "TYPE", "normal");
            assertUnknown(first);
            assertThat(calls("hsetnx")).isOne();

            // The application's own retry changes nothing, but must still wait for the first attempt.
            Future<Boolean> retry = CompletableFuture.supplyAsync(() -> redis.setIfAbsent("lock"));
            long waits = calls("wait");
            Await.until(TIMEOUT, () -> "repeated waits", () -> retry.isDone() || calls("wait") > waits + 2);
            assertThat(retry).isNotDone();
            replica.sigcont();
            assertThat(retry).succeedsWithin(TIMEOUT).isEqualTo(false);
            assertThat(run(primary, "DBSIZE")).isEqualTo(1L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void withoutAcksNoWriteIsSent(ConfirmingAdapter adapter) {
        try (Client redis = adapter.connect(
                slots, primary.address(), Login.NONE, LONG_RETRIES.withRetryTimeout(Duration.ofMillis(200)))) {
            assertThatThrownBy(() -> redis.incr("count"))
                    .hasMessageContainingAll("not sent", "--write-safety confirmed");
            assertThat(run(primary, "EXISTS", "count")).isEqualTo(0L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRedirectedWriteWaitsForTheMapThatNamesItsNode(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, LONG_RETRIES.withRetryTimeout(TIMEOUT))) {
            promoteReplica();
            cluster.awaitHealthy(TIMEOUT);
            Future<Long> count = CompletableFuture.supplyAsync(() -> redis.incr("count"));
            Await.until(TIMEOUT, () -> "a redirection", () -> info("errorstats").contains("MOVED"));
            assertThat(count).isNotDone();

            coordinator.skipTo(nodeJson(replica), nodeJson(primary));

            assertThat(count).succeedsWithin(TIMEOUT).isEqualTo(1L);
        }
    }

    /** No agent kills the frozen primary here. The only shard of a cluster serves every key, as a group does. */
    @ParameterizedTest
    @EnumSource
    void aGroupAdapterLeavesAFrozenPrimary(ConfirmingAdapter adapter) {
        coordinator.presentAsGroup();
        coordinator.skipTo(nodeJson(primary), nodeJson(replica));
        Await.until(TIMEOUT, () -> "a map with a group", () -> slots.map().isStandalone());
        String former = nodeJson(primary);
        try (Client redis = adapter.connect(slots, "s1", Login.NONE, LONG_RETRIES)) {
            assertThat(redis.incr("count")).isOne();
            Future<String> job = CompletableFuture.supplyAsync(() -> redis.blpop("jobs"));
            awaitInfo(primary, "blocked_clients", "1");
            primary.sigstop();

            promoteReplica();
            coordinator.skipTo(nodeJson(replica), former);

            assertUnknown(job);
            assertThat(redis.get("count")).isEqualTo("1");
        } finally {
            primary.sigcont();
        }
    }

    private Client connect(ConfirmingAdapter adapter, RetryPolicy policy) {
        coordinator.requireOneAck();
        coordinator.skipTo(nodeJson(primary), nodeJson(replica));
        Await.until(
                TIMEOUT,
                () -> "a map with acks",
                () -> slots.map().shards().get(0).acks().isPresent());
        return adapter.connect(slots, primary.address(), Login.NONE, policy);
    }

    @ParameterizedTest
    @EnumSource
    void theServerTellsWhichUnknownCommandsBlock(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, LONG_RETRIES)) {
            redis.call("PUT", "list", "one");
            redis.call("PUT", "list", "two");
            assertThat(calls("psetex")).as("markers").isZero();
        }
        assertUnknownCommandIsNotConfirmed(adapter);
    }

    @ParameterizedTest
    @EnumSource
    void anUnknownCommandGetsAMarkerIfTheServerDoesNotTell(ConfirmingAdapter adapter) {
        run(primary, "ACL", "SETUSER", "default", "-command");

        assertUnknownCommandIsNotConfirmed(adapter);
    }

    private void assertUnknownCommandIsNotConfirmed(ConfirmingAdapter adapter) {
        try (Client redis = connect(adapter, LONG_RETRIES.withConfirmedWrites(Duration.ofMillis(100)))) {
            Future<Void> job = CompletableFuture.runAsync(() -> redis.call("TAKE", "jobs", "0"));
            awaitInfo(primary, "blocked_clients", "1");
            replica.sigstop();

            run(primary, "ZADD", "jobs", "1", "one");

            assertUnknown(job);
            assertThat(calls("psetex")).as("markers").isPositive();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDeniedMarkerDoesNotFailLaterWrites(ConfirmingAdapter adapter) {
        run(primary, "ACL", "SETUSER", "default", "-psetex", "-unlink");
        run(primary, "LPUSH", "jobs", "one");
        try (Client redis = connect(adapter, LONG_RETRIES)) {
            assertUnknown(() -> redis.blpop("jobs"));

            assertThat(redis.incr("count")).isEqualTo(1);
            assertThat(redis.incr("count")).isEqualTo(2);
        }
    }

    /** Repeats the action if necessary, because a replica that a busy machine delays causes another WAIT. */
    private void assertWaits(long expected, Runnable action) {
        Await.asserted(TIMEOUT, () -> {
            long before = calls("wait");
            action.run();
            assertThat(calls("wait") - before).isEqualTo(expected);
        });
    }

    private long calls(String command) {
        Matcher calls = Pattern.compile("cmdstat_" + command + ":calls=(\\d+)").matcher(info("commandstats"));
        return calls.find() ? Long.parseLong(calls.group(1)) : 0;
    }

    private String info(String section) {
        try (Jedis node = new Jedis(primary.address())) {
            return node.info(section);
        }
    }

    private static void assertUnknown(ThrowingCallable write) {
        assertThatThrownBy(write).matches(ConfirmingAdapter::isUnknownOutcome);
    }

    private static void assertUnknown(Future<?> write) {
        assertThat(write)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .havingCause()
                .matches(ConfirmingAdapter::isUnknownOutcome);
    }
}
