package io.slotkeeper.core.migrate;

import io.slotkeeper.core.options.MigrationOptions;

/** Decides whether to try a server-side migration. After a failure it backs off, for twice as long each time. */
final class ServerSideBackoff {
    private static final long INITIAL_BACKOFF_MILLIS = 10_000;
    private static final long MAX_BACKOFF_MILLIS = 600_000;

    private final MigrationPort port;
    private final boolean enabled;
    private long backoffMillis = INITIAL_BACKOFF_MILLIS;
    private long nextAttemptNanos;

    ServerSideBackoff(MigrationPort port, MigrationOptions options) {
        this.port = port;
        this.enabled = options.atomic();
        this.nextAttemptNanos = port.now().nanos();
    }

    /** Returns whether confirmed writes rule out a server-side migration, which deletes the source's keys on its own. */
    static boolean isRuledOut(MigrationPort port) {
        return port.confirmsWrites() || !port.state().map().inSyncSets().isEmpty();
    }

    boolean mayTry() {
        return enabled && !isRuledOut(port) && port.now().nanos() - nextAttemptNanos >= 0;
    }

    void onSuccess() {
        backoffMillis = INITIAL_BACKOFF_MILLIS;
    }

    void onFailure() {
        nextAttemptNanos = port.now().nanosAfter(backoffMillis);
        backoffMillis = Math.min(MAX_BACKOFF_MILLIS, 2 * backoffMillis);
    }
}
