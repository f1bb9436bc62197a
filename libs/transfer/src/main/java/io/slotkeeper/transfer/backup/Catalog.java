package io.slotkeeper.transfer.backup;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backups of a series, and what they mean to each other. Performs no I/O.
 *
 * <p>A manifest lists the replication streams of each shard's data. Two backups have the same <em>identity</em> if they have a
 * shard in common, and every such shard shares a stream. Failovers and resharding therefore keep the identity, and a rebuilt
 * cluster or an emptied shard changes it.
 *
 * <p>A backup is <em>held</em> if the next one of its identity shows a sharp drop. That is decided once, while the two are still
 * neighbors, because retention later deletes backups in between.
 */
public final class Catalog {
    private static final int LABEL_DIGITS = 8;

    private final List<Entry> entries;
    private final DropRule rule;

    /**
     * One backup.
     *
     * @param identity a short label; empty if the backup is unreadable
     * @param hold the drop that followed it, unless the operator has released it
     */
    public record Entry(StoredBackup backup, String identity, Optional<String> hold) {
        /** Returns whether retention must keep this backup, when it runs after a backup of that identity. */
        public boolean isProtectedFrom(String currentIdentity) {
            return !backup.released() && (hold.isPresent() || identity.isEmpty() || !identity.equals(currentIdentity));
        }
    }

    /** The backups of one identity that have been read so far, from the newest to the oldest. */
    private record Lineage(String label, Manifest newest, StoredBackup oldest) {
        boolean includes(Manifest older) {
            return isRelated(newest, older) || isRelated(oldest.manifest().orElseThrow(), older);
        }
    }

    /** Judges backups that are sorted newest first. */
    public Catalog(List<StoredBackup> newestFirst, DropRule rule) {
        this.rule = rule;
        List<Entry> judged = new ArrayList<>();
        // The lineage of the nearest newer backup comes first.
        List<Lineage> lineages = new ArrayList<>();
        for (StoredBackup backup : newestFirst) {
            judged.add(
                    backup.manifest().isPresent() ? judge(backup, lineages) : new Entry(backup, "", Optional.empty()));
        }
        this.entries = List.copyOf(judged);
    }

    private Entry judge(StoredBackup backup, List<Lineage> lineages) {
        Manifest manifest = backup.manifest().orElseThrow();
        Optional<Lineage> found =
                lineages.stream().filter(lineage -> lineage.includes(manifest)).findFirst();
        found.ifPresent(lineages::remove);
        String label = found.map(Lineage::label).orElseGet(() -> label(manifest));
        lineages.add(0, new Lineage(label, found.map(Lineage::newest).orElse(manifest), backup));
        Optional<String> hold = backup.hold()
                .or(() -> found.map(Lineage::oldest)
                        .filter(next -> next.unchecked() || next.predatesIdentities())
                        .flatMap(next -> rule.between(manifest, next.manifest().orElseThrow())));
        return new Entry(backup, label, hold.filter(reason -> !backup.released()));
    }

    private static boolean isRelated(Manifest first, Manifest second) {
        List<Boolean> commonShards = first.dumps().stream()
                .flatMap(
                        dump -> second
                                .dumpOf(dump.shard())
                                .map(other -> !Collections.disjoint(dump.dataNames(), other.dataNames()))
                                .stream())
                .toList();
        return !commonShards.isEmpty() && !commonShards.contains(false);
    }

    private static String label(Manifest manifest) {
        MessageDigest digest = RdbSummary.sha256Digest();
        for (Manifest.Dump dump : manifest.dumps()) {
            digest.update(
                    dump.dataNames().stream().findFirst().orElse(dump.sha256()).getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest()).substring(0, LABEL_DIGITS);
    }

    /** Returns the backups, newest first. */
    public List<Entry> entries() {
        return entries;
    }

    /**
     * Returns why a backup may lack data, as a clause: it is much smaller than an earlier one that is held, or that is the last
     * of another identity.
     */
    public Optional<String> doubtAbout(Entry entry) {
        Set<String> identities = new HashSet<>(List.of(entry.identity(), ""));
        for (Entry older : entries.subList(entries.indexOf(entry) + 1, entries.size())) {
            boolean lastOfOther = identities.add(older.identity());
            Optional<String> drop = entry.backup()
                    .manifest()
                    .filter(manifest -> !older.backup().released()
                            && (lastOfOther || older.hold().isPresent()))
                    .flatMap(manifest -> rule.between(older.backup().manifest().orElseThrow(), manifest));
            if (drop.isPresent()) {
                return Optional.of(drop.get() + " since the earlier backup "
                        + older.backup().folder()
                        + (older.identity().equals(entry.identity()) ? "" : ", whose data has another identity"));
            }
        }
        return Optional.empty();
    }
}
