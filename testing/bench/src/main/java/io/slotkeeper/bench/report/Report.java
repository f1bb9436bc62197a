package io.slotkeeper.bench.report;

import io.slotkeeper.commandline.Terminal;

/** The results of a benchmark. */
public interface Report {
    /** Returns the results as one JSON document. */
    String json();

    /** Prints the results as tables. */
    void print(Terminal terminal);

    /** Returns whether the run had no problems. This determines the exit code. */
    boolean clean();
}
