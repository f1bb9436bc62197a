package io.slotkeeper.bench.clients;

import java.util.function.Consumer;

/** A client library that the benchmark can measure. */
public sealed interface MeasuredClient permits ClientLibrary, ClientProgram {
    /** Returns the name shown in the table. */
    String label();

    /**
     * Starts the applications for this library, including one with the adapter if there is an adapter.
     *
     * @param plain whether to start an application without the adapter
     * @param started receives each application at once, so that the caller can close it even if the next one fails to
     *     start
     */
    void start(ApplicationContext context, boolean plain, Consumer<Application> started);
}
