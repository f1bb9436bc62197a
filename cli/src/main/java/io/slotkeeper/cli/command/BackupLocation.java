package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.backup.BackupSeries;
import io.slotkeeper.transfer.backup.Catalog;
import io.slotkeeper.transfer.backup.DropRule;
import io.slotkeeper.transfer.backup.Manifest;
import io.slotkeeper.transfer.backup.StoredBackup;
import io.slotkeeper.transfer.storage.Folder;
import io.slotkeeper.transfer.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The argument that names a folder of backups. */
final class BackupLocation {
    @Parameters(
            index = "0",
            paramLabel = "LOCATION",
            description = "Directory or s3://BUCKET/PREFIX that holds backups, or is one.")
    String location;

    @Mixin
    StorageFlags storageFlags;

    /**
     * An action on the backups.
     *
     * @param <T> its result
     */
    interface Action<T> {
        /** Receives one catalog for each series, and one for each backup outside a series. */
        T run(List<Catalog> catalogs) throws IOException;
    }

    <T> T read(Map<String, String> environment, Terminal terminal, Action<T> action) {
        try (Storage storage = storageFlags.open(environment, terminal)) {
            return storage.watchdog().supervise(() -> action.run(catalogs(storage.folder(location))));
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "Cannot use " + location + ": " + StorageFlags.describe(e) + ".", e);
        }
    }

    private List<Catalog> catalogs(Folder folder) throws IOException {
        List<Catalog> catalogs = new ArrayList<>();
        if (folder.list().files().containsKey(Manifest.NAME)) {
            addSingle(catalogs, folder.toString().replaceFirst(".*/", ""), folder);
        }
        for (BackupSeries series : BackupSeries.allIn(folder)) {
            catalogs.add(series.catalog(DropRule.DEFAULT));
        }
        for (String name : folder.list().folders()) {
            // The root of a volume has this folder, which only root can read.
            if (!BackupSeries.isMember(name) && !name.equals("lost+found")) {
                addSingle(catalogs, name, folder.child(name));
            }
        }
        if (catalogs.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, location + " holds no complete backup.");
        }
        return catalogs;
    }

    private static void addSingle(List<Catalog> catalogs, String name, Folder folder) throws IOException {
        StoredBackup.read(name, folder)
                .ifPresent(backup -> catalogs.add(new Catalog(List.of(backup), DropRule.DEFAULT)));
    }
}
