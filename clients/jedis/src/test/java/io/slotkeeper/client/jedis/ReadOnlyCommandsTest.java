package io.slotkeeper.client.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.CommandNames;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.util.SafeEncoder;

class ReadOnlyCommandsTest {
    private static final Map<String, String> SUBCOMMANDS = Map.of("OBJECT", "ENCODING", "XINFO", "STREAM");

    @Test
    void theListForOldReleasesHasOnlyCommandsThatJedisFlagsAsReadOnly() {
        assertThat(CommandNames.READS)
                .allMatch(name -> ReadOnlyCommands.contains(command(name).add(SUBCOMMANDS.getOrDefault(name, "k"))));
    }

    @Test
    void writesAndUnknownCommandsAreNotReadOnly() {
        assertThat(ReadOnlyCommands.contains(command("INCR"))).isFalse();
        assertThat(ReadOnlyCommands.contains(command("MODULE.UNKNOWN"))).isFalse();
        assertThat(ReadOnlyCommands.contains(command("ping"))).isTrue();
    }

    private static CommandArguments command(String name) {
        return new CommandArguments(() -> SafeEncoder.encode(name));
    }
}
