package io.slotkeeper.coordinator.publish;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A ring buffer of the most recent slot map changes, indexed by version. It lets a subscriber resume after a short
 * disconnect.
 *
 * <p>One thread at a time may append. Any thread may read, without locks.
 */
public final class ChangeLog {
    /** The number of changes that a coordinator keeps. */
    public static final int DEFAULT_CAPACITY = 4096;

    private final AtomicReferenceArray<MapFrame> ring;
    private volatile long head;

    /**
     * Creates an empty log at version 0.
     *
     * @param capacity the number of changes to keep, at least 1
     */
    public ChangeLog(int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity is " + capacity + "; a change log keeps at least 1 change");
        }
        ring = new AtomicReferenceArray<>(capacity);
    }

    /** Returns the newest version: that of the last change, or that of the map at which the log started. */
    public long head() {
        return head;
    }

    /**
     * Appends the next change. Drops the oldest change if the log is full.
     *
     * @throws IllegalArgumentException if the change's version does not follow {@link #head()}
     */
    public void append(MapFrame change) {
        if (change.version() != head + 1) {
            throw new IllegalArgumentException("change " + change.version() + " does not follow " + head
                    + "; reset the change log to its version");
        }
        ring.set(index(change.version()), change);
        head = change.version();
    }

    /** Drops all changes and restarts the log at a version whose preceding changes are unknown. */
    public void resetTo(long version) {
        for (int i = 0; i < ring.length(); i++) {
            ring.set(i, null);
        }
        head = version;
    }

    /** Returns the change that produced a version, unless that change is too old or unknown. */
    public Optional<MapFrame> change(long version) {
        MapFrame frame = version < 1 ? null : ring.get(index(version));
        return frame == null || frame.version() != version ? Optional.empty() : Optional.of(frame);
    }

    /** Returns whether the log contains every change after the given version. */
    public boolean reachesBackTo(long version) {
        long newest = head;
        return version == newest
                || (version >= 0 && version < newest && change(version + 1).isPresent());
    }

    private int index(long version) {
        return (int) (version % ring.length());
    }
}
