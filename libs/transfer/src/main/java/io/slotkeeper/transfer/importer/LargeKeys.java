package io.slotkeeper.transfer.importer;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks keys that are too large to be read again after every change. For each key it records the replication offset at
 * which the cluster's copy was taken, so that later commands can be replayed on that copy.
 *
 * <p>A key whose changes cannot be replayed becomes stale. Stale keys are read again at intervals that cost about 1 %
 * of the source's time, and once more during the cutover. Used by one thread, except for {@link #setUrgent}.
 */
final class LargeKeys {
    private static final int LARGE_BYTES = 64 * 1024;
    private static final int PAUSE_PER_COST = 100;
    private static final int MAX_PINNED = 10_000;

    private final Map<SourceKey, Copy> copies = new HashMap<>();
    private final Set<SourceKey> stale = new LinkedHashSet<>();
    private final Set<SourceKey> pinned = new HashSet<>();
    private volatile boolean urgent;

    /** How a command of the stream relates to the cluster's copy of its key. */
    enum Relation {
        /** The copy already contains the command's effect. */
        CONTAINED,
        /** The command can be replayed on the copy. */
        NEXT,
        /** The key has to be read again. */
        UNKNOWN
    }

    /** The cluster's copy of a key. It was taken between two offsets, which are nearly always equal. */
    private static final class Copy {
        private long from;
        private long to;
        private boolean expires;
        private long dueNanos;
    }

    /** Records that the key is being replaced in the cluster by its value at this offset. */
    void onCopy(SourceKey key, long bytes, boolean expires, long offset, long costNanos) {
        if (bytes < LARGE_BYTES && copies.isEmpty() && pinned.isEmpty()) {
            return;
        }
        stale.remove(key);
        if (bytes < LARGE_BYTES && !pinned.contains(key)) {
            copies.remove(key);
            return;
        }
        Copy copy = new Copy();
        copy.from = offset;
        copy.to = offset;
        copy.expires = expires;
        copy.dueNanos = System.nanoTime() + PAUSE_PER_COST * costNanos;
        copies.put(key, copy);
    }

    /** Records that the latest copy may also contain writes up to this offset. */
    void setUpperOffset(SourceKey key, long offset) {
        Copy copy = copies.get(key);
        if (copy != null) {
            copy.to = offset;
        }
    }

    boolean contains(SourceKey key) {
        return copies.containsKey(key);
    }

    /** @param position the offset at the end of the command */
    Relation relation(SourceKey key, long position) {
        Copy copy = copies.get(key);
        if (copy != null && position <= copy.from) {
            return Relation.CONTAINED;
        }
        return copy == null || position <= copy.to || stale.contains(key) ? Relation.UNKNOWN : Relation.NEXT;
    }

    /** Returns whether the copy has a TTL. */
    boolean expires(SourceKey key) {
        return copies.get(key).expires;
    }

    void setExpires(SourceKey key, boolean expires) {
        copies.get(key).expires = expires;
    }

    /**
     * Tracks a small key too, starting with its next copy. This is needed when a large list receives elements from it.
     */
    void pin(SourceKey key) {
        if (pinned.size() < MAX_PINNED) {
            pinned.add(key);
        }
    }

    /** Marks a key as stale. Returns false if it is not tracked here, so that the caller has to read it again. */
    boolean invalidate(SourceKey key) {
        boolean tracked = contains(key);
        if (tracked) {
            stale.add(key);
        }
        return tracked;
    }

    boolean isStale(SourceKey key) {
        return stale.contains(key);
    }

    /** Returns a snapshot of the stale keys. */
    Set<SourceKey> stale() {
        return Set.copyOf(stale);
    }

    /** Returns the stale keys that may be read now. */
    List<SourceKey> due() {
        long now = System.nanoTime();
        return stale.stream()
                .filter(key -> urgent || now - copies.get(key).dueNanos >= 0)
                .toList();
    }

    /** While this is set, all stale keys are due. */
    void setUrgent(boolean on) {
        urgent = on;
    }

    /** Forgets all keys. Call it before all keys are copied again. */
    void clear() {
        copies.clear();
        stale.clear();
        pinned.clear();
    }
}
