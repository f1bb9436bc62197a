package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a node's data is on its disk when a save is reported as complete. */
class SaveDataIT {
    private static final SlotCommand.SaveData SAVE = new SlotCommand.SaveData(1, 0);

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aNodeForksOnceUnlessItSyncsItsAof(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe node = new RedisProbe(harness.redis.addresses().get(0))) {
            node.command("SET", "key", "value");
            save(harness, 1);
            assertThat(node.info("rdb_changes_since_last_save")).isEqualTo("0");
            assertThat(node.info("total_forks")).isEqualTo("1");

            node.command("CONFIG", "SET", "appendonly", "yes");
            save(harness, 2);
            assertThat(node.info("aof_rewrite_in_progress")).isEqualTo("0");
            assertThat(node.info("total_forks")).isEqualTo("2");

            node.command("CONFIG", "SET", "appendfsync", "no");
            save(harness, 3);
            assertThat(node.info("total_forks")).isEqualTo("3");
        }
    }

    @Test
    void aSaveThatFailsIsReported() throws IOException {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe node = new RedisProbe(harness.redis.addresses().get(0))) {
            // The server cannot rename its temporary file to the name of a directory.
            Files.createDirectory(Path.of(node.config("dir"), node.config("dbfilename")));

            Awaitility.await()
                    .untilAsserted(
                            () -> assertThat(harness.execute(0, SAVE).text()).startsWith("SAVE_FAILED: "));
        }
    }

    private static void save(AgentHarness harness, long request) {
        Awaitility.await()
                .until(() -> MoveStats.of(harness.expectDone(0, new SlotCommand.SaveData(request, 0))
                                        .stats())
                                .remaining()
                        == 0);
    }
}
