package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests states in which the server responds to its agent, but refuses or blocks ordinary clients. */
class RefusedClientsIT {
    private final RedisBinary binary = RedisBinary.find();

    @Test
    void aVolatilePolicyWithoutKeysToEvictAndAWritePauseAreReported() {
        try (AgentHarness harness = AgentHarness.of(binary, 1);
                RedisProbe node = new RedisProbe(harness.redis.server(0).address())) {
            node.command("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
            node.command("CONFIG", "SET", "maxmemory", "1");
            awaitObstacle(harness, Optional.of(WriteObstacle.MEMORY_FULL));

            node.command("CONFIG", "SET", "maxmemory", "0");
            node.command("CLIENT", "PAUSE", "60000", "WRITE");
            awaitObstacle(harness, Optional.of(WriteObstacle.WRITES_PAUSED));

            node.command("CLIENT", "UNPAUSE");
            awaitObstacle(harness, Optional.empty());
        }
    }

    @Test
    void aServerThatStopsListeningAtItsAddressIsReported() {
        assumeTrue(binary.major() >= 7, "Redis 6.2 cannot change its port reliably");
        try (AgentHarness harness = AgentHarness.of(binary, 1);
                RedisProbe node = new RedisProbe(harness.redis.server(0).address())) {
            String port = node.config("port");
            // By its second check the agent has connected to the announced address. A new user in the report proves
            // that this check has run.
            harness.awaitCondition(0, condition -> true);
            node.command("ACL", "SETUSER", "marker");
            harness.awaitCondition(
                    0,
                    condition -> condition
                            .users()
                            .filter(users -> users.containsKey("marker"))
                            .isPresent());

            node.command("CONFIG", "SET", "port", Integer.toString(FreePorts.reserve()));
            awaitObstacle(harness, Optional.of(WriteObstacle.NOT_LISTENING));

            node.command("CONFIG", "SET", "port", port);
            awaitObstacle(harness, Optional.empty());
        }
    }

    private static void awaitObstacle(AgentHarness harness, Optional<WriteObstacle> wanted) {
        assertThat(harness.awaitCondition(0, condition -> condition.obstacle().equals(wanted))
                        .release())
                .isPresent();
    }
}
