package io.slotkeeper.core.migrate;

import io.slotkeeper.core.options.MigrationOptions;

/** Decides whether to try a server-side migration. After a failure it backs off, for twice as long each time. */
final class AtomicTrials {
    private static final long FIRST_REST_MILLIS = 10_000;
    private static final long LONGEST_REST_MILLIS = 600_000;

    private final MigrationPort port;
    private final boolean wanted;
    private long restMillis = FIRST_REST_MILLIS;
    private long nextNanos;

    AtomicTrials(MigrationPort port, MigrationOptions options) {
        this.port = port;
        this.wanted = options.atomic();
        this.nextNanos = port.now().nanos();
    }

    boolean mayTry() {
        return wanted && port.now().nanos() - nextNanos >= 0;
    }

    void succeeded() {
        restMillis = FIRST_REST_MILLIS;
    }

    void failed() {
        nextNanos = port.now().nanosAfter(restMillis);
        restMillis = Math.min(LONGEST_REST_MILLIS, 2 * restMillis);
    }
}
