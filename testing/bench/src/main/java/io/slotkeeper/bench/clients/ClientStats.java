package io.slotkeeper.bench.clients;

import java.util.ArrayList;
import java.util.List;

/** The measurements of one client for one kind of fault, one entry per round. Not thread-safe. */
final class ClientStats {
    private final List<Long> writeGaps = new ArrayList<>();
    private final List<Long> readGaps = new ArrayList<>();
    private int errors;

    /** Adds a round: the longest write and read gaps in nanoseconds, and the number of errors. */
    void add(long writes, long reads, int failed) {
        writeGaps.add(writes);
        readGaps.add(reads);
        errors += failed;
    }

    List<Long> writeGaps() {
        return writeGaps;
    }

    List<Long> readGaps() {
        return readGaps;
    }

    int errors() {
        return errors;
    }
}
