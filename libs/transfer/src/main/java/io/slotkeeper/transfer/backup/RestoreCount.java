package io.slotkeeper.transfer.backup;

import java.util.concurrent.atomic.LongAdder;

/** Counts the outcomes of the keys that were sent. Thread-safe. */
final class RestoreCount {
    final LongAdder restored = new LongAdder();
    /** Keys that already existed and stay unchanged. */
    final LongAdder present = new LongAdder();
    /** Keys whose TTL had passed. */
    final LongAdder expired = new LongAdder();
    /** Keys whose values the server rejected. */
    final KeySample unreadable = new KeySample();
}
