package io.slotkeeper.bench.report;

import io.slotkeeper.commandline.Terminal;

/** What a measurement has found. */
public interface Report {
    /** One document, for programs. */
    String json();

    /** Tables, for people. */
    void print(Terminal terminal);

    /** Whether all was as it should be; the exit code says it. */
    boolean clean();
}
