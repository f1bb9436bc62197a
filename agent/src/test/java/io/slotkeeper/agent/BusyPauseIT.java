package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** Tests a primary that a slow read keeps busy while its writes are paused. */
class BusyPauseIT {
    private static final RedisBinary BINARY = RedisBinary.find();

    @Test
    void aLonePrimaryThatIsBusyBeyondItsPauseSurvivesAndRejectsTheBlockedWrites() {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1, options -> options.withLine(BINARY.debugLine()));
                Jedis writer = new Jedis(
                        harness.redis.server(0).address(),
                        DefaultJedisClientConfig.builder().timeoutMillis(20_000).build());
                Jedis reader = new Jedis(
                        harness.redis.server(0).address(),
                        DefaultJedisClientConfig.builder().timeoutMillis(20_000).build())) {
            startLonePrimary(harness);
            writer.set("count", "1");
            harness.expectDone(0, new AgentCommand.PauseWrites(1500));
            Future<Long> waiting = CompletableFuture.supplyAsync(() -> writer.incr("count"));
            Awaitility.await()
                    .until(() -> waiting.isDone() || reader.info("clients").contains("blocked_clients:1"));

            reader.sendCommand(() -> SafeEncoder.encode("DEBUG"), "SLEEP", "3");

            assertThat(waiting)
                    .failsWithin(Duration.ofSeconds(15))
                    .withThrowableThat()
                    .withMessageContaining("NOREPLICAS");
            assertThat(reader.get("count")).isEqualTo("1");
        }
    }

    /** The first pause may protect slots that the Raft log has already assigned to another shard. */
    @Test
    void aSecondPauseThatIsConfirmedTooLateDoesNotEndTheFirst() throws IOException {
        try (AgentHarness harness = AgentHarness.of(BINARY, 1, options -> options.withLine(BINARY.debugLine()));
                RedisProbe writer = new RedisProbe(harness.redis.server(0).address());
                RedisProbe reader = new RedisProbe(harness.redis.server(0).address());
                Socket slow = new Socket(
                        InetAddress.getLoopbackAddress(),
                        harness.redis.server(0).port())) {
            startLonePrimary(harness);
            harness.expectDone(0, new AgentCommand.PauseWrites(60_000));
            slow.getOutputStream().write(SafeEncoder.encode("DEBUG SLEEP 1\r\n"));
            assumeTrue(
                    harness.execute(0, new AgentCommand.PauseWrites(100)).text().contains("too busy"),
                    "the machine is too busy to send the command during DEBUG SLEEP");

            Future<?> write = CompletableFuture.runAsync(() -> writer.command("SET", "k", "lost"));
            Awaitility.await()
                    .until(() ->
                            write.isDone() || reader.info("blocked_clients").equals("1"));

            assertThat(reader.get("k")).isEmpty();
        }
    }

    private static void startLonePrimary(AgentHarness harness) {
        harness.awaitState(0, state -> true);
        harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        harness.awaitState(0, ReportedNodeState::clusterOk);
        harness.await(0, report -> report.guardStatus().enforcesLease());
    }
}
