package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** An agent that loses the connection to a real server reports an exit only if the server has exited. */
@Tag("quick")
@EnabledOnOs(OS.LINUX)
class LostContactIT {

    @Test
    void aServerThatStopsListeningIsNotGoneUntilItExits() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1, RedisServerOptions::withoutClusterMode);
                RedisProbe server = new RedisProbe(harness.redis.server(0).address())) {
            harness.await(0, report -> report.guardStatus().canKill());

            server.command("CONFIG", "SET", "bind", "127.0.0.2");
            server.command("CLIENT", "KILL", "TYPE", "normal");

            AgentReport hidden = harness.awaitHeartbeat(
                            0,
                            heartbeat -> heartbeat.report().process() == ProcessState.BUSY
                                    && lossOf(heartbeat) == ContactLoss.NO_REPLY)
                    .report();
            assertThat(hidden.downMicros()).isZero();
            assertNeverGone(harness);

            harness.redis.server(0).kill9();
            AgentReport gone = harness.await(0, report -> report.process() == ProcessState.GONE)
                    .report();
            assertThat(gone.sentNanos() - gone.downMicros() * 1000)
                    .as("the absence begins with the exit")
                    .isGreaterThan(hidden.sentNanos());
        }
    }

    @Test
    void aProxyThatDiesIsNoEvidence() {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, RedisServerOptions::withoutClusterMode)) {
            try (ScriptedProxy proxy =
                    new ScriptedProxy(harness.redis.server(0).address(), words -> hideProcess(harness, words))) {
                harness.startAgent(new AgentOptionsBuilder("a0", RedisAddress.tcp("127.0.0.1", proxy.port())));
                harness.awaitCondition(0, condition -> true);
            }
            try (RedisProbe server = new RedisProbe(harness.redis.server(0).address())) {
                server.command("CLIENT", "KILL", "TYPE", "normal");
            }

            harness.awaitHeartbeat(0, heartbeat -> lossOf(heartbeat) == ContactLoss.REFUSED);
            assertNeverGone(harness);
        }
    }

    @Test
    void onlyAFrozenProcessCountsAsAbsent() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1)) {
            harness.await(0, report -> report.guardStatus().canKill());

            harness.redis.server(0).sigstop();

            assertThat(harness.await(0, report -> report.process() == ProcessState.HUNG)
                            .report()
                            .downMicros())
                    .isPositive();
        }
    }

    /** Makes the server look like one in another PID namespace. */
    private static Optional<Object> hideProcess(AgentHarness harness, List<String> words) {
        if (!words.equals(List.of("INFO", "server"))) {
            return Optional.empty();
        }
        try (RedisProbe server = new RedisProbe(harness.redis.server(0).address())) {
            return Optional.of(String.valueOf(server.command("INFO", "server"))
                    .replaceFirst("process_id:[0-9]+", "process_id:1")
                    .getBytes(StandardCharsets.UTF_8));
        }
    }

    private static ContactLoss lossOf(Heartbeat heartbeat) {
        return heartbeat.condition().map(NodeCondition::contactLoss).orElse(ContactLoss.NONE);
    }

    private static void assertNeverGone(AgentHarness harness) {
        assertThat(harness.received(0))
                .noneMatch(received -> received.report().process() == ProcessState.GONE
                        && received.report().nodeState().isPresent());
    }
}
