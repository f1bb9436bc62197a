package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Counts keys that occur in more than one RDB file, as they do when a primary's and a replica's file are both named. Files that share no
 * slot are not read again. It compares 64-bit hashes of the names, for a limited number of keys at a time.
 */
final class DuplicateKeys {
    private static final long KEYS_PER_ROUND = 8_000_000;

    private DuplicateKeys() {}

    static long count(RestoreInput input, long nowMillis) throws IOException, InterruptedException {
        SlotSet shared = sharedSlots(input.contents());
        long rounds = Math.min(shared.size(), input.contents().keys() / KEYS_PER_ROUND + 1);
        long duplicates = 0;
        for (int round = 0; round < rounds; round++) {
            int remainder = round;
            SlotSet slots = SlotSet.ofSlots(shared.stream().filter(slot -> slot % rounds == remainder));
            duplicates += count(input, input.selection().withSlots(slots), nowMillis);
        }
        return duplicates;
    }

    private static SlotSet sharedSlots(BackupContents contents) {
        SlotSet seen = SlotSet.empty();
        SlotSet shared = SlotSet.empty();
        for (RdbSummary rdb : contents.rdbs()) {
            shared = shared.union(seen.intersect(rdb.slots()));
            seen = seen.union(rdb.slots());
        }
        return shared;
    }

    private static long count(RestoreInput input, Selection selection, long nowMillis)
            throws IOException, InterruptedException {
        LongStream.Builder hashes = LongStream.builder();
        MessageDigest digest = MeasuredInput.sha256Digest();
        input.source().inspect(input.workers(), selection, nowMillis, key -> {
            synchronized (hashes) {
                digest.update(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(key.database())
                        .array());
                hashes.add(ByteBuffer.wrap(digest.digest(key.name())).getLong());
            }
        });
        long[] sorted = hashes.build().sorted().toArray();
        return IntStream.range(1, sorted.length)
                .filter(i -> sorted[i] == sorted[i - 1])
                .count();
    }
}
