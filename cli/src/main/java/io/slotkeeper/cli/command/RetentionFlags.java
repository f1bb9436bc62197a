package io.slotkeeper.cli.command;

import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.transfer.backup.DropRule;
import io.slotkeeper.transfer.backup.Retention;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags that make a backup part of a series. */
final class RetentionFlags {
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
