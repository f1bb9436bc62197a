package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.RdbFormatException;
import io.slotkeeper.transfer.rdb.RdbKey;
import io.slotkeeper.transfer.rdb.RdbReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A summary of the contents of an RDB. Backup, verification and restore all parse RDBs with this class, so they agree
 * on what is readable.
 */
final class RdbSummary {
    /** Receives the keys that are selected and have not expired. They carry no payload. */
    interface KeyVisitor {
        KeyVisitor NONE = key -> {};

        void visit(RdbKey key) throws IOException;
    }

    private final BitSet slots = new BitSet();
    private final Set<TransferMarker> markers = EnumSet.noneOf(TransferMarker.class);
    private final Set<Integer> databases = new HashSet<>();
    private long keys;
    private long expired;
    private long otherDatabases;
    private long largestValue;
    private long bytes;
    private String sha256 = "";
    private boolean aofBase;
    private List<byte[]> libraries = List.of();

    private RdbSummary() {}

    /**
     * Parses an RDB to its end.
     *
     * @param copy receives every byte that is read
     * @param nowMillis keys that expire before this time count as expired
     * @throws RdbFormatException if the RDB is damaged or uses an unknown format
     */
    static RdbSummary of(InputStream rdb, OutputStream copy, Selection selection, long nowMillis, KeyVisitor visitor)
            throws IOException {
        RdbSummary found = new RdbSummary();
        MeasuredInput measured = new MeasuredInput(rdb, copy);
        RdbReader reader = new RdbReader(measured, false);
        for (Optional<RdbKey> next = reader.next(); next.isPresent(); next = reader.next()) {
            found.add(next.get(), selection, nowMillis, visitor);
        }
        reader.requireEndOfFile();
        found.bytes = measured.bytes();
        found.sha256 = measured.sha256();
        found.aofBase = reader.isAofBase();
        found.libraries = reader.libraries();
        return found;
    }

    private void add(RdbKey key, Selection selection, long nowMillis, KeyVisitor visitor) throws IOException {
        // Skipped keys count here too, because a restore also reads their values into memory.
        largestValue = Math.max(largestValue, key.size());
        Optional<TransferMarker> marker = TransferMarker.of(key);
        if (key.database() != 0) {
            otherDatabases++;
        }
        if (marker.isPresent()) {
            markers.add(marker.get());
        } else if (selection.includes(key)) {
            if (key.isExpiredAt(nowMillis)) {
                expired++;
            } else {
                keys++;
                slots.set(key.slot());
                databases.add(key.database());
                visitor.visit(key);
            }
        }
    }

    /** Returns the number of selected keys that have not expired. */
    long keys() {
        return keys;
    }

    /** Returns the slots of the selected keys that have not expired. */
    SlotSet slots() {
        return SlotSet.ofSlots(slots.stream());
    }

    /** Returns the databases of the selected keys that have not expired. */
    Set<Integer> databases() {
        return databases;
    }

    /** Returns the number of selected keys that have expired. */
    long expired() {
        return expired;
    }

    /** Returns the number of keys in databases other than 0. */
    long otherDatabases() {
        return otherDatabases;
    }

    /** Returns the size of the largest key in the RDB, in bytes. */
    long largestValue() {
        return largestValue;
    }

    Set<TransferMarker> markers() {
        return markers;
    }

    long bytes() {
        return bytes;
    }

    String sha256() {
        return sha256;
    }

    boolean isAofBase() {
        return aofBase;
    }

    /** Returns the code of the function libraries. */
    List<byte[]> libraries() {
        return libraries;
    }
}
