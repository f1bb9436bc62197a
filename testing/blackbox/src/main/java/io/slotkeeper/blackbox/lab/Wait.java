package io.slotkeeper.blackbox.lab;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Sleeps and polls. */
public final class Wait {
    private static final long POLL_MILLIS = 200;

    private Wait() {}

    public static void millis(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns whether the condition came true in time. */
    public static boolean until(long timeoutMillis, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) >= timeoutMillis) {
                return false;
            }
            millis(POLL_MILLIS);
        }
        return true;
    }
}
