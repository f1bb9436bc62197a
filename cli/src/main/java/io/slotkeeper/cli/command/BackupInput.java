package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.backup.BackupOpener;
import io.slotkeeper.transfer.backup.BackupSource;
import io.slotkeeper.transfer.backup.Catalog;
import io.slotkeeper.transfer.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments that name a backup to read. */
final class BackupInput {
    @Parameters(
            arity = "1..*",
            paramLabel = "BACKUP",
            description = "Backup directory, s3://BUCKET/PREFIX, archive, RDB files, or - for standard input. If"
                    + " the location holds several backups, the newest is used.")
    List<String> locations;

    @Mixin
    StorageFlags storageFlags;

    /** An action on an opened backup. */
    interface Action {
        void run(BackupSource source) throws IOException, InterruptedException;
    }

    /**
     * Opens the backup, and runs the action on another thread.
     *
     * @param group chooses the series if the location holds the backups of several groups
     * @param onDoubt called with a warning if the newest backup of a series may lack data; it may throw
     */
    void read(
            Map<String, String> environment,
            Terminal terminal,
            Supplier<Optional<String>> group,
            Consumer<String> onDoubt,
            Action action) {
        try (Storage storage = storageFlags.open(environment, terminal);
                BackupOpener opener =
                        new BackupOpener(storage, System.in, series -> showChoice(series, terminal, onDoubt))) {
            storage.watchdog().supervise(() -> {
                BackupSource source = opener.open(locations, group);
                try {
                    action.run(source);
                } catch (InterruptedException e) {
                    throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted.", e);
                }
                return source;
            });
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The backup is not usable: " + StorageFlags.describe(e) + ".", e);
        }
    }

    private static void showChoice(Catalog series, Terminal terminal, Consumer<String> onDoubt) {
        Catalog.Entry newest = series.entries().get(0);
        String contents = newest.backup()
                .manifest()
                .map(manifest -> ", with "
                        + manifest.keys()
                                .map(keys -> Units.count(keys, "key") + " in ")
                                .orElse("") + Units.bytes(manifest.bytes()))
                .orElse("");
        terminal.message("Using the "
                + (series.entries().size() == 1
                        ? "only backup"
                        : "newest of " + series.entries().size() + " backups") + ": "
                + newest.backup().folder() + contents + ".");
        series.doubtAbout(newest).ifPresent(doubt -> onDoubt.accept("The newest backup may lack data: " + doubt + "."));
    }
}
