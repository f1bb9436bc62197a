package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.backup.Catalog;
import io.slotkeeper.transfer.backup.StoredBackup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code slotkeeper backup release}. */
@Command(
        name = "backup release",
        description =
                "Lets retention delete backups that it keeps because of a drop in keys, their identity, or damage.")
public final class BackupReleaseCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Mixin
    StandardOptions standard;

    @Mixin
    BackupLocation location;

    @Parameters(
            index = "1..*",
            paramLabel = "BACKUP",
            description = "Name or identity, as `backup list` shows it. Optional if LOCATION is one backup.")
    List<String> names = List.of();

    private final Map<String, String> environment;

    /** Creates the command, which takes the S3 settings from the environment. */
    public BackupReleaseCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        Terminal terminal = Terminal.of(spec);
        return location.read(environment, terminal, catalogs -> {
            for (StoredBackup backup : select(catalogs.stream()
                    .flatMap(catalog -> catalog.entries().stream())
                    .toList())) {
                backup.release();
                terminal.line("Released " + backup.folder() + ". Retention may now delete it.");
            }
            return 0;
        });
    }

    private List<StoredBackup> select(List<Catalog.Entry> entries) {
        if (names.isEmpty() && entries.size() > 1) {
            throw new CommandFailure(
                    ExitCode.USAGE, "Name the backups or the identity to release; see `slotkeeper backup list`.");
        }
        for (String name : names) {
            if (entries.stream().noneMatch(entry -> isNamed(entry, name))) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "Nothing was released: " + location.location + " has no backup or identity '" + name + "'.");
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
