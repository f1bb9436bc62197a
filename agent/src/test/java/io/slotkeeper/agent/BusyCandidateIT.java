package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LongScript;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the promotion of a replica that is not reading its replication stream, as during a slow command or a fork. Node
 * 1 is the replica of node 0.
 */
class BusyCandidateIT {
    /**
     * Enough writes for the server to need several reads. More might not fit into the replica's socket buffer, and the
     * host of a dead process may drop the rest.
     */
    private static final int FEW_WRITES = 56;

    private static final int MANY_WRITES = 3000;
    private static final String VALUE = "x".repeat(1000);

    /**
     * Has one line per socket: number, local address, peer address, state, and the bytes that the peer has not
     * acknowledged.
     */
    private static final Path SOCKETS = Path.of("/proc/net/tcp");

    private AgentHarness harness;
    private RedisServer primary;
    private RedisServer replica;
    private int acknowledged;

    static Stream<RedisBinary> binaries() {
        return Stream.concat(RedisBinary.all(), Stream.of(RedisBinary.embedded()));
    }

    @AfterEach
    void tearDown() {
        harness.close();
    }

    @Test
    void theReplicaKeepsAllWritesOfItsDeadPrimary() {
        writeToAStoppedReplica(RedisBinary.find(), FEW_WRITES);
        killPrimaryOnceAllIsSent();
        Future<CommandReply> reply = promoteBefore(Long.MAX_VALUE);

        replica.sigcont();

        assertPromotedWithAllKeys(reply);
    }

    /** The replication link stays up. */
    @ParameterizedTest
    @MethodSource("binaries")
    void theReplicaKeepsAllWritesOfItsFencedPrimary(RedisBinary binary) {
        writeToAStoppedReplica(binary, MANY_WRITES);
        harness.expectDone(0, new AgentCommand.Fence());
        Future<CommandReply> reply = promoteBefore(Long.MAX_VALUE);

        replica.sigcont();

        assertPromotedWithAllKeys(reply);
    }

    /** The leader repeats a command whose outcome is unknown. After a failure it would skip the replica. */
    @Test
    void aPromotionThatExpiresWhileWaitingHasAnUnknownOutcome() {
        writeToAStoppedReplica(RedisBinary.find(), FEW_WRITES);
        killPrimaryOnceAllIsSent();
        long deadline = System.nanoTime() + Duration.ofMillis(1500).toNanos();
        Future<CommandReply> reply = promoteBefore(deadline);
        await().until(() -> System.nanoTime() - deadline > 0);

        replica.sigcont();

        assertThat(AgentHarness.get(reply).result()).isEqualTo(Result.UNKNOWN);
        try (RedisProbe node = new RedisProbe(replica.address())) {
            assertThat(node.role().primary()).isFalse();
        }
        assertPromotedWithAllKeys(promoteBefore(Long.MAX_VALUE));
    }

    /**
     * The BUSY replies have no link state and must not be mistaken for a link that is down. After a failure the leader
     * chooses another replica.
     */
    @Test
    void promotionFailsWhileTheReplicaRunsALongScript() {
        formPair(RedisBinary.find());
        AgentCommand promotion = promotionOf(harness.state(1).runId());
        LongScript script = new LongScript(replica.address());
        try (script) {
            write(0, FEW_WRITES);
            harness.expectDone(0, new AgentCommand.Fence());
            CommandReply reply = harness.promote(1, promotion);
            assertThat(reply.result()).isEqualTo(Result.FAILED);
            assertThat(reply.text()).contains("rejects INFO replication, so its replication offset is unknown");
        }

        assertPromotedWithAllKeys(promoteBefore(Long.MAX_VALUE));
    }

    private void formPair(RedisBinary binary) {
        harness = AgentHarness.of(binary, 2, options -> options.withPersistence(false));
        harness.formPair();
        primary = harness.redis.server(0);
        replica = harness.redis.server(1);
        // An agent that has just started refuses every promotion, so wait until that period is over.
        assertThat(harness.promote(1, promotionOf("another process")).result()).isEqualTo(Result.FAILED);
        // A primary whose replica is stopped gets no peer lease, so a late lease renewal would fence it during the
        // writes.
        harness.lease = LeaseTiming.ofLease(10_000);
    }

    private void writeToAStoppedReplica(RedisBinary binary, int writes) {
        formPair(binary);
        write(0, 1);
        harness.awaitState(1, state -> state.keys() == 1);
        replica.sigstop();
        write(1, writes);
    }

    private void write(int from, int to) {
        acknowledged = to;
        try (RedisProbe node = new RedisProbe(primary.address())) {
            for (int i = from; i < to; i++) {
                node.command("SET", "k" + i, VALUE);
            }
            // The server may reply to a write before replicating it, but it replicates the write before replying to the
            // next command.
            node.command("PING");
        }
    }

    /**
     * Kills the primary once its send queues are empty. Its host may hold the last writes back for a delayed ACK, and
     * drops them when the replica sends data to the dead process.
     */
    private void killPrimaryOnceAllIsSent() {
        assumeTrue(Files.isReadable(SOCKETS), "needs " + SOCKETS);
        Pattern sending = Pattern.compile(": [0-9A-F]+:%04X [0-9A-F:]+ 01 (?!00000000)".formatted(primary.port()));
        await("empty send queues")
                .until(() -> !sending.matcher(Files.readString(SOCKETS)).find());
        primary.kill9();
    }

    /**
     * Sends the promotion and returns once the agent has started it. The agent handles commands in arrival order, and
     * refuses a command with an old term without querying its node.
     */
    private Future<CommandReply> promoteBefore(long deadline) {
        Future<CommandReply> reply =
                harness.send(1, promotionOf(harness.state(1).runId()), new Guard(harness.term, "s1", 1, deadline));
        harness.execute(1, new AgentCommand.Report(), new Guard(harness.term - 1, "", 0, Long.MAX_VALUE));
        return reply;
    }

    private AgentCommand promotionOf(String runId) {
        return new AgentCommand.Promote(
                SlotSet.all(),
                SlotSet.empty(),
                0,
                runId,
                harness.state(0).runId(),
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    private void assertPromotedWithAllKeys(Future<CommandReply> pendingReply) {
        CommandReply reply = AgentHarness.get(pendingReply);
        assertThat(reply.result()).as(reply.text()).isEqualTo(Result.DONE);
        assertThat(reply.report().nodeState().orElseThrow().keys()).isEqualTo(acknowledged);
    }
}
