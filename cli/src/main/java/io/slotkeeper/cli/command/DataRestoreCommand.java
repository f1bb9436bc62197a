package io.slotkeeper.cli.command;

import io.slotkeeper.cli.CommandFailure;
import io.slotkeeper.cli.ExitCode;
import io.slotkeeper.cli.backup.BackupSource;
import io.slotkeeper.cli.backup.KeyPattern;
import io.slotkeeper.cli.backup.Restore;
import io.slotkeeper.cli.backup.RestoreResult;
import io.slotkeeper.cli.client.CoordinatorClient;
import io.slotkeeper.cli.output.Json;
import io.slotkeeper.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper restore}. */
@Command(
        name = "restore",
        description =
                "Puts the keys and functions of a backup into an empty cluster of any number of shards, or chosen keys"
                        + " into a running one. The backup is read through first; a damaged one changes nothing.")
public final class DataRestoreCommand extends ClientCommand {
    @Parameters(
            paramLabel = "BACKUP",
            description =
                    "The directory that `slotkeeper backup` made, or its archive; of several in one directory the newest. Or the dump.rdb of any server.")
    Path backup;

    @Option(
            names = "--match",
            paramLabel = "PATTERN",
            description = "Only keys like this, as in SCAN, such as 'user:*'. The cluster may hold others.")
    String match;

    @Option(
            names = "--replace",
            fallbackValue = "true",
            description = "Replace keys that are there. Without it they stay as they are.")
    boolean replace;

    @Option(
            names = "--dry-run",
            fallbackValue = "true",
            description = "Only read the backup through, and say whether it would fit.")
    boolean dryRun;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        Restore restore = new Restore(
                client, tls.access(login), Optional.ofNullable(match).map(KeyPattern::new), replace, terminal::message);
        try (BackupSource source = BackupSource.open(backup)) {
            tell(terminal, output.ask(terminal, () -> restore.run(source, dryRun)));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, backup + " cannot be closed: " + e.getMessage() + ".", e);
        }
    }

    private void tell(Terminal terminal, RestoreResult result) {
        if (output.json()) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("dryRun", dryRun);
            json.put("restored", result.restored());
            json.put("present", result.present());
            json.put("unreadable", result.unreadable());
            terminal.line(Json.write(json));
        } else if (dryRun) {
            terminal.line("The backup is whole, and " + result.restored() + " keys would be restored.");
        } else {
            terminal.line(result.restored() + " keys restored"
                    + (result.present() == 0
                            ? "."
                            : "; " + result.present() + " were there already, and are as they were."));
        }
        if (result.unreadable() > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    result.unreadable() + " keys were not restored, since the servers are too old for their values: "
                            + String.join(", ", result.names())
                            + (result.unreadable() > result.names().size() ? ", …" : "")
                            + ". Use servers as new as those that were saved.");
        }
    }
}
