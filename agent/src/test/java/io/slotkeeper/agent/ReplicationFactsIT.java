package io.slotkeeper.agent;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The priority and the replica count that an agent reports for a real server. */
@Tag("quick")
class ReplicationFactsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void theFirstNodeStateHasThePriorityAndChangesFollow() {
        try (AgentHarness harness =
                        new AgentHarness(RedisBinary.find(), 2, server -> server.withLine("replica-priority 0"));
                RedisProbe server = new RedisProbe(harness.redis.server(0).address())) {
            harness.startAgent(harness.options(0));
            harness.startAgent(harness.options(1).withPriority(7));

            assertThat(harness.awaitFirstState(0).condition().orElseThrow().priority())
                    .hasValue(0);
            assertThat(harness.awaitFirstState(1).condition().orElseThrow().priority())
                    .hasValue(7);

            server.command("CONFIG", "SET", "replica-priority", "2147483647");
            harness.awaitCondition(
                    0, condition -> condition.priority().equals(OptionalInt.of(NodeCondition.MAX_PRIORITY)));
        }
    }

    @Test
    void aReplicaReportsTheCommandsThatItCannotApply() {
        AtomicInteger databases = new AtomicInteger(16);
        try (GroupHarness group = GroupHarness.formed(
                        RedisBinary.find(), 2, server -> server.withLine("databases " + databases.getAndSet(4)));
                RedisProbe primary =
                        new RedisProbe(group.harness.redis.server(0).address())) {
            group.harness.awaitCondition(
                    0, condition -> condition.responsiveReplicas().equals(OptionalInt.of(1)));
            NodeCondition before = group.harness.awaitCondition(1, condition -> true);
            assertThat(before.settings()).containsEntry("databases", "4");
            assertThat(before.applyErrors()).isZero();

            primary.command("SELECT", "9");
            primary.command("SET", "key", "value");

            group.harness.awaitCondition(1, condition -> condition.applyErrors() > 0);

            group.harness.redis.server(1).sigstop();
            group.harness.awaitCondition(
                    0,
                    condition -> condition.responsiveReplicas().equals(OptionalInt.of(0))
                            && condition.connectedReplicas().equals(OptionalInt.of(1)));
        }
    }

    /** Backups and imports behave like this client until it acknowledges a real offset. */
    @Test
    void aClientWithoutAPortCountsOnceItCanAnswerWait() throws IOException {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1);
                RedisProbe server = new RedisProbe(harness.redis.server(0).address());
                Socket client = new Socket(
                        InetAddress.getLoopbackAddress(),
                        harness.redis.server(0).port())) {
            harness.awaitCondition(0, condition -> condition.priority().isPresent());
            server.command("CONFIG", "SET", "repl-diskless-sync", "no");
            client.getOutputStream().write("PSYNC ? -1\r\n".getBytes(US_ASCII));
            await().atMost(TIMEOUT).until(() -> server.info("connected_slaves").equals("1"));
            await().atMost(TIMEOUT).until(() -> server.info("slave0").contains("state=online"));
            client.getOutputStream().write("REPLCONF ACK 0\r\n".getBytes(US_ASCII));

            // The new priority shows that the agent has probed the server since.
            server.command("CONFIG", "SET", "replica-priority", "5");
            NodeCondition later =
                    harness.awaitCondition(0, condition -> condition.priority().equals(OptionalInt.of(5)));
            assertThat(later.connectedReplicas()).hasValue(0);

            client.getOutputStream().write("REPLCONF ACK 1\r\n".getBytes(US_ASCII));
            harness.awaitCondition(0, condition -> condition.connectedReplicas().equals(OptionalInt.of(1)));
        }
    }
}
