package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.backup.Catalog;
import io.slotkeeper.transfer.backup.Manifest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code slotkeeper backup list}. */
@Command(
        name = "backup list",
        description = "Lists the backups in a location with their time, keys, size and identity. Needs no cluster.")
public final class BackupListCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Mixin
    StandardOptions standard;

    @Mixin
    BackupLocation location;

    @Mixin
    OutputOptions output;

    @Mixin
    DataSetOption dataSet;

    private final Map<String, String> environment;

    /** Creates the command, which takes the S3 settings from the environment. */
    public BackupListCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    private record Row(Catalog.Entry entry, Optional<Manifest> manifest, String state, Optional<String> reason) {}

    @Override
    public Integer call() {
        Terminal terminal = Terminal.of(spec);
        List<Row> rows = location.read(
                environment,
                terminal,
                catalogs -> catalogs.stream()
                        .flatMap(catalog -> catalog.entries().stream().map(entry -> row(catalog, entry)))
                        .filter(row -> dataSet.name().isEmpty()
                                || dataSet.name().equals(row.manifest().flatMap(Manifest::groupName)))
                        .toList());
        if (rows.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, location.location + " holds no backup of group " + dataSet.group + ".");
        }
        if (output.json()) {
            terminal.line(Json.write(
                    Map.of("backups", rows.stream().map(BackupListCommand::json).toList())));
        } else {
            print(rows, terminal);
        }
        return 0;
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

    private static Map<String, Object> json(Row row) {
        Map<String, Object> json = new LinkedHashMap<>();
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

    private static void print(List<Row> rows, Terminal terminal) {
        Table table = new Table("BACKUP", "TIME", "KEYS>", "SIZE>", "IDENTITY", "STATE");
        rows.forEach(row -> table.row(
                Cell.of(row.entry().backup().name()),
                Cell.of(row.manifest()
                        .map(Manifest::begun)
                        .map(time -> time.replaceFirst("\\.\\d+", ""))
                        .orElse("-")),
                Cell.of(row.manifest()
                        .flatMap(Manifest::keys)
                        .map(String::valueOf)
                        .orElse("-")),
                Cell.of(Units.bytes(row.manifest().map(Manifest::bytes).orElse(-1L))),
                Cell.of(row.manifest().isPresent() ? row.entry().identity() : "-"),
                Cell.of(row.state())));
        // A name must stay on one line, so that it can be copied.
        terminal.block(table.render(terminal.ansi(), Integer.MAX_VALUE));
        rows.forEach(row -> row.entry()
                .hold()
                .ifPresent(drop ->
                        terminal.line(row.entry().backup().name() + " is held, because " + drop + " after it.")));
    }
}
