package io.slotkeeper.bench.clients;

import io.slotkeeper.local.HashTags;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An application that uses one client from writer and reader threads. Every second operation goes to the shard that the
 * faults hit.
 */
interface Application extends AutoCloseable {
    int WRITERS = 2;
    int READERS = 1;
    Duration PAUSE = Duration.ofMillis(2);

    /** The keys repeat after this many operations. */
    int KEYS = 1000;

    /** Returns the key of an operation. The shard that the faults hit owns the lowest slots. */
    static String key(long number) {
        return number % 2 == 0
                ? "bench:" + number % 500
                : "{" + HashTags.forSlot((int) (number % ShardFaults.SLOTS)) + "}bench";
    }

    /** Returns the name shown in the table. */
    String name();

    /** Returns the number of successful operations of all threads. */
    long answers();

    /** Clears the recorded gaps and errors. */
    void reset();

    /** Adds the gaps and errors since the last reset to the stats. */
    void report(ClientStats stats);

    /** Returns a few of the errors since the last reset. */
    List<String> errors();

    /**
     * Returns a description of what is still awaited; empty once every thread has received an answer after this
     * {@link System#nanoTime()}.
     */
    Optional<String> pendingSince(long nanoTime);

    @Override
    void close();
}
