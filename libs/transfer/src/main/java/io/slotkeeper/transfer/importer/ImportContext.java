package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.RestoreTarget;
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

    /** Returns {@code cluster} or {@code group}, for messages. */
    String kind() {
        return target.data().kind();
    }

    void report(String message) {
        options.listener().accept(message);
    }
}
