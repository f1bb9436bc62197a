package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The backups of a cluster or of one group in a folder. Each is in a subfolder that is named after its start time and
 * its group. Other contents, including the series of other groups, are left alone.
 *
 * @param group empty for a cluster
 */
public record BackupSeries(Folder folder, Optional<String> group) {
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME_FORMAT =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ(?:-(" + GroupReport.NAME.pattern() + "))?");

    private static final int PARALLEL_READS = 8;

    private enum State {
        COMPLETE,
        RUNNING,
        /** The backup's process has died. */
        ABANDONED,
        /** The backup is unfinished, and the storage cannot determine whether its process is alive. */
        UNFINISHED,
        /** The folder has neither a manifest nor a marker, because its deletion was interrupted. */
        REMAINS
    }

    /** Returns the series in a folder that have a complete backup. */
    public static List<BackupSeries> allIn(Folder folder) throws IOException {
        Set<BackupSeries> named = new LinkedHashSet<>();
        folder.list().folders().forEach(name -> seriesOf(folder, name).ifPresent(named::add));
        List<BackupSeries> usable = new ArrayList<>();
        for (BackupSeries series : named) {
            if (series.hasCompleteBackup()) {
                usable.add(series);
            }
        }
        return usable;
    }

    private static Optional<BackupSeries> seriesOf(Folder folder, String subfolder) {
        Matcher name = NAME_FORMAT.matcher(subfolder);
        return name.matches() && isMember(subfolder)
                ? Optional.of(new BackupSeries(folder, Optional.ofNullable(name.group(1))))
                : Optional.empty();
    }

    /** Returns the start time for a new backup. Waits for the next second if another backup has the name of this one. */
    public Instant awaitFreeName() throws IOException {
        Instant now = Instant.now();
        if (folderFor(now).list().isEmpty()) {
            return now;
        }
        Instant next = now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        LockSupport.parkNanos(Duration.between(now, next).toNanos());
        return next;
    }

    /** Returns the folder for a backup that starts at this time. */
    public Folder folderFor(Instant start) {
        return folder.child(nameFor(start));
    }

    String nameFor(Instant start) {
        return NAME.format(start) + group.map(name -> "-" + name).orElse("");
    }

    static Instant startOf(String name) {
        return NAME.parse(name, new ParsePosition(0)).query(Instant::from);
    }

    /** Returns whether a subfolder's name is that of a backup of any series. */
    public static boolean isMember(String name) {
        try {
            return NAME_FORMAT.matcher(name).matches()
                    && NAME.format(startOf(name)).regionMatches(0, name, 0, name.indexOf('Z'));
        } catch (DateTimeException noSuchDate) {
            return false;
        }
    }

    private boolean hasCompleteBackup() throws IOException {
        for (String name : namesNewestFirst()) {
            if (folder.child(name).list().files().containsKey(Manifest.NAME)) {
                return true;
            }
        }
        return false;
    }

    /** Reads the manifests of all complete backups. */
    public Catalog catalog(DropRule rule) throws IOException {
        try (ShardWorkers workers = new ShardWorkers(PARALLEL_READS, () -> {})) {
            List<Optional<StoredBackup>> found =
                    workers.runAll(namesNewestFirst(), name -> StoredBackup.read(name, folder.child(name)));
            return new Catalog(found.stream().flatMap(Optional::stream).toList(), rule);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the listing of " + folder + " was interrupted");
        }
    }

    /** Deletes what killed backups have left, so that it cannot fill the disk. Call it before a backup starts. */
    public void removeAbandoned() throws IOException {
        if (!folder.hasLocks()) {
            return;
        }
        for (String name : namesNewestFirst()) {
            if (state(name) == State.ABANDONED) {
                delete(name);
            }
        }
    }

    /**
     * Returns the folders of failed backups that started before a successful one.
     *
     * @param remainsBefore folders without a marker count only if they are older than this
     */
    List<String> leftovers(String successful, Instant remainsBefore, Catalog complete) throws IOException {
        Set<String> known =
                complete.entries().stream().map(entry -> entry.backup().name()).collect(Collectors.toSet());
        List<String> found = new ArrayList<>();
        for (String name : namesNewestFirst()) {
            if (name.compareTo(successful) < 0 && !known.contains(name)) {
                State state = state(name);
                if (state == State.ABANDONED
                        || state == State.UNFINISHED
                        || (state == State.REMAINS && startOf(name).isBefore(remainsBefore))) {
                    found.add(name);
                }
            }
        }
        return found;
    }

    private List<String> namesNewestFirst() throws IOException {
        return folder.list().folders().stream()
                .filter(name -> seriesOf(folder, name)
                        .filter(series -> series.group.equals(group))
                        .isPresent())
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private State state(String name) throws IOException {
        Folder backup = folder.child(name);
        Set<String> files = backup.list().files().keySet();
        if (files.contains(Manifest.NAME)) {
            return State.COMPLETE;
        }
        if (!files.contains(FolderTarget.UNFINISHED)) {
            return State.REMAINS;
        }
        State state = switch (backup.claimState(FolderTarget.UNFINISHED)) {
            case HELD -> State.RUNNING;
            case ABANDONED -> State.ABANDONED;
            case UNKNOWN -> State.UNFINISHED;
        };
        // The backup may have completed and released its claim since the listing.
        return backup.list().files().containsKey(Manifest.NAME) ? State.COMPLETE : state;
    }

    /**
     * Deletes a backup, starting with the marker and the manifest. A backup that is still running then fails, and the
     * remaining files are never restored.
     */
    void delete(String name) throws IOException {
        Folder backup = folder.child(name);
        if (backup.list().files().containsKey(FolderTarget.UNFINISHED)) {
            backup.delete(FolderTarget.UNFINISHED);
            backup.abortUploads();
        }
        backup.delete(Manifest.NAME);
        for (String file : backup.list().files().keySet()) {
            backup.delete(file);
        }
        backup.removeIfEmpty();
    }
}
