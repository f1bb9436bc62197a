package io.slotkeeper.transfer.backup;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/** The totals of all RDBs of a backup, which are in the order of the manifest. */
public record BackupContents(List<RdbSummary> rdbs) {

    /** Returns the number of selected keys that have not expired. */
    public long keys() {
        return rdbs.stream().mapToLong(RdbSummary::keys).sum();
    }

    /** Returns the number of selected keys that have expired. */
    public long expired() {
        return rdbs.stream().mapToLong(RdbSummary::expired).sum();
    }

    /** Returns the number of keys in databases other than 0. */
    public long otherDatabases() {
        return rdbs.stream().mapToLong(RdbSummary::otherDatabases).sum();
    }

    /** Returns the databases of the selected keys that have not expired, in ascending order. */
    public List<Integer> databases() {
        return rdbs.stream()
                .flatMap(rdb -> rdb.databases().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the number of function libraries. */
    public int libraryCount() {
        return LibraryLoader.byName(libraries()).size();
    }

    List<byte[]> libraries() {
        return rdbs.stream().flatMap(rdb -> rdb.libraries().stream()).toList();
    }

    /** Returns one warning for each import or restore that was unfinished when the backup was taken. */
    public List<String> incompleteDataWarnings() {
        return rdbs.stream()
                .flatMap(rdb -> rdb.markers().stream())
                .distinct()
                .map(TransferMarker::warning)
                .toList();
    }

    /** Returns an ID that identifies the data, regardless of where it is stored. */
    String id() {
        MessageDigest digest = RdbSummary.sha256Digest();
        rdbs.stream()
                .map(RdbSummary::sha256)
                .sorted()
                .forEach(hash -> digest.update(hash.getBytes(StandardCharsets.US_ASCII)));
        return HexFormat.of().formatHex(digest.digest());
    }
}
