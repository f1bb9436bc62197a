package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.transfer.backup.BackupContents;
import io.slotkeeper.transfer.backup.BackupSource;
import io.slotkeeper.transfer.backup.Manifest;
import io.slotkeeper.transfer.backup.SavedDeclarations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code slotkeeper backup verify}. */
@Command(
        name = "backup verify",
        description = "Checks the format, checksums and slot coverage of a backup or of RDB files. Needs no cluster.")
public final class BackupVerifyCommand extends LocalCommand {

    @Mixin
    OutputOptions output;

    @Mixin
    DataSetOption dataSet;

    @Mixin
    BackupInput input;

    @Override
    void run() {
        input.read(
                environment.get(),
                terminal,
                dataSet::name,
                doubt -> terminal.message("Warning: " + doubt),
                source -> report(source, source.verify(() -> terminal.message("Checking the backup."))));
    }

    private void report(BackupSource source, BackupContents contents) {
        Optional<String> group = source.manifest().groupName();
        if (dataSet.name().isPresent() && !dataSet.name().equals(group)) {
            throw CommandFailure.failed(source + " is not a backup of group " + dataSet.group + ".");
        }
        List<String> aofBases = source.aofBaseWarnings(contents);
        if (!aofBases.isEmpty()) {
            throw CommandFailure.failed(aofBases.get(0) + ".");
        }
        contents.incompleteDataWarnings().forEach(terminal::message);
        Manifest manifest = source.manifest();
        SavedDeclarations declared = manifest.declarations();
        if (output.json()) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("location", source.toString());
            group.ifPresent(name -> json.put("group", name));
            json.put("begun", manifest.begun());
            json.put("rdbs", manifest.dumps().size());
            json.put("bytes", manifest.bytes());
            json.put("keys", contents.keys());
            json.put("expired", contents.expired());
            json.put("otherDatabases", contents.otherDatabases());
            group.ifPresent(name -> json.put("databases", contents.databases()));
            json.put("libraries", contents.libraryCount());
            json.put("users", declared.users().size());
            json.put("settings", declared.settings().size());
            terminal.line(Json.write(json));
            return;
        }
        terminal.line(source + " is intact: " + Units.count(contents.keys(), "key") + " in "
                + group.map(name -> Units.count(contents.databases().size(), "database") + " of group " + name)
                        .orElse(Units.count(manifest.dumps().size(), "RDB"))
                + ", " + Units.bytes(manifest.bytes())
                + (Objects.toString(manifest.begun(), "").isEmpty() ? "." : ", taken at " + manifest.begun() + "."));
        terminal.line("It also holds " + Units.count(contents.expired(), "expired key") + ", "
                + (group.isPresent()
                        ? ""
                        : Units.count(contents.otherDatabases(), "key") + " in databases other than 0, ")
                + Units.count(contents.libraryCount(), "function library", "function libraries") + ", "
                + Units.count(declared.users().size(), "user") + " and "
                + Units.count(declared.settings().size(), "setting") + ".");
    }
}
