package io.slotkeeper.agent;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests behaviour that depends on a replica's REPLCONF ACK when the replica's own timer is late. Node 1 is the replica
 * of node 0.
 */
class ReplicaAcksIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private AgentHarness harness;
    private RedisProbe primary;
    private RedisProbe replica;

    /** Excludes Redis 8, which streams the writes in parallel with the full sync. */
    static Stream<RedisBinary> binaries() {
        return Stream.concat(RedisBinary.all(), Stream.of(RedisBinary.embedded()))
                .filter(binary -> binary.isValkey() || binary.major() < 8);
    }

    @AfterEach
    void tearDown() {
        primary.close();
        replica.close();
        harness.close();
    }

    /** Each slow command delays the replica's timer, which then acknowledges only every few seconds. */
    @Test
    void aReplicaThatRunsSlowCommandsStaysAGoodReplica() {
        start(RedisBinary.find());
        harness.formPair();
        harness.expectDone(0, new AgentCommand.RequireReplicas(1));
        replica.command("CONFIG", "SET", "hz", "100");

        await("writes that are all accepted")
                .pollInterval(Duration.ofMillis(1))
                .during(Duration.ofSeconds(4))
                .atMost(TIMEOUT)
                .ignoreExceptionsMatching(refusal -> refusal.getMessage().contains("NOREPLICAS"))
                .until(() -> {
                    replica.command("DEBUG", "SLEEP", "0.1");
                    return primary.command("SET", "key", "value") != null;
                });
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void writesReachAReplicaThatAcknowledgedItsFullSyncTooEarly(RedisBinary binary) throws IOException {
        start(binary);
        long child = startFullSyncAndStopChild();
        try {
            harness.awaitState(1, ReportedNodeState::linkUp);
            replica.command("DEBUG", "PAUSE-CRON", "1");
            primary.command("SET", "after", "the copy");
        } finally {
            Signals.send("CONT", child);
        }

        harness.awaitState(1, state -> state.keys() == 2);
        await("the agent to stop requesting acknowledgements").atMost(TIMEOUT).until(() -> !isAckRequested());
    }

    private boolean isAckRequested() {
        return replica.command("CLIENT", "LIST", "TYPE", "normal").toString().contains("cmd=replconf");
    }

    /**
     * Starts a full sync, stops the RDB child just before it exits, and returns the child's PID. The child exits once
     * the server has read all its output, so the child can be caught while the server is stopped.
     */
    private long startFullSyncAndStopChild() throws IOException {
        RedisServer server = harness.redis.server(0);
        Path log = server.options().directory().resolve("redis.log");
        harness.meetPair();
        primary.command("SET", "before", "the copy");
        primary.command("CONFIG", "SET", "rdb-key-save-delay", "900000");
        harness.expectDone(0, new AgentCommand.AllowSync());
        harness.expectDone(1, new AgentCommand.Follow(harness.id(0)));
        await("a full sync")
                .atMost(TIMEOUT)
                .until(() -> !primary.info("total_forks").equals("0"));
        server.sigstop();
        try {
            assumeFalse(Files.readString(log).contains("done reading from pipe"), "too busy to catch the child");
            long child = ProcessHandle.of(server.pid())
                    .orElseThrow()
                    .children()
                    .findAny()
                    .orElseThrow()
                    .pid();
            await("the child's last log line")
                    .atMost(TIMEOUT)
                    .until(() -> Files.readString(log).contains(child + ":C"));
            Signals.send("STOP", child);
            return child;
        } finally {
            server.sigcont();
        }
    }

    private void start(RedisBinary binary) {
        String debugging = binary.debugLine();
        harness = new AgentHarness(
                binary, 2, options -> options.withPersistence(false).withLine(debugging));
        // An agent that never had a lease fences nothing, however busy the machine is.
        harness.grantingLeases = false;
        harness.startAgent(harness.options(0));
        harness.startAgent(harness.options(1));
        primary = new RedisProbe(harness.redis.server(0).address());
        replica = new RedisProbe(harness.redis.server(1).address());
    }
}
