package io.slotkeeper.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validation of {@code notify-codes}. */
class NotificationFlagsTest {
    @TempDir
    Path directory;

    @Test
    void configCheckAcceptsHistoryCodesInAnyCase() throws IOException {
        CommandRun run = check("[PRIMARY_CRASHED, shard_lost, node-wrong-password]");
        assertThat(run.code()).as(run.toString()).isZero();
    }

    @Test
    void configCheckRejectsEveryMisspelledCodeWithASuggestion() throws IOException {
        CommandRun run = check("[PRIMARY_CRASH, RECOVERED, shard_los]");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("Did you mean PRIMARY_CRASHED?", "Did you mean SHARD_LOST?");
    }

    @Test
    void configCheckRejectsACodeThatNeverReachesTheHistory() throws IOException {
        CommandRun run = check("[TOKEN_REQUIRED]");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("TOKEN_REQUIRED never appears in the history");
    }

    @Test
    void coordinatorStillStartsWithAnUnknownCode() {
        NotificationFlags flags = new NotificationFlags();
        flags.notifyCodes = List.of("PRIMARY_CRASH", "SHARD_LOST");
        assertThat(flags.options().codes()).containsExactlyInAnyOrder("PRIMARY_CRASH", "SHARD_LOST");
    }

    private CommandRun check(String codes) throws IOException {
        Path file = directory.resolve("coordinator.yaml");
        Files.writeString(file, "data-dir: /nowhere/c1\nnotify-codes: " + codes + "\n");
        return CommandRun.of("config", "check", file.toString());
    }
}
