package io.slotkeeper.cli.server;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a server's heap near the size of its live data. The serial collector grows the old generation to its limit before it collects that
 * generation for the first time, so a process would hold ten times the memory that it needs.
 */
final class HeapTrimmer {
    private static final long INTERVAL_SECONDS = 3;

    private long committedBytes = Runtime.getRuntime().totalMemory();

    private HeapTrimmer() {}

    /** Starts the checks, which last as long as the process. */
    static void start() {
        var _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("heap-trimmer").daemon().factory())
                .scheduleWithFixedDelay(new HeapTrimmer()::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    /** A full collection sizes the heap by {@code MinHeapFreeRatio}, so the heap grows again only when that reserve is used up. */
    private void check() {
        if (Runtime.getRuntime().totalMemory() > committedBytes) {
            System.gc();
            committedBytes = Runtime.getRuntime().totalMemory();
        }
    }
}
