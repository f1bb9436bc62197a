package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OwnAddressIT {
    private final AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1);

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void aNodeThatListsItsOldAddressLearnsTheNewOneDuringAnIntroduction() throws Exception {
        String before = harness.awaitState(0, state -> true).runId();
        RedisServer server = harness.redis.server(0);
        server.stop();
        Path file = server.options().directory().resolve("nodes.conf");
        Files.writeString(file, Files.readString(file).replaceFirst(" [0-9.]*:", " 127.0.0.9:"));
        harness.restart(0);
        harness.awaitState(0, state -> !state.runId().equals(before));
        try (RedisProbe probe = new RedisProbe(server.address())) {
            assertThat(probe.command("CLUSTER", "NODES").toString()).contains("127.0.0.9:");

            harness.execute(0, new AgentCommand.Meet(List.of(harness.endpoint(0))));

            await().untilAsserted(
                            () -> assertThat(probe.command("CLUSTER", "NODES").toString())
                                    .contains(server.address() + "@")
                                    .doesNotContain("127.0.0.9:"));
        }
    }
}
