package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    static List<BackupSeries> allIn(Folder folder) throws IOException {
        Set<BackupSeries> named = new LinkedHashSet<>();
        folder.list().folders().forEach(name -> seriesOf(folder, name).ifPresent(named::add));
        List<BackupSeries> usable = new ArrayList<>();
        for (BackupSeries series : named) {
            if (series.newest().isPresent()) {
                usable.add(series);
            }
        }
        return usable;
    }

    private static Optional<BackupSeries> seriesOf(Folder folder, String subfolder) {
        Matcher name = NAME_FORMAT.matcher(subfolder);
        return name.matches()
                ? Optional.of(new BackupSeries(folder, Optional.ofNullable(name.group(1))))
                : Optional.empty();
    }

    /** Returns the folder for a backup that starts at this time. */
    public Folder folderFor(Instant start) {
        return folder.child(nameFor(start));
    }

    private String nameFor(Instant start) {
        return NAME.format(start) + group.map(name -> "-" + name).orElse("");
    }

    /** Returns the newest complete backup. */
    Optional<Folder> newest() throws IOException {
        for (String name : namesNewestFirst()) {
            if (folder.child(name).list().files().containsKey(Manifest.NAME)) {
                return Optional.of(folder.child(name));
            }
        }
        return Optional.empty();
    }

    /** Deletes what killed backups have left, so that it cannot fill the disk. Call it before a backup starts. */
    public void removeAbandoned() throws IOException {
        for (String name : namesNewestFirst()) {
            if (state(name) == State.ABANDONED) {
                delete(name);
            }
        }
    }

    /**
     * Deletes old backups after a successful backup. Backups with a later start time are kept and do not count towards
     * the limit. The new backup is therefore never deleted, even if the clock was set back.
     *
     * @param start the start time of the successful backup
     * @param keep how many complete backups to keep, including the successful one
     * @return the number of complete backups that remain
     */
    public int prune(Instant start, int keep) throws IOException {
        int later = 0;
        int kept = 0;
        for (String name : namesNewestFirst()) {
            State state = state(name);
            if (name.compareTo(nameFor(start)) > 0) {
                later += state == State.COMPLETE ? 1 : 0;
            } else if (state == State.COMPLETE && kept < keep) {
                kept++;
            } else if (state != State.RUNNING && (state != State.REMAINS || kept == keep)) {
                delete(name);
            }
        }
        return later + kept;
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
        State state =
                switch (backup.claimState(FolderTarget.UNFINISHED)) {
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
    private void delete(String name) throws IOException {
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
