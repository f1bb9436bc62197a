package io.slotkeeper.bench.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.Polls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

/** Tests the Node.js client program with a stub client that needs no cluster. */
class ClientProgramTest {
    private static final HostAndPort NOWHERE = new HostAndPort("127.0.0.1", 1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path modules;

    @BeforeAll
    static void requireNodeJs() throws InterruptedException {
        boolean found;
        try {
            found = new ProcessBuilder("node", "--version").start().waitFor() == 0;
        } catch (IOException e) {
            found = false;
        }
        assumeTrue(found, "Node.js is not installed");
    }

    @Test
    void reportsTheResultOfEachOperation() throws IOException {
        install("exports.Cluster = class {"
                + " async set(key) { if (key === 'bench:2') throw new RangeError('no\\nmore'); }"
                + " async get() {} };");

        try (Application application = start()) {
            Polls.until(() -> missing(application), "the program", TIMEOUT);

            assertThat(application.errors()).containsExactly("RangeError: no more");
            ClientStats stats = new ClientStats();
            application.report(stats);
            assertThat(stats.errors()).isPositive();
            assertThat(stats.writeGaps().get(0)).isGreaterThanOrEqualTo(Application.PAUSE.toNanos());
        }
    }

    @Test
    void aProgramThatExitsIsReportedWithItsOutput() throws IOException {
        install("exports.Cluster = class { constructor() { throw new Error('not for this version'); } };");

        try (Application application = start()) {
            assertThatThrownBy(() -> Polls.until(() -> missing(application), "the program", TIMEOUT))
                    .isInstanceOf(BenchFailure.class)
                    .hasMessageContaining("ioredis has stopped")
                    .hasMessageContaining("not for this version");
        }
    }

    private static Optional<String> missing(Application application) {
        return application.answers() > 20 ? application.pendingSince(0) : Optional.of("waiting for answers");
    }

    private void install(String source) throws IOException {
        Path module = Files.createDirectory(modules.resolve("ioredis"));
        Files.writeString(module.resolve("package.json"), "{}");
        Files.writeString(module.resolve("index.js"), source);
    }

    private Application start() {
        ProgramLibraries libraries = new ProgramLibraries(Optional.of(modules), Optional.empty());
        assertThat(ClientProgram.IOREDIS.findProblem(libraries)).isEmpty();
        assertThat(ClientProgram.NODE_REDIS.findProblem(libraries).orElseThrow())
                .contains("has no redis");
        return ClientProgram.IOREDIS.run(NOWHERE, libraries);
    }
}
