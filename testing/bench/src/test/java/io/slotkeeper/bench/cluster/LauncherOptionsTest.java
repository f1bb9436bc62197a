package io.slotkeeper.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LauncherOptionsTest {
    @Test
    void benchmarksUseTheEnvironmentAndConditionsOfTheLauncher() throws IOException {
        String script = Files.readString(Path.of("..", "..", "slotkeeper"));

        LauncherOptions.MALLOC.forEach((name, value) -> assertThat(script).contains(name + "=\"" + value + "$"));
        assertThat(script)
                .containsPattern("-le " + LauncherOptions.SMALL_STACKS_UNTIL + " .*Linux x86_64.* use small-stacks");
    }
}
