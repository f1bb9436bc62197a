package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.agent.health.ServingRole;
import io.slotkeeper.agent.node.RedisAddress;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleHookRunnerTest {
    @Test
    void aHungProgramIsKilledAndTheLatestRoleFollows(@TempDir Path directory) throws IOException {
        Path calls = Files.createFile(directory.resolve("calls"));
        Path script = Files.writeString(
                directory.resolve("hook"), "echo \"$2 $3\" >>\"$1\"\n[ \"$2\" != none ] || sleep 600\n");
        RoleHook hook = new RoleHook(List.of("sh", script.toString(), calls.toString()), Duration.ofSeconds(1));
        Vertx vertx = Vertx.vertx();
        try {
            RoleHookRunner runner = new RoleHookRunner(vertx, hook, "a1", () -> "two words; $HOME");

            vertx.runOnContext(now -> List.of(ServingRole.NONE, ServingRole.REPLICA, ServingRole.PRIMARY)
                    .forEach(runner::onRole));

            Awaitility.await().until(() -> Files.readAllLines(calls).size() == 2);
            assertThat(Files.readAllLines(calls)).containsExactly("none two words; $HOME", "primary two words; $HOME");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void invalidOptionsAreExplained() {
        AgentOptionsBuilder options = new AgentOptionsBuilder("a1", RedisAddress.tcp("127.0.0.1", 6379));

        assertThatThrownBy(() -> options.withGroup("my master").build()).hasMessageContaining("is not a group name");
        assertThatThrownBy(() -> options.withGroup("").build()).hasMessageContaining("is not a group name");
        assertThatThrownBy(() -> RoleHook.parse(" ", Duration.ofSeconds(1))).hasMessageContaining("is empty");
        assertThatThrownBy(() -> RoleHook.parse("vip", Duration.ZERO)).hasMessageContaining("1 ms or more");
    }
}
