package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.config.ByteSizeConverter;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.backup.ArchiveTarget;
import io.slotkeeper.transfer.backup.Backup;
import io.slotkeeper.transfer.backup.BackupContents;
import io.slotkeeper.transfer.backup.BackupSeries;
import io.slotkeeper.transfer.backup.BackupTarget;
import io.slotkeeper.transfer.backup.DropRule;
import io.slotkeeper.transfer.backup.FolderTarget;
import io.slotkeeper.transfer.backup.Housekeeping;
import io.slotkeeper.transfer.backup.Manifest;
import io.slotkeeper.transfer.backup.Retention;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.storage.Folder;
import io.slotkeeper.transfer.storage.Storage;
import io.slotkeeper.transfer.storage.Watchdog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NotDirectoryException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slotkeeper backup}. */
@Command(
        name = "backup",
        description = "Backs up all keys and functions, and the managed users and settings. Takes one RDB per"
                + " shard, or one of a group with all its databases, from an in-sync replica if there is one.")
public final class DataBackupCommand extends ClientCommand {
    private static final String PIPE = "-";
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

    @Option(
            names = "--to",
            required = true,
            paramLabel = "LOCATION",
            description = "New or empty directory, s3://BUCKET/PREFIX, or - for an archive on standard output.")
    String to;

    @Mixin
    RetentionFlags series;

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

    private Watchdog watchdog;

    @Override
    void run() {
        require(!to.isBlank(), "--to is empty.");
        require(
                series.retention().isEmpty() || !to.equals(PIPE),
                "--keep needs a directory or a bucket, so it cannot be used with --to -.");
        NodeAccess access = tls.access(login);
        try (Storage storage = storageFlags.open(environment.get(), terminal);
                WaitReports waits = new WaitReports(terminal)) {
            watchdog = storage.watchdog();
            Optional<Folder> folder =
                    to.equals(PIPE) ? Optional.empty() : Optional.of(writing(() -> checkedFolder(storage)));
            DataScope data = send(() -> dataSet.select(client));
            Backup backup = new Backup(data, waits.watch(access), throttle, terminal::message);
            long startNanos = System.nanoTime();
            Optional<String> doubt;
            if (folder.isEmpty()) {
                doubt = writing(() -> save(backup, new ArchiveTarget(standardOutput()), "standard output"));
            } else if (series.retention().isEmpty()) {
                doubt = writing(() -> save(backup, FolderTarget.open(folder.get()), folder.get()));
                tidy(() -> Housekeeping.afterSingleBackup(folder.get()));
            } else {
                doubt = saveInSeries(backup, data, new BackupSeries(folder.get(), data.group()));
            }
            Duration age = Duration.ofNanos(System.nanoTime() - startNanos);
            report(data, doubt.isPresent() ? "suspect" : "good", doubt.orElse(null), age);
        }
    }

    private Folder checkedFolder(Storage storage) throws IOException {
        Folder folder = storage.folder(to);
        if (series.retention().isEmpty()) {
            FolderTarget.requireUsable(folder);
        }
        return folder;
    }

