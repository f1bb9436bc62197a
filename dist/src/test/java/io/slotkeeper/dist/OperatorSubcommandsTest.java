package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.Cli;
import io.slotkeeper.cli.process.DefaultLauncher;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** This module assembles the launcher's class path, so the Kubernetes operator's commands must be discoverable here. */
class OperatorSubcommandsTest {
    @Test
    void areFoundByTheCommandLine() {
        var root = new Cli(Map.of(), new DefaultLauncher()).commandLine();
        assertThat(root.getSubcommands()).containsKeys("operator", "leave");
    }
}
