package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Table;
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
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that work on a folder of backups. They need no cluster. */
public abstract class BackupFolderCommand extends LocalCommand {
    @Parameters(
            index = "0",
            paramLabel = "LOCATION",
            description = "Directory or s3://BUCKET/PREFIX that holds backups, or is one.")
    String location;

    @Mixin
    StorageFlags storageFlags;

    /** Receives one catalog for each series, and one for each backup outside a series. */
    abstract void run(List<Catalog> catalogs) throws IOException;

    @Override
    final void run() {
        try (Storage storage = storageFlags.open(environment.get(), terminal)) {
            storage.watchdog().supervise(() -> {
                run(catalogs(storage.folder(location)));
                return true;
            });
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
            throw CommandFailure.failed(location + " holds no complete backup.");
        }
        return catalogs;
    }

    private static void addSingle(List<Catalog> catalogs, String name, Folder folder) throws IOException {
        StoredBackup.read(name, folder)
                .ifPresent(backup -> catalogs.add(new Catalog(List.of(backup), DropRule.DEFAULT)));
    }

    @Command(
            name = "backup list",
            description = "Lists the backups in a location with their time, keys, size and identity. Needs no cluster.")
    public static final class BackupListCommand extends BackupFolderCommand {
        @Mixin
        OutputOptions output;

        @Mixin
        DataSetOption dataSet;

        private record Row(Catalog.Entry entry, Optional<Manifest> manifest, String state, Optional<String> reason) {}

        @Override
        void run(List<Catalog> catalogs) {
            List<Row> rows = catalogs.stream()
                    .flatMap(catalog -> catalog.entries().stream().map(entry -> row(catalog, entry)))
                    .filter(row -> dataSet.name().isEmpty()
                            || dataSet.name().equals(row.manifest().flatMap(Manifest::groupName)))
                    .toList();
            if (rows.isEmpty()) {
                throw CommandFailure.failed(location + " holds no backup of group " + dataSet.group + ".");
            }
            if (output.json()) {
                terminal.line(Json.write(Map.of(
                        "backups", rows.stream().map(BackupListCommand::json).toList())));
            } else {
                print(rows);
            }
        }

        private static Row row(Catalog catalog, Catalog.Entry entry) {
            Optional<Manifest> manifest = entry.backup().manifest();
            Optional<String> doubt = catalog.doubtAbout(entry);
            String current = catalog.entries().stream()
                    .map(Catalog.Entry::identity)
                    .filter(label -> !label.isEmpty())
                    .findFirst()
                    .orElse("");
            String state;
            if (entry.backup().released()) {
                state = "released";
            } else if (manifest.isEmpty()) {
                state = "unreadable";
            } else if (entry.hold().isPresent()) {
                state = "held";
            } else if (entry.isProtectedFrom(current)) {
                state = "other-identity";
            } else {
                state = doubt.isPresent() ? "suspect" : "ok";
            }
            return new Row(entry, manifest, state, entry.hold().or(() -> doubt));
        }

        private static ObjectNode json(Row row) {
            ObjectNode json = Json.object();
            json.put("name", row.entry().backup().name());
            json.put("location", row.entry().backup().folder().toString());
            row.manifest().ifPresent(manifest -> {
                manifest.groupName().ifPresent(group -> json.put("group", group));
                json.put("begun", manifest.begun());
                manifest.keys().ifPresent(keys -> json.put("keys", keys));
                json.put("bytes", manifest.bytes());
                json.put("identity", row.entry().identity());
            });
            json.put("state", row.state());
            row.reason().ifPresent(reason -> json.put("reason", reason));
            return json;
        }

        private void print(List<Row> rows) {
            Table table = new Table("BACKUP", "TIME", "KEYS>", "SIZE>", "IDENTITY", "STATE");
            for (JsonNode row : rows.stream().map(BackupListCommand::json).toList()) {
                table.row(
                        Cell.of(row.path("name").asText()),
                        Cell.of(row.path("begun").asText("-").replaceFirst("\\.\\d+", "")),
                        Cell.of(row.path("keys").asText("-")),
                        Cell.of(Units.bytes(row.path("bytes").asLong(-1))),
                        Cell.of(row.path("identity").asText("-")),
                        Cell.of(row.path("state").asText()));
            }
            // A name must stay on one line, so that it can be copied.
            terminal.block(table.render(terminal.ansi(), Integer.MAX_VALUE));
            for (Row row : rows) {
                String name = row.entry().backup().name();
                row.entry().hold().ifPresent(drop -> terminal.line(name + " is held, because " + drop + " after it."));
            }
        }
    }

    @Command(
            name = "backup release",
            description =
                    "Lets retention delete backups that it keeps because of a drop in keys, their identity, or damage.")
    public static final class BackupReleaseCommand extends BackupFolderCommand {
        @Parameters(
                index = "1..*",
                paramLabel = "BACKUP",
                description = "Name or identity, as `backup list` shows it. Optional if LOCATION is one backup.")
        List<String> names = List.of();

        @Override
        void run(List<Catalog> catalogs) throws IOException {
            List<Catalog.Entry> entries = catalogs.stream()
                    .flatMap(catalog -> catalog.entries().stream())
                    .toList();
            for (StoredBackup backup : select(entries)) {
                backup.release();
                terminal.line("Released " + backup.folder() + ". Retention may now delete it.");
            }
        }

        private List<StoredBackup> select(List<Catalog.Entry> entries) {
            if (names.isEmpty() && entries.size() > 1) {
                throw new CommandFailure(
                        ExitCode.USAGE, "Name the backups or the identity to release; see `slotkeeper backup list`.");
            }
            for (String name : names) {
                if (entries.stream().noneMatch(entry -> isNamed(entry, name))) {
                    throw CommandFailure.failed(
                            "Nothing was released: " + location + " has no backup or identity '" + name + "'.");
                }
            }
            return entries.stream()
                    .filter(entry -> names.isEmpty() || names.stream().anyMatch(name -> isNamed(entry, name)))
                    .map(Catalog.Entry::backup)
                    .toList();
        }

        private static boolean isNamed(Catalog.Entry entry, String name) {
            return entry.backup().name().equals(name)
                    || (!name.isEmpty() && entry.identity().equals(name));
        }
    }
}
