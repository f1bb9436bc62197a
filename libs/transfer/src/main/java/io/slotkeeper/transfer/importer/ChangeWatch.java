package io.slotkeeper.transfer.importer;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Records which of some keys the import writes while they are being verified. Thread-safe. */
final class ChangeWatch {
    private volatile Set<SourceKey> unchanged = ConcurrentHashMap.newKeySet();

    /** Replaces the watched keys. */
    void watch(Collection<SourceKey> keys) {
        Set<SourceKey> watched = ConcurrentHashMap.newKeySet();
        watched.addAll(keys);
        unchanged = watched;
    }

    void onChange(SourceKey key) {
        Set<SourceKey> watched = unchanged;
        if (!watched.isEmpty()) {
            watched.remove(key);
        }
    }

    boolean isUnchanged(SourceKey key) {
        return unchanged.contains(key);
    }
}
