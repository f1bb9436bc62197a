package io.slotkeeper.bench.clients;

import io.slotkeeper.local.HashTags;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An application with one client: threads that write and threads that read. Every other operation concerns the shard that is hit. */
interface Application extends AutoCloseable {
    int WRITERS = 2;
    int READERS = 1;
    Duration PAUSE = Duration.ofMillis(2);

    /** After so many operations the keys come again. */
    int KEYS = 1000;

    /** Which key an operation is about; the shard that is hit owns slot 0 and those after it. */
    static String key(long number) {
        return number % 2 == 0
                ? "bench:" + number % 500
                : "{" + HashTags.forSlot((int) (number % ShardFaults.SLOTS)) + "}bench";
    }

    /** As it stands in the table. */
    String name();

    /** Answers of all threads so far. */
    long answers();

    /** Forgets what was, and begins to watch anew. */
    void reset();

    /** Adds what it noticed since the last reset. */
    void report(ClientFigures figures);

    /** Some errors that it got since the last reset. */
    List<String> errors();

    /** What is missing until every thread has had an answer after this instant of {@link System#nanoTime()}. */
    Optional<String> missingSince(long nanoTime);

    @Override
    void close();
}
