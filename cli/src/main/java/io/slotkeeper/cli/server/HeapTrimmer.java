package io.slotkeeper.cli.server;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the heap near the size of its live data. The serial collector grows the old generation to its limit before it collects that
 * generation for the first time, so a process would hold ten times the memory that it needs. A full collection sizes the heap by
 * {@code MinHeapFreeRatio}, so the heap grows again only when that reserve is used up.
 */
final class HeapTrimmer {
    private static final long SECONDS = 3;

    private long committedBytes = Runtime.getRuntime().totalMemory();

    private HeapTrimmer() {}

    /** Trims the heap for the rest of the process's life. */
    static void start() {
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("heap-trimmer").daemon().factory())
                .scheduleWithFixedDelay(new HeapTrimmer()::trim, SECONDS, SECONDS, TimeUnit.SECONDS);
    }

    private void trim() {
        if (Runtime.getRuntime().totalMemory() > committedBytes) {
            System.gc();
            committedBytes = Runtime.getRuntime().totalMemory();
        }
    }
}
