package io.slotkeeper.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LauncherOptionsTest {
    private static final Map<String, List<String>> COMMANDS = Map.of(
            "agent", LauncherOptions.AGENT,
            "coordinator", LauncherOptions.COORDINATOR,
            "quickstart", LauncherOptions.QUICKSTART);

    @Test
    void benchmarksRunWithTheOptionsOfTheLauncher() throws IOException {
        String script = Files.readString(Path.of("..", "slotkeeper"));
        LauncherOptions.MALLOC.forEach((name, value) -> assertThat(script).contains(name + "=\"" + value + "$"));
        assertThat(script)
                .contains("has_cpu_limit || java_options=\"$java_options "
                        + String.join(" ", LauncherOptions.EAGER_COMPILER) + "\"");
        assertThat(script)
                .containsPattern("-le " + LauncherOptions.SMALL_STACKS_UNTIL + " .*Linux x86_64.* "
                        + LauncherOptions.SMALL_STACKS + "\"");
        COMMANDS.forEach((command, options) -> assertThat(script)
                .as("options of %s", command)
                .containsPattern("\\n    " + command + "\\)\\n      java_options=\"\\$java_options "
                        + String.join(" ", options).replace("+", "\\+") + "\"\\n"));
    }
}
