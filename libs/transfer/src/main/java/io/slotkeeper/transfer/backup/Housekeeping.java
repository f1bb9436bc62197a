package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.storage.Folder;
import io.slotkeeper.transfer.storage.Watchdog;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What follows a successful backup of a series. An instance runs once.
 *
 * <pre>
 * hold    record each sharp drop in the folder of the backup before it; nothing is deleted unless that succeeds
 * check   remove the markers of the backups that have now been compared
 * prune   delete the backups that neither {@link Retention} nor the {@link Catalog} keeps, and the leftovers of failed ones
 * </pre>
 *
 * <p>Backups with a later start time are kept and do not count. The new backup is therefore never deleted, even if the clock was
 * set back.
 */
public final class Housekeeping {
    private final BackupSeries series;
    private final Catalog catalog;
    private final Catalog.Entry current;
    private final Consumer<String> listener;
    private final List<IOException> failures = new ArrayList<>();

    /** Reads the series, which must include the backup of that start time. */
    public Housekeeping(BackupSeries series, Instant start, DropRule rule, Consumer<String> listener)
            throws IOException {
        this.series = series;
        this.catalog = series.catalog(rule);
        this.listener = listener;
        this.current = catalog.entries().stream()
                .filter(entry -> entry.backup().name().equals(series.nameFor(start))
                        && !entry.identity().isEmpty())
                .findFirst()
                .orElseThrow(() -> new IOException("the new backup cannot be read back from " + series.folder()));
    }

    /** Removes the marker of a complete backup that is in no series. */
    public static void afterSingleBackup(Folder folder) throws IOException {
        folder.delete(FolderTarget.UNFINISHED);
    }

    /** Returns why the new backup may lack data, as a clause. */
    public Optional<String> doubt() {
        return catalog.doubtAbout(current);
    }

    /**
     * Runs all steps.
     *
     * @param retention empty to delete nothing
     * @return the number of complete backups that remain
     * @throws IOException the first failure, after everything else has been tried
     */
    public int run(Optional<Retention> retention) throws IOException {
        for (Catalog.Entry entry : catalog.entries()) {
            if (entry.hold().isPresent() && entry.backup().hold().isEmpty()) {
                entry.backup().recordHold(entry.hold().get());
            }
        }
        catalog.entries().stream()
                .map(Catalog.Entry::backup)
                .filter(StoredBackup::unchecked)
                .takeWhile(backup -> failures.isEmpty())
                .forEach(backup -> attempt(() -> backup.folder().delete(FolderTarget.UNFINISHED)));
        reportProtected();
        int deleted = 0;
        if (isFirstRun()) {
            listener.accept(
                    "No backup was deleted, because all others are from an earlier release. The next backup applies the retention.");
        } else if (retention.isPresent()) {
            deleted = prune(retention.get());
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        return catalog.entries().size() - deleted;
    }

    private boolean isFirstRun() {
        return catalog.entries().size() > 1
                && catalog.entries().stream()
                        .allMatch(
                                entry -> entry.equals(current) || entry.backup().predatesIdentities());
    }

    private void reportProtected() {
        long count = catalog.entries().stream()
                .filter(entry -> entry.isProtectedFrom(current.identity()))
                .count();
        if (count > 0) {
            listener.accept("Kept outside the retention until `slotkeeper backup release`: " + count
                    + ". `slotkeeper backup list " + series.folder() + "` shows why.");
        }
    }

    private int prune(Retention retention) throws IOException {
        List<Catalog.Entry> candidates = catalog.entries().stream()
                .dropWhile(entry -> !entry.equals(current))
                .filter(entry -> entry.equals(current) || !entry.isProtectedFrom(current.identity()))
                .toList();
        Set<Instant> kept = retention.select(candidates.stream()
                .filter(entry -> !entry.identity().isEmpty())
                .map(entry -> BackupSeries.startOf(entry.backup().name()))
                .toList());
        int deleted = 0;
        for (Catalog.Entry entry : candidates) {
            String name = entry.backup().name();
            if (!kept.contains(BackupSeries.startOf(name)) && attempt(() -> series.delete(name))) {
                deleted++;
            }
        }
        // A folder without a manifest or a marker may be an interrupted deletion, or a backup that has lost its
        // manifest.
        Instant remainsBefore = kept.size() < retention.last() ? Instant.MIN : Collections.min(kept);
        for (String name : series.leftovers(current.backup().name(), remainsBefore, catalog)) {
            attempt(() -> series.delete(name));
        }
        return deleted;
    }

    private boolean attempt(Watchdog.Action step) {
        try {
            step.run();
            return true;
        } catch (IOException e) {
            failures.add(e);
            return false;
        }
    }
}
