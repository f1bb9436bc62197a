package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.KeyValue;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import io.slotkeeper.client.lettuce.OutcomeUnknownException;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;

/** Tests which commands the Lettuce adapter retries, and which it keeps Lettuce from resending. */
class LettuceRetriesIT extends SingleShardAdapterFixture {
    private FollowingClusterClient client;
    private StatefulRedisClusterConnection<String, String> connection;

    @BeforeEach
    void connect() {
        client = FollowingClusterClient.create(
                slots, List.of(RedisURI.create("redis://" + primary.address())), RetryPolicy.DEFAULT);
        connection = client.connect();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aRedirectedPopSurvivesADisconnectFromItsFormerNode() {

        promoteReplica();
        cluster.awaitHealthy(TIMEOUT);
        Future<KeyValue<String, String>> job = connection.async().blpop(0, "jobs");
        awaitInfo(replica, "blocked_clients", "1");
        StatefulRedisConnection<String, String> former =
                connection.getConnection(primary.address().getHost(), primary.port());
        CompletableFuture<Void> ended = new CompletableFuture<>();
        former.addListener(new RedisConnectionStateListener() {
            @Override
            public void onRedisDisconnected(RedisChannelHandler<?, ?> which) {
                ended.complete(null);
            }
        });

        run(primary, "CLIENT", "KILL", "TYPE", "normal");
        assertThat(ended).succeedsWithin(TIMEOUT);
        run(replica, "LPUSH", "jobs", "one");

        assertThat(job).succeedsWithin(TIMEOUT).isEqualTo(KeyValue.just("jobs", "one"));
    }

    /** Simulates a crash of a primary that the application has not connected to yet. */
    @Test
    void aWriteWaitsWhileItsPrimaryRefusesConnections() {
        int unusedPort = FreePorts.reserve();
        try {
            coordinator.skipTo(
                    ScriptedCoordinator.node("f".repeat(40), new HostAndPort("127.0.0.1", unusedPort)),
                    nodeJson(primary));
            Awaitility.await().until(() -> client.getPartitions().getPartition("127.0.0.1", unusedPort) != null);
            client.refreshPartitions();

            Future<Long> count = connection.async().incr("count");
            assertThat(count).failsWithin(Duration.ofMillis(300)).withThrowableOfType(TimeoutException.class);
            coordinator.skipTo(nodeJson(primary), nodeJson(replica));

            assertThat(count).succeedsWithin(TIMEOUT).isEqualTo(1L);
        } finally {
            FreePorts.release(unusedPort);
        }
    }

    /** A resent BLPOP would block the connection again. */
    @Test
    void aCommandWithUnknownOutcomeIsNotResentAfterAReconnect() {
        Future<?> job = connection.async().blpop(0, "jobs");
        awaitInfo(primary, "blocked_clients", "1");

        run(primary, "CLIENT", "KILL", "TYPE", "normal");
        assertThat(job).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(OutcomeUnknownException.class);
        run(primary, "LPUSH", "jobs", "one");

        assertThat(connection.sync().llen("jobs")).isOne();
    }

    @Test
    void aRejectedWriteIsNotRetriedAfterItsTimeout() {
        setFenced(true);
        connection.setTimeout(Duration.ofMillis(300));
        assertThatThrownBy(() -> connection.sync().set("k", "old")).isInstanceOf(RedisCommandTimeoutException.class);
        connection.setTimeout(TIMEOUT);
        // This read is queued behind any attempt that is still in flight.
        connection.async().get("k").toCompletableFuture().join();

        setFenced(false);

        Awaitility.await()
                .during(Duration.ofMillis(500))
                .atMost(Duration.ofSeconds(5))
                .until(() -> run(primary, "EXISTS", "k").equals(0L));
    }

    @Test
    void aWriteThatWasCancelledWhileItWaitedForAConnectionIsNotSent() {
        connection.sync().get("k");
        StatefulRedisConnection<String, String> link =
                connection.getConnection(primary.address().getHost(), primary.port());
        try (RedisProbe node = new RedisProbe(primary.address())) {
            node.command("CONFIG", "SET", "maxclients", "1");
            try {
                node.command("CLIENT", "KILL", "TYPE", "normal");
                Await.until(TIMEOUT, () -> "the connection to close", () -> !link.isOpen());
                connection.async().set("k", "old").cancel(false);
            } finally {
                node.command("CONFIG", "SET", "maxclients", "1000");
            }
        }

        assertThat(connection.sync().get("k")).isNull();
    }

    @Test
    void aManuallyFlushedWriteIsRetried() {
        connection.sync().get("count");
        setFenced(true);
        connection.setAutoFlushCommands(false);
        Future<Long> count = connection.async().incr("count");
        connection.flushCommands();
        Await.until(TIMEOUT, () -> "a retry", () -> client.retryCount() > 0);

        setFenced(false);

        assertThat(count).succeedsWithin(TIMEOUT).isEqualTo(1L);
    }

    @Test
    void aManuallyFlushedWriteFollowsARedirection() {
        promoteReplica();
        cluster.awaitHealthy(TIMEOUT);
        connection.setAutoFlushCommands(false);

        Future<Long> count = connection.async().incr("count");
        connection.flushCommands();

        assertThat(count).succeedsWithin(TIMEOUT).isEqualTo(1L);
    }

    /** A demoted node closes the connection of a blocked client without running the commands that are queued on it. */
    @Test
    void aWriteBehindABlockedCommandSurvivesASwitchover() {
        Future<KeyValue<String, String>> job = connection.async().blpop(1, "jobs");
        Future<Long> count = connection.async().incr("count");
        awaitInfo(primary, "blocked_clients", "1");

        promoteReplica();

        assertThat(job).succeedsWithin(TIMEOUT);
        assertThat(count).succeedsWithin(TIMEOUT);
        assertThat(client.unknownOutcomeCount()).isZero();
    }

    @Test
    void aReplicaThatIsDownLeavesThePartitionsUntilItIsUp() {
        coordinator.skipTo(nodeJson(primary), nodeJson(replica).replace("\"zone\"", "\"down\":true,\"zone\""));
        Awaitility.await().until(() -> client.getPartitions().size() == 1);

        coordinator.skipTo(nodeJson(primary), nodeJson(replica));
        Awaitility.await().until(() -> client.getPartitions().size() == 2);
    }

    /** Spring's health check picks a random node, which may have died before any map says so. */
    @Test
    void anotherNodeAnswersOnlyClusterInfoForAnUnreachableNode() {
        int unusedPort = FreePorts.reserve();
        try {
            String id = "f".repeat(40);
            coordinator.skipTo(
                    nodeJson(primary), ScriptedCoordinator.node(id, new HostAndPort("127.0.0.1", unusedPort)));
            Awaitility.await().until(() -> slots.map().nodes().anyMatch(node -> node.port() == unusedPort));

            for (StatefulRedisConnection<String, String> node : List.of(
                    connection.getConnectionAsync(id).join(), connection.getConnection("127.0.0.1", unusedPort))) {
                assertThat(node.sync().clusterInfo()).contains("cluster_state:ok");
                assertThatThrownBy(() -> node.sync().dbsize()).isInstanceOf(RedisException.class);
            }
        } finally {
            FreePorts.release(unusedPort);
        }
    }

    /**
     * A retry would append its reply to the first half of the original reply. The reply is larger than the socket
     * buffers.
     */
    @Test
    void aReadWithAPartialReplyIsNotRetried() {
        for (int i = 0; i < 400; i++) {
            connection.sync().rpush("list", "x".repeat(100_000));
        }
        AtomicBoolean cut = new AtomicBoolean();

        Future<Long> elements = connection
                .async()
                .lrange(
                        element -> {
                            if (!cut.getAndSet(true)) {
                                run(primary, "CLIENT", "KILL", "TYPE", "normal");
                            }
                        },
                        "list",
                        0,
                        -1);

        assertThat(elements)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(OutcomeUnknownException.class);
    }
}
