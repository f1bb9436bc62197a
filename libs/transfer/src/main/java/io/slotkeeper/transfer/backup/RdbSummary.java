package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.RdbFormatException;
import io.slotkeeper.transfer.rdb.RdbKey;
import io.slotkeeper.transfer.rdb.RdbReader;
import io.slotkeeper.transfer.storage.BulkInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A summary of the contents of an RDB. Backup, verification and restore all parse RDBs with this class, so they agree
 * on what is readable.
 *
 * @param keys the number of selected keys that have not expired
 * @param slots the slots of those keys
 * @param databases the databases of those keys
 * @param expired the number of selected keys that have expired
 * @param otherDatabases the number of keys in databases other than 0
 * @param largestValue the size of the largest key in the RDB, in bytes
 * @param libraries the code of the function libraries
 */
record RdbSummary(
        long keys,
        SlotSet slots,
        Set<Integer> databases,
        long expired,
        long otherDatabases,
        long largestValue,
        Set<TransferMarker> markers,
        long bytes,
        String sha256,
        boolean isAofBase,
        List<byte[]> libraries) {
    /** Receives the keys that are selected and have not expired. They carry no payload. */
    interface KeyVisitor {
        KeyVisitor NONE = key -> {};

        void visit(RdbKey key) throws IOException;
    }

    /**
     * Parses an RDB to its end.
     *
     * @param copy receives every byte that is read
     * @param nowMillis keys that expire before this time count as expired
     * @throws RdbFormatException if the RDB is damaged or uses an unknown format
     */
    static RdbSummary of(InputStream rdb, OutputStream copy, Selection selection, long nowMillis, KeyVisitor visitor)
            throws IOException {
        MeasuredInput measured = new MeasuredInput(rdb, copy);
        RdbReader reader = new RdbReader(measured, false);
        BitSet slots = new BitSet();
        Set<TransferMarker> markers = EnumSet.noneOf(TransferMarker.class);
        Set<Integer> databases = new HashSet<>();
        long keys = 0;
        long expired = 0;
        long otherDatabases = 0;
        long largestValue = 0;
        for (Optional<RdbKey> next = reader.next(); next.isPresent(); next = reader.next()) {
            RdbKey key = next.get();
            // Skipped keys count here too, because a restore also reads their values into memory.
            largestValue = Math.max(largestValue, key.size());
            if (key.database() != 0) {
                otherDatabases++;
            }
            Optional<TransferMarker> marker = TransferMarker.of(key);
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
        reader.requireEndOfFile();
        return new RdbSummary(
                keys,
                SlotSet.ofSlots(slots.stream()),
                databases,
                expired,
                otherDatabases,
                largestValue,
                markers,
                measured.bytes,
                HexFormat.of().formatHex(measured.digest.digest()),
                reader.isAofBase(),
                reader.libraries());
    }

    static MessageDigest sha256Digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /** Counts the bytes that are read, computes their SHA-256 and copies them to another stream. */
    private static final class MeasuredInput extends BulkInput {
        private final InputStream in;
        private final OutputStream copy;
        private final MessageDigest digest = sha256Digest();
        private long bytes;

        MeasuredInput(InputStream in, OutputStream copy) {
            this.in = in;
            this.copy = copy;
        }

        @Override
        public int read(byte[] data, int offset, int length) throws IOException {
            int count = in.read(data, offset, length);
            if (count > 0) {
                copy.write(data, offset, count);
                digest.update(data, offset, count);
                bytes += count;
            }
            return count;
        }
    }
}
