package io.slotkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommandListTest {
    @Test
    void theTenDailyCommandsComeFirstAndNoneIsLeftOut() {
        String[] parts = CommandRun.of("--help").out().split("Commands:|All other commands:", -1);

        assertThat(parts[1].strip().lines()).hasSize(10).first().asString().startsWith("quickstart");
        assertThat(parts[2]).contains("lost-writes apply", "  agent ").doesNotContain("\n  status ");
    }
}
