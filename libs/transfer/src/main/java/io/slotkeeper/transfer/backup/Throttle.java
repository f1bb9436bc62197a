package io.slotkeeper.transfer.backup;

import java.util.concurrent.TimeUnit;

/** Limits the bytes per second of all threads together. */
final class Throttle {
    private static final double NANOS = 1e9;

    private final long bytesPerSecond;
    private long nextFreeNanos = System.nanoTime();

    /** @param bytesPerSecond 0 for no limit */
    Throttle(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Blocks until this many bytes may be transferred. */
    void acquire(int bytes) throws InterruptedException {
        if (bytesPerSecond > 0) {
            TimeUnit.NANOSECONDS.sleep(reserve(bytes));
        }
    }

    private synchronized long reserve(int bytes) {
        long now = System.nanoTime();
        long wait = Math.max(0, nextFreeNanos - now);
        nextFreeNanos = now + wait + (long) (bytes * NANOS / bytesPerSecond);
        return wait;
    }
}
