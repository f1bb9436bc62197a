package io.slotkeeper.bench.clients;

import java.util.function.Consumer;

/** A client library that can take part. */
public sealed interface MeasuredClient permits ClientLibrary, ClientProgram {
    /** As it stands in the table. */
    String label();

    /**
     * Starts applications with it, with and without the adapter if there is one.
     *
     * @param plain whether also as it is
     * @param started hears of each at once, so that whoever closes them knows all when the next one fails
     */
    void start(Surroundings surroundings, boolean plain, Consumer<Application> started);
}
