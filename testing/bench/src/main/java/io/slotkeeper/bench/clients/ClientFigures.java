package io.slotkeeper.bench.clients;

import java.util.ArrayList;
import java.util.List;

/** What one client noticed of one kind of fault. Grows round by round; used by one thread. */
final class ClientFigures {
    private final List<Long> writeGaps = new ArrayList<>();
    private final List<Long> readGaps = new ArrayList<>();
    private int errors;

    /** Nanoseconds for which a thread had no answer, and how many errors the application got. */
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
