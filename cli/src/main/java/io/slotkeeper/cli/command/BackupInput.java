package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.backup.BackupOpener;
import io.slotkeeper.transfer.backup.BackupSource;
import io.slotkeeper.transfer.storage.Storage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name a backup to read. */
final class BackupInput {
    @Parameters(
            arity = "1..*",
            paramLabel = "BACKUP",
            description = "Backup directory, s3://BUCKET/PREFIX, archive, RDB files, or - for standard input. If"
                    + " the location holds several backups, the newest is used.")
    List<String> locations;

    @Option(
            names = "--buffer",
            paramLabel = "DIRECTORY",
            description = "Directory for buffering piped input. Default: the system's temporary directory.")
    Path buffer;

    @Mixin
    StorageFlags storageFlags;

    /** An action on an opened backup. */
    interface Action {
        void run(BackupSource source) throws IOException, InterruptedException;
    }

    /** Opens the backup. {@code group} chooses the series if the location holds the backups of several groups. */
    void read(Map<String, String> environment, Supplier<Optional<String>> group, Action action) {
        Path directory = Objects.requireNonNullElse(buffer, Path.of(System.getProperty("java.io.tmpdir")));
        try (Storage storage = storageFlags.open(environment);
                BackupOpener opener = new BackupOpener(storage, System.in, directory)) {
            action.run(opener.open(locations, group));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The backup is not usable: " + StorageFlags.describe(e) + ".", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted.", e);
        }
    }
}
