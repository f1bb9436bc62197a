package io.slotkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerClassPathTest {
    @TempDir
    private Path lib;

    @Test
    void keepsOnlyTheJarsOfEachServerInTheirOrder() {
        String all =
                "slotkeeper-cli-1.jar ratis-server-3.jar hazelcast-5.jar kubernetes/snakeyaml-engine-2.jar s3-2.jar vertx-redis-client-5.jar";

        assertThat(ServerClassPath.AGENT.filter(all))
                .isEqualTo("slotkeeper-cli-1.jar hazelcast-5.jar vertx-redis-client-5.jar");
        assertThat(ServerClassPath.COORDINATOR.filter(all))
                .isEqualTo("slotkeeper-cli-1.jar ratis-server-3.jar hazelcast-5.jar");
    }

    @Test
    void usesTheJarOfAServerOnlyIfItExists() throws IOException {
        String program = lib.resolve("slotkeeper.jar").toString();
        Path agent = Files.createFile(lib.resolve("agent.jar"));

        assertThat(ServerClassPath.AGENT.resolve(program)).isEqualTo(agent.toString());
        assertThat(ServerClassPath.COORDINATOR.resolve(program)).isEqualTo(program);
    }
}
