package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.Agent;
import io.slotkeeper.agent.AgentEndpoints;
import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.LostWritesOptions;
import io.slotkeeper.agent.OutsideAddress;
import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.BusOptions;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.HazelcastBus;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.coordinator.Coordinator;
import io.slotkeeper.coordinator.CoordinatorOptions;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.notify.NotifyOptions;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.detect.DetectionSettings;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.DrillPermission;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One coordinator and one agent in this JVM. The heartbeat timeout is longer than the test waits, so only membership can reveal the departure. */
class MembershipIT {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long HEARTBEAT_TIMEOUT_MILLIS = 60_000;

    private final int seedPort = FreePorts.reserve();
    private final int raftPort = FreePorts.reserve();
    private final int agentPort = FreePorts.reserve();
    private final List<String> seeds = List.of(HOST + ":" + seedPort);

    @AfterEach
    void releasePorts() {
        List.of(seedPort, raftPort, agentPort).forEach(FreePorts::release);
    }

    @Test
    void anAgentThatLeavesIsLostBeforeTheHeartbeatTimeout(@TempDir Path dataDir) throws Exception {
        Coordinator coordinator = await(Coordinator.starting(options(dataDir)).future());
        try (LocalRedisGroup redis = LocalRedisGroup.start(1)) {
            BusMember self = new BusMember("a1", BusMember.Role.AGENT, "");
            ClusterBus bus = await(HazelcastBus.start(
                    new BusOptions(self, HOST, agentPort, seeds, Optional.empty(), 0, Optional.empty())));
            try {
                RedisAddress node = RedisAddress.tcp(HOST, redis.server(0).port());
                await(new Agent(bus.vertx(), bus.transport(), agentOptions(node)).start());
                awaitAgent(coordinator, "joined", true);
            } finally {
                await(bus.close());
            }

            awaitAgent(coordinator, "left", false);
            assertThat(get(coordinator, "/metrics")).contains("slotkeeper_member_up{member=\"a1\",role=\"agent\"} 0");
        } finally {
            await(coordinator.stop());
        }
    }

    private static void awaitAgent(Coordinator coordinator, String membership, boolean alive) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    JsonObject node = new JsonObject(get(coordinator, "/v1/nodes/a1"));
                    assertThat(node.getString("membership")).isEqualTo(membership);
                    assertThat(node.getBoolean("agentAlive")).isEqualTo(alive);
                    assertThat(node.getString("role")).isEqualTo("primary");
                });
    }

    private static String get(Coordinator coordinator, String path) throws IOException {
        URI uri = URI.create("http://" + HOST + ":" + coordinator.httpPort() + path);
        try (InputStream body = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private CoordinatorOptions options(Path dataDir) {
        ControlOptions defaults = ControlOptions.of(new ClusterSettings(1, 0));
        return new CoordinatorOptions(
                "c1",
                HOST,
                0,
                seedPort,
                seeds,
                Map.of("c1", HOST + ":" + raftPort),
                dataDir,
                0,
                0,
                "",
                Replacement.NEVER,
                DrillPermission.NONE,
                AccessOptions.OPEN,
                Optional.empty(),
                TopologyOptions.forPort(0),
                NotifyOptions.NONE,
                new ControlOptions(
                        defaults.desiredSize(),
                        defaults.clusterExpected(),
                        new DetectionSettings(HEARTBEAT_TIMEOUT_MILLIS, 0, 50),
                        defaults.failover(),
                        ControlOptions.DEFAULT_LEASE_MILLIS,
                        defaults.policies(),
                        false,
                        0,
                        defaults.migration()),
                Optional.empty());
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static AgentOptions agentOptions(RedisAddress node) {
        return new AgentOptions(
                "a1",
                node,
                Optional.empty(),
                OutsideAddress.NONE,
                "",
                Optional.empty(),
                Optional.empty(),
                AgentTiming.defaults(),
                new AgentEndpoints(HOST, 0, 0, 0, AccessOptions.OPEN, Optional.empty()),
                DrillPermission.NONE,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                RenamedCommands.NONE,
                LostWritesOptions.DEFAULTS);
    }
}
