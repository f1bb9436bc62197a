package io.slotkeeper.bench.stream;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Records when one map version reached each subscriber. Thread-safe. */
final class VersionArrivals {
    private final long[] atNanos;
    private final AtomicInteger count = new AtomicInteger();
    private final CountDownLatch missing;

    VersionArrivals(int subscribers) {
        atNanos = new long[subscribers];
        missing = new CountDownLatch(subscribers);
    }

    /**
     * Records the arrival at one more subscriber.
     *
     * @param nanos a value of {@link System#nanoTime()}
     */
    void add(long nanos) {
        int place = count.getAndIncrement();
        // More arrivals than subscribers is a fault, which Subscribers records.
        if (place < atNanos.length) {
            atNanos[place] = nanos;
            missing.countDown();
        }
    }

    /** Blocks until the version has reached all subscribers. Returns false on timeout. */
    boolean awaitAll(long timeoutMillis) throws InterruptedException {
        return missing.await(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    /** Returns the number of subscribers that the version has not reached. */
    long missing() {
        return missing.getCount();
    }

    /** Returns all arrival times, earliest first. Valid only after the version has reached all subscribers. */
    List<Long> sorted() {
        return Arrays.stream(atNanos).sorted().boxed().toList();
    }
}
