package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.Waits;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The state that all threads of an import share.
 *
 * @param keys counts the keys and changes that the cluster has acknowledged
 */
record ImportContext(ImportOptions options, RestoreTarget target, AtomicLong keys, ChangeWatch changes) {
    Databases databases() {
        return options.databases();
    }

    Waits waits() {
        return options.access().waits();
    }

    /** Returns {@code cluster} or {@code group}, for messages. */
    String kind() {
        return target.data().kind();
    }

    void report(String message) {
        options.listener().accept(message);
    }

    /** Records which of some keys the import writes while they are being verified. Thread-safe. */
    static final class ChangeWatch {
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
}