    private OutputStream standardOutput() {
        return new FileOutputStream(FileDescriptor.out) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                watchdog.run("the reader of standard output", () -> super.write(bytes, offset, length));
            }
        };
    }

    /** Runs a step that the backup depends on. */
    private <T> T writing(Watchdog.Step<T> step) {
        try {
            return watchdog.supervise(step);
        } catch (NotDirectoryException | FileAlreadyExistsException e) {
            throw new CommandFailure(ExitCode.USAGE, e.getFile() + " is a file, not a directory.", e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "Cannot write the backup to " + to + ": " + StorageFlags.describe(e) + ".", e);
        }
    }

    /** Runs a step whose failure leaves the backup usable. */
    private void tidy(Watchdog.Action step) {
        try {
            watchdog.supervise(() -> {
                step.run();
                return true;
            });
        } catch (IOException e) {
            terminal.message(
                    "Warning: files that are no longer needed were not deleted: " + StorageFlags.describe(e) + ".");
        }
    }

    /** Returns why the new backup may lack data. */
    private Optional<String> saveInSeries(Backup backup, DataScope data, BackupSeries target) {
        tidy(target::removeAbandoned);
        Instant start;
        AtomicReference<Optional<String>> doubt = new AtomicReference<>();
        try {
            start = writing(target::awaitFreeName);
            Folder folder = target.folderFor(start);
            doubt.set(writing(() -> save(backup, FolderTarget.openNew(folder), folder)));
        } catch (CommandFailure e) {
            report(data, "failed", e.getMessage(), Duration.ZERO);
            throw e;
        }
        Optional<Retention> retention =
                series.retention().filter(any -> doubt.get().isEmpty());
        if (retention.isEmpty()) {
            terminal.message("No older backup was deleted, because this one may lack data.");
        }
        tidy(() -> {
            Housekeeping housekeeping = new Housekeeping(target, start, series.dropRule(), terminal::message);
            housekeeping.doubt().ifPresent(drop -> {
                doubt.set(Optional.of("It may lack data: " + drop + "."));
                terminal.message("Warning: this backup may lack data: " + drop
                        + ". If that is expected, run `slotkeeper backup release` on that backup.");
            });
            int remaining = housekeeping.run(retention);
            terminal.message(
                    "Backups" + target.group().map(name -> " of group " + name).orElse("") + " in " + target.folder()
                            + ": " + remaining + ".");
        });
        return doubt.get();
    }

    /** Reports the outcome to the coordinators, which raise the alerts. */
    private void report(DataScope data, String outcome, String text, Duration age) {
        ObjectNode body = Json.object().put("outcome", outcome).put("ageMillis", age.toMillis());
        body.put("group", data.group().orElse(null)).put("text", "".equals(text) ? null : text);
        try {
            data.client().post("/v1/backups", body, REPORT_TIMEOUT);
        } catch (CommandFailure e) {
            terminal.message(
                    "Warning: the coordinators have not recorded this backup for their alerts: " + e.getMessage());
        }
    }

    /** Returns why the new backup may lack data. */
    private Optional<String> save(Backup backup, BackupTarget target, Object location) throws IOException {
        Backup.Result result;
        try (target) {
            result = send(() -> backup.run(target));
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
        return contents.incompleteDataWarnings().stream().findFirst();
    }

    /** The flags that make a backup part of a series. */
    static final class RetentionFlags {
        @Option(
                names = "--keep",
                paramLabel = "NUMBER",
                converter = CountConverter.Backups.class,
                description =
                        "Stores the backup in a timestamped subfolder, and keeps this many of the newest backups of the same"
                                + " data there, 1 to 10000.")
        Integer last;

        @Option(
                names = "--keep-daily",
                paramLabel = "NUMBER",
                converter = CountConverter.Backups.class,
                description = "Like --keep, and in addition to it: keeps the last backup of this many days.")
        Integer daily;

        @Option(
                names = "--keep-weekly",
                paramLabel = "NUMBER",
                converter = CountConverter.Backups.class,
                description = "Like --keep, and in addition to it: keeps the last backup of this many weeks.")
        Integer weekly;

        @Option(
                names = "--max-drop",
                paramLabel = "PERCENT",
                converter = CountConverter.Percent.class,
                description =
                        "Keeps the previous backup until it is released if the keys or the size fall by more than this;"
                                + " 100 for never. Default: 30.")
        Integer maxDrop;

        /** Returns the retention; empty for a single backup. */
        Optional<Retention> retention() {
            return last == null && daily == null && weekly == null
                    ? Optional.empty()
                    : Optional.of(new Retention(
                            Objects.requireNonNullElse(last, 1),
                            Objects.requireNonNullElse(daily, 0),
                            Objects.requireNonNullElse(weekly, 0)));
        }

        DropRule dropRule() {
            return maxDrop == null ? DropRule.DEFAULT : new DropRule(maxDrop);
        }
    }
}
