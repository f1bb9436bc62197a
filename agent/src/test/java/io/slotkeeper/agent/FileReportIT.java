package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.FileReport;
import io.slotkeeper.core.safety.AofEnd;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FileReportIT {
    private static final String TWO_WRITES_AND_A_DELETION = String.join(
            "\r\n",
            "*2 $6 SELECT $1 0 #TS:1700000000 *3 $3 SET $1 a $1 * *3 $3 set $1 b $1 2 *2 $3 DEL $1 a ".split(" ", -1));

    static Stream<RedisBinary> binaries() {
        return RedisBinary.all().filter(binary -> binary.major() >= 7);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("binaries")
    void reportsTheEndOfTheAofAndHowTheLastProcessesExited(RedisBinary binary) throws IOException {
        try (AgentHarness harness = AgentHarness.of(
                binary, 2, options -> options.withPersistence(true).withLine("appendfsync always"))) {
            harness.formPair();
            DataReport first = harness.awaitData(
                    0, data -> data.history().flatMap(ReplicationHistory::last).isPresent());
            assertThat(first.files().syncsEveryWrite()).isTrue();
            assertThat(first.files().orderlyPredecessors()).isEmpty();
            Path directory;
            try (RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0))) {
                directory = Path.of(primary.config("dir"), primary.config("appenddirname"));
            }

            terminate(first.files());
            Files.writeString(lastPart(directory), TWO_WRITES_AND_A_DELETION, StandardOpenOption.APPEND);
            harness.restart(0);
            DataReport second = harness.awaitData(0, data -> !data.runId().equals(first.runId()));
            assertThat(second.files().orderlyPredecessors())
                    .containsExactly(first.files().process());
            assertThat(second.files().aofEnd()).contains(new AofEnd(3, 0));

            harness.restart(0);
            DataReport third = harness.awaitData(0, data -> !data.runId().equals(second.runId()));
            assertThat(third.files().orderlyPredecessors()).isEmpty();
        }
    }

    private static void terminate(FileReport files) {
        ProcessHandle server = ProcessHandle.of(Long.parseLong(files.process())).orElseThrow();
        server.destroy();
        Awaitility.await().until(() -> !server.isAlive());
    }

    private static Path lastPart(Path directory) throws IOException {
        try (Stream<Path> parts = Files.list(directory)) {
            return parts.filter(part -> part.toString().endsWith(".incr.aof"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }
}
