package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests the components of an agent process in a real two-member Hazelcast cluster. */
class AgentNodeIT {
    @Test
    void joinsSendsHeartbeatsExecutesACommandAndLeaves() {
        int seed = FreePorts.reserve();
        int port = FreePorts.reserve();
        ClusterBus coordinator =
                AgentHarness.get(HazelcastBus.start(busOptions("c1", BusMember.Role.COORDINATOR, seed, seed)));
        BlockingQueue<AgentReport> reports = new LinkedBlockingQueue<>();
        Heartbeats.listen(coordinator.transport(), heartbeat -> reports.add(heartbeat.report()));
        try (LocalRedisGroup redis = LocalRedisGroup.start(1)) {
            ClusterBus bus = AgentHarness.get(HazelcastBus.start(busOptions("a1", BusMember.Role.AGENT, port, seed)));
            AgentOptions options = new AgentOptionsBuilder(
                            "a1",
                            RedisAddress.parse("127.0.0.1:" + redis.server(0).port()))
                    .build();
            Agent agent = new Agent(bus.vertx(), bus.transport(), options);
            AgentHarness.get(agent.start());
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> Optional.ofNullable(reports.poll())
                            .filter(report -> report.process() == ProcessState.UP)
                            .isPresent());
            byte[] command =
                    new GuardedCommand(1, new Guard(1, "", 0, Long.MAX_VALUE), new AgentCommand.Report()).encode();
            CommandReply reply = CommandReply.decode(AgentHarness.get(
                    coordinator.transport().request(agent.identity().commandAddress(), command, 5_000)));
            assertThat(reply.result()).isEqualTo(CommandReply.Result.DONE);
            AgentHarness.get(agent.stop());
            AgentHarness.get(bus.close());
        } finally {
            AgentHarness.get(coordinator.close());
            FreePorts.release(seed);
            FreePorts.release(port);
        }
    }

    @Test
    void heartbeatsCarryEverySection() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1)) {
            Heartbeat heartbeat = harness.awaitHeartbeat(
                    0, each -> each.load().isPresent() && each.condition().isPresent());

            assertThat(heartbeat.leaseStatus()).isPresent();
            assertThat(heartbeat.externalAddress()).isPresent();
            assertThat(heartbeat
                            .data()
                            .orElseThrow()
                            .isAbout(heartbeat.report().nodeState().orElseThrow()))
                    .isTrue();
            assertThat(heartbeat.capabilities().orElseThrow().has(Capability.FENCES_SCRIPTS))
                    .isTrue();
        }
    }

    private static BusOptions busOptions(String name, BusMember.Role role, int port, int seed) {
        return new BusOptions(
                new BusMember(name, role, ""),
                "127.0.0.1",
                port,
                List.of("127.0.0.1:" + seed),
                Optional.empty(),
                0,
                Optional.empty());
    }
}
