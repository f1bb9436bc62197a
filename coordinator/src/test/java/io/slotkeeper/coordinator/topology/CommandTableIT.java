package io.slotkeeper.coordinator.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.topology.emulation.CommandTable;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the command table with the {@code COMMAND GETKEYS} replies of a real server. */
class CommandTableIT {
    private static final List<String> COMMANDS = List.of(
            "GET a",
            "MSET a 1 b 2",
            "BITOP AND d a b",
            "BLPOP a b 0",
            "EVAL script 2 a b x",
            "XREAD COUNT 1 STREAMS a b 0 0",
            "XREADGROUP GROUP g c STREAMS a 0",
            "XGROUP CREATE a g 0",
            "XINFO STREAM a",
            "OBJECT ENCODING a",
            "MEMORY USAGE a",
            "ZINTER 2 a b",
            "SMOVE a b m",
            "SORT a");

    @Test
    void findsTheKeysThatRedisFinds(@TempDir Path directory) throws IOException {
        CommandTable table = CommandTable.parse(resource());
        int port = FreePorts.reserve();
        try (RedisServer server = new RedisServer(RedisBinary.find(), RedisServerOptions.in(directory, port)).start()) {
            server.awaitAnswering(Duration.ofSeconds(20));
            try (RedisProbe probe = new RedisProbe(server.address())) {
                for (String command : COMMANDS) {
                    assertThat(table.keysOf(Arrays.asList(command.split(" ", -1))))
                            .as(command)
                            .isEqualTo(keys(probe, command));
                }
            }
        } finally {
            FreePorts.release(port);
        }
    }

    private static List<String> keys(RedisProbe probe, String command) {
        String[] words = Stream.concat(Stream.of("COMMAND", "GETKEYS"), Stream.of(command.split(" ", -1)))
                .toArray(String[]::new);
        return ((List<?>) probe.command(words)).stream().map(String::valueOf).toList();
    }

    private static String resource() throws IOException {
        try (InputStream in = TopologyVerticle.class.getResourceAsStream("commands.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
