package io.slotkeeper.agent.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the shared parts of the agent use Redis Cluster only through {@link NodeDriver}. */
class DriverBoundaryTest {
    private static final Path SOURCES = Path.of("src/main/java/io/slotkeeper/agent");
    private static final List<String> CLUSTER_PACKAGES = List.of("driver/cluster", "slots", "copy", "gate");
    private static final Pattern CLUSTER_CODE =
            Pattern.compile("\"CLUSTER\"|import io\\.slotkeeper\\.agent\\.(driver\\.cluster|slots|copy)\\.");

    @Test
    void onlyTheVerticleChoosesClusterMode() throws IOException {
        List<String> users = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(DriverBoundaryTest::isShared).toList()) {
                if (CLUSTER_CODE.matcher(Files.readString(file)).find()) {
                    users.add(file.getFileName().toString());
                }
            }
        }
        assertThat(users).containsExactly("AgentVerticle.java");
    }

    private static boolean isShared(Path file) {
        return Files.isRegularFile(file)
                && CLUSTER_PACKAGES.stream().map(SOURCES::resolve).noneMatch(file::startsWith);
    }
}
