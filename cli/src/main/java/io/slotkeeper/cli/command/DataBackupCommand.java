package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.config.ByteSizeConverter;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.backup.ArchiveTarget;
import io.slotkeeper.transfer.backup.Backup;
import io.slotkeeper.transfer.backup.BackupContents;
import io.slotkeeper.transfer.backup.BackupSeries;
import io.slotkeeper.transfer.backup.BackupTarget;
import io.slotkeeper.transfer.backup.FolderTarget;
import io.slotkeeper.transfer.backup.Manifest;
import io.slotkeeper.transfer.node.DataSet;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.storage.Folder;
import io.slotkeeper.transfer.storage.Storage;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NotDirectoryException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper backup}. */
@Command(
        name = "backup",
        description = "Backs up all keys and functions, and the managed users and settings. Takes one RDB per"
                + " shard, or one of a group with all its databases, from an in-sync replica if there is one.")
public final class DataBackupCommand extends ClientCommand {
    private static final String PIPE = "-";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "LOCATION",
            description = "New or empty directory, s3://BUCKET/PREFIX, or - for an archive on standard output.")
    String to;

    @Option(
            names = "--keep",
            paramLabel = "NUMBER",
            converter = CountConverter.Backups.class,
            description = "Stores the backup in a timestamped subfolder, and keeps only this many of the newest"
                    + " backups of this cluster or group there, 1 to 10000.")
    Integer keep;

    @Option(
            names = "--throttle",
            paramLabel = "BYTES",
            defaultValue = "0",
            converter = ByteSizeConverter.class,
            description = "Total bytes per second, such as 50M; 0 for no limit. Default: ${DEFAULT-VALUE}.")
    long throttle;

    @Mixin
    DataSetOption dataSet;

    @Mixin
    StorageFlags storageFlags;

    @Mixin
    RedisLoginOptions login;

    @Mixin
    RedisTlsOptions tls;

    private final Map<String, String> environment;

    public DataBackupCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        if (to.isBlank()) {
            throw new ParameterException(spec.commandLine(), "--to is empty.");
        }
        if (keep != null && to.equals(PIPE)) {
            throw new ParameterException(
                    spec.commandLine(), "--keep needs a directory or a bucket, so it cannot be used with --to -.");
        }
        NodeAccess access = tls.access(login);
        try (Storage storage = storageFlags.open(environment)) {
            Optional<Folder> folder = to.equals(PIPE) ? Optional.empty() : Optional.of(storage.folder(to));
            if (folder.isPresent() && keep == null) {
                FolderTarget.requireUsable(folder.get());
            }
            DataSet data = output.call(terminal, () -> dataSet.select(client));
            Backup backup = new Backup(data, access, throttle, terminal::message);
            if (folder.isEmpty()) {
                save(backup, new ArchiveTarget(new FileOutputStream(FileDescriptor.out)), "standard output", terminal);
            } else if (keep == null) {
                save(backup, FolderTarget.open(folder.get()), folder.get().toString(), terminal);
            } else {
                saveAndPrune(backup, new BackupSeries(folder.get(), data.group()), terminal);
            }
        } catch (NotDirectoryException | FileAlreadyExistsException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getFile() + " is a file, not a directory.", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "Cannot write the backup to " + to + ": " + StorageFlags.describe(e) + ".", e);
        }
    }

    private void saveAndPrune(Backup backup, BackupSeries series, Terminal terminal) throws IOException {
        series.removeAbandoned();
        Instant start = Instant.now();
        Folder folder = series.folderFor(start);
        BackupContents contents = save(backup, FolderTarget.open(folder), folder.toString(), terminal);
        if (!contents.incompleteDataWarnings().isEmpty()) {
            terminal.message("No older backup was deleted, because this one may lack data.");
            return;
        }
        try {
            terminal.message(
                    "Backups" + series.group().map(name -> " of group " + name).orElse("") + " in " + series.folder()
                            + ": " + series.prune(start, keep) + ".");
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The backup is complete, but older ones could not be deleted: " + StorageFlags.describe(e) + ".",
                    e);
        }
    }

    private BackupContents save(Backup backup, BackupTarget target, String location, Terminal terminal)
            throws IOException {
        Backup.Result result;
        try (target) {
            result = output.call(terminal, () -> backup.run(target));
        }
        Manifest manifest = result.manifest();
        BackupContents contents = result.contents();
        if (output.json() && !to.equals(PIPE)) {
            terminal.line(manifest.withoutPasswordHashes().json());
        }
        contents.incompleteDataWarnings().forEach(terminal::message);
        if (contents.otherDatabases() > 0 && manifest.groupName().isEmpty()) {
            terminal.message(
                    "Warning: " + contents.otherDatabases()
                            + " keys are in databases other than 0. They are saved, but `restore` cannot restore them into a cluster.");
        }
        String keys = " with " + Units.count(contents.keys(), "key");
        String saved = manifest.groupName()
                .map(name -> "group " + name + keys + " in "
                        + Units.count(contents.databases().size(), "database"))
                .orElse(Units.count(manifest.dumps().size(), "shard") + keys);
        terminal.message("Saved " + saved + ", " + Units.bytes(manifest.bytes()) + ", to " + location + ".");
        return contents;
    }
}
