package io.slotkeeper.k8s.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the table of runtime directives against the redis-server on the PATH. */
class RuntimeDirectivesIT {
    @TempDir
    Path directory;

    @Test
    void aRunningServerAcceptsEachDirectiveAndHasTheListedDefault() throws Exception {
        assumeTrue(isInstalled("redis-server") && isInstalled("redis-cli"), "requires redis-server on the PATH");
        Process server = new ProcessBuilder("redis-server", "--port", "0", "--unixsocket", "s")
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> redisCli("PING").equals("PONG"));
            List<String> wrong = new ArrayList<>();
            int known = 0;
            for (String name : RuntimeDirectives.all()) {
                String before = redisCli("CONFIG", "GET", name);
                if (before.isEmpty()) {
                    continue; // The directive belongs to a later Redis release.
                }
                known++;
                String present = before.substring(before.indexOf('\n') + 1);
                String reply = redisCli(
                        "CONFIG",
                        "SET",
                        name,
                        RuntimeDirectives.configSetValue(name, Optional.empty()).orElse(present));
                if (!reply.equals("OK") || !redisCli("CONFIG", "GET", name).equals(before)) {
                    wrong.add(before + ": " + reply);
                }
            }
            assertThat(wrong).isEmpty();
            assertThat(known).isGreaterThan(40);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private String redisCli(String... command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("redis-cli", "-s", "s"));
        arguments.addAll(Arrays.asList(command));
        Process client = new ProcessBuilder(arguments)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String reply = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        client.waitFor();
        return reply.stripTrailing();
    }

    private static boolean isInstalled(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(path -> Files.isExecutable(Path.of(path, program)));
    }
}
